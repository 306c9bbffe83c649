package sys.storage.raft.server.process;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.LocalDisk;
import sys.storage.raft.engine.admin.MemberStatusBuilder;
import sys.storage.raft.engine.admin.SplitRestoreDetector;
import sys.storage.raft.engine.member.FatalErrorHandler;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.storage.directory.FormerPeersFile;
import sys.storage.raft.engine.storage.directory.QuotaAwareDisk;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.admin.fault.MemberFaultInjector;
import sys.storage.raft.server.admin.usage.Holdings;
import sys.storage.raft.server.admin.usage.UsageSurvey;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.login.Passwords;
import sys.storage.raft.server.clients.port.PortContext;
import sys.storage.raft.server.etcd.PortBinding;
import sys.storage.raft.server.http.page.MemberFeed;
import sys.storage.raft.server.peers.transport.PeerAddresses;
import sys.storage.raft.server.peers.transport.PeerTransport;
import sys.storage.raft.server.process.host.SystemdNotifier;
import sys.storage.raft.server.process.limits.ProcessSizing;
import sys.storage.raft.server.process.settings.Exposure;
import sys.storage.raft.server.process.settings.NodeSettings;

/**
 * A member's process. Its parts start in this order, and each uses only those before it: {@link
 * Credentials}, {@link Engine}, {@link BackgroundWork}, {@link InternalPorts}, {@link ClientPorts}.
 * A planned stop begins with a {@link Departure}, and {@link #close} stops what is left.
 */
public final class NodeProcess implements AutoCloseable {

  private final Credentials credentials;
  private final Engine engine;
  private final BackgroundWork background;
  private final InternalPorts internal;
  private final ClientPorts clients;

  private NodeProcess(
      Credentials credentials,
      Engine engine,
      BackgroundWork background,
      InternalPorts internal,
      ClientPorts clients) {
    this.credentials = credentials;
    this.engine = engine;
    this.background = background;
    this.internal = internal;
    this.clients = clients;
  }

  /**
   * Recovers the member from its data directory and opens its ports.
   *
   * @param rehearsing whether the process is still warming up its code, which delays readiness
   * @throws IOException when the data directory or a port cannot be used
   * @throws sys.storage.raft.disk.CorruptionException when the data directory is damaged
   */
  public static NodeProcess start(
      NodeSettings settings,
      MemberOptions options,
      PeerAddresses addresses,
      FatalErrorHandler fatal,
      BooleanSupplier rehearsing)
      throws IOException {
    var local = new QuotaAwareDisk(new LocalDisk(), settings.dataDir);
    Optional<MemberFaultInjector> faults =
        settings.faultInjection ? Optional.of(new MemberFaultInjector()) : Optional.empty();
    Disk disk = faults.map(injected -> injected.disk(local)).orElse(local);
    NodeProcess process =
        start(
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
            fatal,
            rehearsing);
    process.engine.levels.checkAfterFirstElection();
    return process;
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
      FatalErrorHandler fatal,
      BooleanSupplier rehearsing)
      throws IOException {
    var credentials = Credentials.open(settings);
    var engine = new Engine(directory, faults, settings, options, hosts, credentials);
    credentials.showIn(engine.metrics);
    PortBinding etcdBinding = ClientPorts.etcdBinding(settings);
    var view =
        new MemberStatusBuilder(
            engine.node,
            options.safetyMode(),
            engine.violations,
            credentials::tlsStatus,
            engine.standby::status,
            engine.archive::status,
            () -> Optional.of(engine.root.status()),
            etcdBinding::problem,
            credentials::fileProblem,
            ProcessSizing::problem);
    var feed = new MemberFeed(engine.node, view);
    var split =
        new SplitRestoreDetector(engine.node, new FormerPeersFile(directory), engine.reports);

    engine.start(settings, feed, fatal);
    var holdings = new Holdings(engine.state(), engine.account, System::nanoTime);
    holdings.showIn(engine.metrics);
    var background = new BackgroundWork(engine, split, holdings, settings.rootPassword, rehearsing);
    var clientLog = new ClientLog();
    var context =
        new PortContext(
            engine.standby.cluster(),
            engine.addresses,
            background.alarms(),
            background.gate(),
            new Passwords(clientLog, engine.metrics.registry()),
            engine.tokens,
            clientLog,
            new UsageSurvey(
                engine.state(), engine.store, clientLog.requests(), holdings, engine.reports),
            holdings,
            (entry, confirmed) ->
                engine.node.member().flatMap(it -> engine.archive.has(it, entry, confirmed)),
            credentials.tls(),
            engine.metrics,
            engine.account,
            new Exposure(settings).entrance(),
            engine.internal);
    var internal = InternalPorts.open(settings, credentials, engine, context, view);
    var clients = ClientPorts.open(settings, engine, context, feed, etcdBinding);
    return new NodeProcess(credentials, engine, background, internal, clients);
  }

  public RaftNode node() {
    return engine.node;
  }

  public Store store() {
    return engine.store;
  }

  public PeerTransport transport() {
    return engine.transport;
  }

  /** Returns why {@code /health/ready} fails, or empty if the member is ready. */
  Optional<String> readinessProblem() {
    return clients.api().readinessProblem();
  }

  public SystemdNotifier.Health health() {
    Optional<MemberView> member = engine.node.view();
    return new SystemdNotifier.Health(
        clients.api().livenessProblem().isEmpty(),
        member.isPresent(),
        member.flatMap(it -> it.status().leader()).isPresent(),
        readinessProblem());
  }

  public int clientPort() {
    return clients.api().port();
  }

  /** Returns the port of the etcd API, or empty if that API is disabled. */
  public OptionalInt etcdPort() {
    return clients.etcd().map(port -> OptionalInt.of(port.port())).orElse(OptionalInt.empty());
  }

  public int peerPort() {
    return internal.peer().port();
  }

  public int adminPort() {
    return internal.admin().port();
  }

  /** Returns what this member shows when it calls an admin port. */
  public AdminSecrets adminCredentials() {
    return new AdminSecrets(engine.adminCredentials());
  }

  /** The routes of each HTTP port, such as {@code GET /admin/status}. */
  public record Routes(List<String> client, List<String> admin, List<String> peer) {}

  public Routes routes() {
    return new Routes(clients.api().routes(), internal.admin().routes(), internal.peer().routes());
  }

  /** Moves all clients to other members, so that {@link #close} fails no request. */
  public void depart() {
    try {
      departure().run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  Departure departure() {
    return new Departure(engine, internal, clients);
  }

  /**
   * Transfers leadership, so that the cluster need not wait for an election. Takes a few seconds at
   * most.
   */
  public void handOver() {
    if (LeadershipHandover.run(engine.node)) {
      RemainingMajority.await(engine);
    }
  }

  /**
   * Stops at once. The member stops before the ports, so that each request that still waits for it
   * gets an error instead of a broken connection.
   *
   * @throws IOException when the files cannot be closed
   */
  @Override
  public void close() throws IOException {
    background.close();
    engine.stop();
    clients.close();
    internal.close();
    engine.close();
    credentials.close();
  }
}
