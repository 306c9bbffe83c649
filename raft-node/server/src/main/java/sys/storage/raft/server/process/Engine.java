package sys.storage.raft.server.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.admin.FeatureLevelUpgrader;
import sys.storage.raft.engine.admin.export.ArchiveSource;
import sys.storage.raft.engine.member.FatalErrorHandler;
import sys.storage.raft.engine.member.MemberDependencies;
import sys.storage.raft.engine.member.MemberListener;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.SafetyViolations;
import sys.storage.raft.engine.member.Scheduler;
import sys.storage.raft.engine.member.ThreadLanes;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.standby.MemberClusterAccess;
import sys.storage.raft.engine.standby.StandbyFiles;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.Tokens;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.settings.MemoryLimit;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.engine.store.lease.StoredLeases;
import sys.storage.raft.engine.store.query.QueryExecutor;
import sys.storage.raft.server.admin.adminapi.AdminAuthenticator;
import sys.storage.raft.server.admin.adminapi.PeerAdminClient;
import sys.storage.raft.server.admin.adminapi.RootAccount;
import sys.storage.raft.server.admin.fault.MemberFaultInjector;
import sys.storage.raft.server.clients.entrance.InternalProtection;
import sys.storage.raft.server.clients.login.TokenExchange;
import sys.storage.raft.server.http.jetty.NodeHttpClient;
import sys.storage.raft.server.peers.clock.ClockProbe;
import sys.storage.raft.server.peers.standbylink.StandbyLink;
import sys.storage.raft.server.peers.transport.CopiedMemberGuard;
import sys.storage.raft.server.peers.transport.PeerAddresses;
import sys.storage.raft.server.peers.transport.PeerSecretRequirement;
import sys.storage.raft.server.peers.transport.PeerTransport;
import sys.storage.raft.server.process.settings.Exposure;
import sys.storage.raft.server.process.settings.NodeSettings;
import sys.storage.raft.server.process.telemetry.ClockMetrics;
import sys.storage.raft.server.process.telemetry.MemoryMetrics;
import sys.storage.raft.server.process.telemetry.NodeMetrics;
import sys.storage.raft.server.process.telemetry.StandbyMetrics;
import sys.storage.raft.server.process.telemetry.Telemetry;
import sys.storage.raft.server.process.telemetry.TraceFile;
import sys.storage.raft.tls.NodeTls;

/** The Raft member with its state, its store and its connections to the other members. */
final class Engine implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Engine.class);

  final DataDirectory directory;
  final MemberOptions options;
  final Optional<MemberFaultInjector> faults;
  final RaftNode node;
  final AdvertisingPeerAddresses addresses;
  final StandbyFiles standbyFiles;
  final NodeMetrics metrics;
  final MemoryAccount account;
  final InternalProtection internal;
  final PeerSecretRequirement peerSecret;
  final PeerTransport transport;
  final Consumer<List<Message>> send;
  final NodeHttpClient calls;
  final PeerAdminClient reports;
  final FeatureLevelUpgrader levels;
  final ClockProbe clocks;
  final Tokens tokens;
  final TokenExchange tokenUses;
  final Store store;
  final StandbyLink standby;
  final RootAccount root;
  final SafetyViolations violations = new SafetyViolations();
  final ArchiveSource archive = new ArchiveSource();
  private final KeyValueState state;
  private final AdminAuthenticator admin;

  /** Connects the components. The member does not run until {@link #start}. */
  Engine(
      DataDirectory directory,
      Optional<MemberFaultInjector> faults,
      NodeSettings settings,
      MemberOptions options,
      PeerAddresses hosts,
      Credentials credentials)
      throws IOException {
    this.directory = directory;
    this.options = options;
    this.faults = faults;
    this.admin = credentials.admin();
    node = new RaftNode(directory, options);
    addresses = new AdvertisingPeerAddresses(hosts, node, settings.advertisedUrls());
    standbyFiles = new StandbyFiles(directory.root());
    Duration retention =
        settings.historyRetention.orElse(HistoryRetention.defaultTime(options.state()));
    state =
        new KeyValueState(
            options.state(),
            standbyFiles,
            HistoryPins.Limits.of(options.stateBytes()),
            MemoryLimit.retention(retention, options.stateBytes()));
    if (settings.requireAuth) {
      state.requireAuth();
    }
    metrics = new NodeMetrics(node, state, options.safetyMode());
    account = MemoryAccount.ofThisProcess(directory.root());
    var exposure = new Exposure(settings);
    internal =
        new InternalProtection(
            exposure.hasSecret(), exposure.isReachable(), credentials.tls(), node, state);
    peerSecret =
        new PeerSecretRequirement(
            directory,
            exposure.hasSecret(),
            credentials.admin()::secrets,
            credentials.admin().guesses(),
            internal::refusesPeers);
    Consumer<Message> receive = node::receive;
    // The store sends through the transport, and answers the requests that the transport receives.
    var answering = new CompletableFuture<Store>();
    transport =
        new PeerTransport(
            addresses,
            node.self(),
            CopiedMemberGuard.of(node),
            peerSecret.authenticator(),
            options.core().electionTimeoutNanos(),
            credentials.tls(),
            account,
            node::clusterId,
            answering::join,
            faults.map(injected -> injected.receiving(receive)).orElse(receive),
            node::peerUnreachable);
    Consumer<List<Message>> network = transport::send;
    send = faults.map(injected -> injected.sending(network)).orElse(network);
    calls = new NodeHttpClient(credentials.tls());
    tokens = new Tokens(() -> state.secret().keyPrefix(), credentials.clock()::millis);
    reports = new PeerAdminClient(addresses, calls, this::adminCredentials);
    clocks = new ClockProbe(credentials.clock(), reports);
    tokenUses = new TokenExchange(tokens, reports, credentials.clock());
    levels =
        new FeatureLevelUpgrader(
            node, state, options.state(), reports, options.stateComparisonInterval());
    store =
        new Store(
            node,
            transport.leader(),
            new StoredLeases(state),
            new QueryExecutor(state, account),
            Scheduler.SYSTEM,
            account);
    answering.complete(store);
    root = new RootAccount(state, store);
    standby =
        new StandbyLink(
            new MemberClusterAccess(
                node,
                state,
                store,
                levels::areSupported,
                options.stateBytes(),
                () -> credentials.tls().filter(NodeTls::isRequired).isPresent()),
            standbyFiles);
  }

  /** Without a secret, the other members ask for root's login as soon as there are users. */
  List<String> adminCredentials() {
    List<String> secrets = admin.secrets().values();
    Accounts accounts = state.rights().accounts();
    return secrets.isEmpty() && accounts.enabled()
        ? List.of(tokens.sign(accounts, accounts.caller(Accounts.ROOT)))
        : secrets;
  }

  /** Recovers the member from its data directory, and lets it run. */
  void start(NodeSettings settings, MemberListener feed, FatalErrorHandler fatal)
      throws IOException {
    registerMetrics();
    if (faults.isPresent()) {
      log.warn(
          "FAULT INJECTION IS ON: anyone who can reach the admin port can isolate, slow down or"
              + " stop {}; do not set RAFT_FAULT_INJECTION where the data matters",
          node.self().name());
    }
    var listeners = new ArrayList<MemberListener>(List.of(feed, archive));
    if (!settings.traceFile.isEmpty()) {
      listeners.add(new TraceFile(Path.of(settings.traceFile)));
    }
    node.start(
        new MemberDependencies(
            new ThreadLanes(fatal),
            ThreadLocalRandom.current(),
            state,
            send,
            new Telemetry(metrics, violations, List.copyOf(listeners)),
            fatal,
            standby.admission()));
    store.start();
  }

  private void registerMetrics() {
    MemoryMetrics.register(metrics.registry(), account);
    ClockMetrics.register(metrics, clocks, options.core().electionTimeoutNanos());
    StandbyMetrics.register(metrics.registry(), standby::status);
    metrics.watchPeerSecret(peerSecret::isInEffect);
    metrics.watch(transport.counters());
    metrics.watch(violations);
    metrics.watchArchive(archive::archivedUntilSeconds);
    faults.ifPresent(metrics::watch);
  }

  void startTimeline() {
    state.startTimeline(InstantSource.system());
  }

  ReadableState state() {
    return state;
  }

  /** Stops the member, which fails the requests that still wait for it. */
  void stop() {
    node.stop();
  }

  @Override
  public void close() throws IOException {
    store.close();
    calls.close();
    transport.close();
    faults.ifPresent(MemberFaultInjector::close);
    node.close();
    state.close();
  }
}
