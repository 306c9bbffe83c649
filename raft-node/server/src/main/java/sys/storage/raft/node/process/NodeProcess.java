package sys.storage.raft.node.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.node.admin.AdminOperations;
import sys.storage.raft.node.admin.ClusterAlarms;
import sys.storage.raft.node.admin.FeatureLevelUpgrader;
import sys.storage.raft.node.admin.MemberStatusBuilder;
import sys.storage.raft.node.admin.PeriodicCheck;
import sys.storage.raft.node.admin.SplitRestoreDetector;
import sys.storage.raft.node.admin.StateDivergenceDetector;
import sys.storage.raft.node.adminapi.AdminAuthenticator;
import sys.storage.raft.node.adminapi.AdminPort;
import sys.storage.raft.node.adminapi.BackupRoutes;
import sys.storage.raft.node.adminapi.ClusterRoleRoutes;
import sys.storage.raft.node.adminapi.FaultRoutes;
import sys.storage.raft.node.adminapi.LogRoutes;
import sys.storage.raft.node.adminapi.PeerAdminClient;
import sys.storage.raft.node.api.ApiPort;
import sys.storage.raft.node.api.ShutdownDrain;
import sys.storage.raft.node.clientlog.ClientLog;
import sys.storage.raft.node.directory.DataDirectory;
import sys.storage.raft.node.directory.FormerPeersFile;
import sys.storage.raft.node.disk.Disk;
import sys.storage.raft.node.disk.LocalDisk;
import sys.storage.raft.node.earlierrelease.GrpcLeaderForwarder;
import sys.storage.raft.node.earlierrelease.HttpLeaderForwarder;
import sys.storage.raft.node.etcd.EtcdPort;
import sys.storage.raft.node.etcd.PortBinding;
import sys.storage.raft.node.export.ArchiveSource;
import sys.storage.raft.node.fault.MemberFaultInjector;
import sys.storage.raft.node.jetty.HttpPort;
import sys.storage.raft.node.jetty.NodeHttpClient;
import sys.storage.raft.node.lease.StoredLeases;
import sys.storage.raft.node.login.Passwords;
import sys.storage.raft.node.member.FatalErrorHandler;
import sys.storage.raft.node.member.MemberDependencies;
import sys.storage.raft.node.member.MemberListener;
import sys.storage.raft.node.member.MemberOptions;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.member.SafetyViolations;
import sys.storage.raft.node.member.Scheduler;
import sys.storage.raft.node.member.SnapshotScrubber;
import sys.storage.raft.node.member.ThreadLanes;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.page.MemberFeed;
import sys.storage.raft.node.query.QueryExecutor;
import sys.storage.raft.node.settings.NodeSettings;
import sys.storage.raft.node.standby.MemberClusterAccess;
import sys.storage.raft.node.standby.StandbyFiles;
import sys.storage.raft.node.standbylink.StandbyLink;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.history.HistoryPins;
import sys.storage.raft.node.state.history.HistoryRetention;
import sys.storage.raft.node.state.settings.MemoryLimit;
import sys.storage.raft.node.store.Store;
import sys.storage.raft.node.telemetry.MemoryMetrics;
import sys.storage.raft.node.telemetry.NodeMetrics;
import sys.storage.raft.node.telemetry.RefusedFileMetrics;
import sys.storage.raft.node.telemetry.StandbyMetrics;
import sys.storage.raft.node.telemetry.Telemetry;
import sys.storage.raft.node.telemetry.TraceFile;
import sys.storage.raft.node.telemetry.UnsafeModeWarningLogger;
import sys.storage.raft.node.tls.NodeTls;
import sys.storage.raft.node.transport.CopiedMemberGuard;
import sys.storage.raft.node.transport.PeerAddresses;
import sys.storage.raft.node.transport.PeerSecretRequirement;
import sys.storage.raft.node.transport.PeerTransport;

/** Creates, connects and owns all components of a member's process. */
public final class NodeProcess implements AutoCloseable {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private static final Logger log = LoggerFactory.getLogger(NodeProcess.class);

  private final Optional<NodeTls> tls;
  private final AdminAuthenticator authenticator;
  private final RaftNode node;
  private final KeyValueState state;
  private final Store store;
  private final PeerTransport transport;
  private final PeerSecretRequirement peerSecret;
  private final Optional<MemberFaultInjector> faults;
  private final NodeHttpClient calls;
  private final FeatureLevelUpgrader levels;
  private final List<PeriodicCheck> checks;
  private final StandbyLink standby;
  private final UnsafeModeWarningLogger warning;
  private final HttpPort peerPort;
  private final AdminPort adminPort;
  private final ApiPort apiPort;
  private final Optional<EtcdPort> etcdPort;
  private final ShutdownDrain drain;

  private NodeProcess(
      Optional<NodeTls> tls,
      AdminAuthenticator authenticator,
      RaftNode node,
      KeyValueState state,
      Store store,
      PeerTransport transport,
      PeerSecretRequirement peerSecret,
      Optional<MemberFaultInjector> faults,
      NodeHttpClient calls,
      FeatureLevelUpgrader levels,
      List<PeriodicCheck> checks,
      StandbyLink standby,
      UnsafeModeWarningLogger warning,
      HttpPort peerPort,
      AdminPort adminPort,
      ApiPort apiPort,
      Optional<EtcdPort> etcdPort,
      ShutdownDrain drain) {
    this.tls = tls;
    this.authenticator = authenticator;
    this.node = node;
    this.state = state;
    this.store = store;
    this.transport = transport;
    this.peerSecret = peerSecret;
    this.faults = faults;
    this.calls = calls;
    this.levels = levels;
    this.checks = checks;
    this.standby = standby;
    this.warning = warning;
    this.peerPort = peerPort;
    this.adminPort = adminPort;
    this.apiPort = apiPort;
    this.etcdPort = etcdPort;
    this.drain = drain;
  }

  /**
   * Recovers the member from its data directory and opens its ports.
   *
   * @throws IOException when the data directory or a port cannot be used
   * @throws sys.storage.raft.node.disk.CorruptionException when the data directory is damaged
   */
  public static NodeProcess start(
      NodeSettings settings,
      MemberOptions options,
      PeerAddresses addresses,
      FatalErrorHandler fatal)
      throws IOException {
    var local = new LocalDisk();
    Optional<MemberFaultInjector> faults =
        settings.faultInjection ? Optional.of(new MemberFaultInjector()) : Optional.empty();
    Disk disk = faults.map(injected -> injected.disk(local)).orElse(local);
    return start(
        DataDirectory.open(
            disk,
            settings.dataDir,
            settings.name,
            PodNamespaceResolver.find(
                settings.place, settings.peerHost, PodNamespaceResolver.RESOLVER),
            () -> options.newIncarnation(settings.name)),
        faults,
        settings,
        options,
        addresses,
        fatal);
  }

  /**
   * Starts the member on a data directory that is already open.
   *
   * @param faults already applied to the directory's disk; this method also applies them to the
   *     member's messages. Empty if fault injection is off
   */
  public static NodeProcess start(
      DataDirectory directory,
      Optional<MemberFaultInjector> faults,
      NodeSettings settings,
      MemberOptions options,
      PeerAddresses hosts,
      FatalErrorHandler fatal)
      throws IOException {
    Optional<NodeTls> tls = openTls(settings);
    var node = new RaftNode(directory, options);
    var addresses = new AdvertisingPeerAddresses(hosts, node, settings.advertisedUrls());
    var standbyFiles = new StandbyFiles(directory.root());
    Duration retention =
        settings.historyRetention.orElse(HistoryRetention.defaultTime(options.state()));
    var state =
        new KeyValueState(
            options.state(),
            standbyFiles,
            HistoryPins.Limits.of(options.stateBytes()),
            MemoryLimit.retention(retention, options.stateBytes()));
    var metrics = new NodeMetrics(node, state, options.safetyMode());
    MemoryAccount account = MemoryAccount.ofThisProcess(directory.root());
    MemoryMetrics.register(metrics.registry(), account);
    var authenticator = new AdminAuthenticator(settings.adminSecrets());
    var peerSecret =
        new PeerSecretRequirement(
            directory, settings.adminSecrets().isPresent(), authenticator::secrets);
    metrics.watchPeerSecret(peerSecret::isInEffect);
    Consumer<Message> receive = node::receive;
    // The store sends through the transport, and answers the requests that the transport receives.
    var answering = new CompletableFuture<Store>();
    var transport =
        new PeerTransport(
            addresses,
            node.self(),
            CopiedMemberGuard.of(node),
            peerSecret.authenticator(),
            options.core().electionTimeoutNanos(),
            tls,
            account,
            node::clusterId,
            answering::join,
            faults.map(injected -> injected.receiving(receive)).orElse(receive),
            node::peerUnreachable);
    metrics.watch(transport.counters());
    tls.ifPresent(it -> metrics.watchCertificate(() -> it.notAfter().getEpochSecond()));
    faults.ifPresent(metrics::watch);
    Consumer<List<Message>> network = transport::send;
    Consumer<List<Message>> send =
        faults.map(injected -> injected.sending(network)).orElse(network);
    if (faults.isPresent()) {
      log.warn(
          "FAULT INJECTION IS ON: anyone who can reach the admin port can isolate, slow down or"
              + " stop {}; do not set RAFT_FAULT_INJECTION where the data matters",
          node.self().name());
    }
    var violations = new SafetyViolations();
    metrics.watch(violations);
    var calls = new NodeHttpClient(tls);

    RefusedFileMetrics.registerAdminSecrets(metrics.registry(), authenticator::problem);
    tls.ifPresent(it -> RefusedFileMetrics.registerTls(metrics.registry(), it::problem));

    var reports = new PeerAdminClient(addresses, calls, authenticator);
    var split = new SplitRestoreDetector(node, new FormerPeersFile(directory), reports);
    var levels =
        new FeatureLevelUpgrader(
            node, state, options.state(), reports, options.stateComparisonInterval());
    var store =
        new Store(
            node,
            transport.leader(),
            new StoredLeases(state),
            new QueryExecutor(state, account),
            Scheduler.SYSTEM,
            account);
    answering.complete(store);
    var standby =
        new StandbyLink(
            new MemberClusterAccess(node, state, store, levels::areSupported, options.stateBytes()),
            standbyFiles);
    StandbyMetrics.register(metrics.registry(), standby::status);
    var archive = new ArchiveSource();
    // A member starts even if the default port is taken, because it may run beside a real etcd.
    var etcdBinding =
        new PortBinding(
            new InetSocketAddress(settings.bindAddress, settings.etcdPort),
            settings.needsEtcdPort || settings.etcdPort != NodeSettings.ETCD_PORT);
    var view =
        new MemberStatusBuilder(
            node,
            options.safetyMode(),
            violations,
            () -> tls.map(NodeProcess::status),
            standby::status,
            archive::status,
            etcdBinding::problem,
            () -> fileProblem(tls, authenticator));
    var feed = new MemberFeed(node, view);

    metrics.watchArchive(archive::archivedUntilSeconds);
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
    standby.start();
    var alarms = new ClusterAlarms(node, reports, split);
    levels.start();
    var checks =
        List.of(
            PeriodicCheck.start(
                "state-comparison",
                options.stateComparisonInterval(),
                new StateDivergenceDetector(node, reports, violations)::check),
            PeriodicCheck.start(
                "snapshot-scrubber",
                options.stateComparisonInterval(),
                new SnapshotScrubber(node)::check),
            PeriodicCheck.start(
                "advertised-urls", CHECK_INTERVAL, () -> addresses.askPeers(reports)),
            PeriodicCheck.start("split-restore", CHECK_INTERVAL, split::check));
    var warning = UnsafeModeWarningLogger.start(options.safetyMode());
    String bind = settings.bindAddress;
    var clientLog = new ClientLog();
    // The ports share this object, so that the process verifies only one password at a time.
    var passwords = new Passwords(clientLog, metrics.registry());
    var drain = new ShutdownDrain();
    var apiPort =
        new ApiPort(
            standby.cluster(),
            passwords,
            clientLog,
            addresses,
            calls,
            new HttpLeaderForwarder(calls, store),
            tls,
            metrics,
            account,
            feed,
            drain,
            settings.readReplica,
            settings.connectionsPerClient,
            bind,
            settings.clientPort);
    var administration =
        new AdminOperations(
            node,
            options.safetyMode(),
            member -> addresses.admin(member).toString(),
            transport::reaches,
            view);
    HttpPort peerPort = transport.listen(bind, settings.peerPort);
    peerSecret.start(node, transport);
    return new NodeProcess(
        tls,
        authenticator,
        node,
        state,
        store,
        transport,
        peerSecret,
        faults,
        calls,
        levels,
        checks,
        standby,
        warning,
        peerPort,
        new AdminPort(
            node,
            authenticator,
            administration,
            alarms,
            new BackupRoutes(node, store),
            new LogRoutes(node, store, archive),
            new ClusterRoleRoutes(administration, standby, standbyFiles),
            new FaultRoutes(
                faults.map(
                    injected ->
                        new FaultRoutes.Injection(
                            injected,
                            node.self(),
                            send,
                            () -> directory.disk().syncDirectory(directory.root())))),
            addresses.own(),
            account,
            tls,
            bind,
            settings.adminPort),
        apiPort,
        settings.etcdPort == 0
            ? Optional.empty()
            : Optional.of(
                EtcdPort.open(
                    state,
                    addresses,
                    store,
                    alarms,
                    new GrpcLeaderForwarder(store, addresses, tls),
                    passwords,
                    clientLog,
                    tls,
                    metrics,
                    account,
                    settings.connectionsPerClient,
                    etcdBinding)),
        drain);
  }

  private static Optional<NodeTls> openTls(NodeSettings settings) throws UnusableFileException {
    Optional<Path> directory = settings.tlsDir();
    return directory.isPresent() ? Optional.of(NodeTls.open(directory.get())) : Optional.empty();
  }

  private static Optional<String> fileProblem(Optional<NodeTls> tls, AdminAuthenticator secrets) {
    return Stream.concat(tls.flatMap(NodeTls::problem).stream(), secrets.problem().stream())
        .map(UnusableFileException::getMessage)
        .reduce((first, second) -> first + "; " + second);
  }

  private static NodeStatus.Tls status(NodeTls tls) {
    return new NodeStatus.Tls(tls.mode().wireName(), tls.notAfter().toString());
  }

  public RaftNode node() {
    return node;
  }

  public Store store() {
    return store;
  }

  public PeerTransport transport() {
    return transport;
  }

  /** Returns why {@code /health/ready} fails, or empty if the member is ready. */
  Optional<String> readinessProblem() {
    return apiPort.readinessProblem();
  }

  public int clientPort() {
    return apiPort.port();
  }

  /** Returns the port of the etcd API, or empty if that API is disabled. */
  public OptionalInt etcdPort() {
    return etcdPort.map(port -> OptionalInt.of(port.port())).orElse(OptionalInt.empty());
  }

  public int peerPort() {
    return peerPort.port();
  }

  public int adminPort() {
    return adminPort.port();
  }

  /**
   * Gives clients time to move to other members before shutdown. The member reports not ready and
   * transfers leadership, but still answers the requests that arrive. The wait is bounded.
   */
  public void depart() {
    drain.begin();
    handOver();
    if (node.member().isEmpty()) {
      return; // A process outside any cluster has no clients to drain.
    }
    try {
      drain.awaitQuiet();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Transfers leadership, so that the cluster need not wait for an election. Takes at most 1 s. */
  public void handOver() {
    LeadershipHandover.run(node);
  }

  /**
   * Stops the member, and closes the ports after the last responses have been sent.
   *
   * @throws IOException when the files cannot be closed
   */
  @Override
  public void close() throws IOException {
    peerSecret.close();
    levels.close();
    checks.forEach(PeriodicCheck::close);
    standby.close();
    warning.close();
    node.stop();
    etcdPort.ifPresent(EtcdPort::close);
    apiPort.close();
    store.close();
    adminPort.close();
    peerPort.close();
    calls.close();
    transport.close();
    faults.ifPresent(MemberFaultInjector::close);
    node.close();
    state.close();
    tls.ifPresent(NodeTls::close);
    authenticator.close();
  }
}
