package sys.storage.raft.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import sys.storage.harness.patience.FreePorts;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.core.CoreOptions;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.disk.LocalDisk;
import sys.storage.raft.engine.member.FatalErrorHandler;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.storage.StorageOptions;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.storage.directory.MemberLocation;
import sys.storage.raft.server.admin.fault.MemberFaultInjector;
import sys.storage.raft.server.peers.transport.PeerAddresses;
import sys.storage.raft.server.process.NodeProcess;
import sys.storage.raft.server.process.settings.NodeSettings;
import sys.storage.raft.server.process.telemetry.LogSetup;
import sys.storage.raft.server.testing.PeerProxy;

/** A whole node in this process, on loopback ports that the system chooses. */
public final class TestNode implements AutoCloseable {

  static {
    LogSetup.configure("warn", "text");
  }

  public static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final NodeProcess process;
  private final boolean tls;
  private final HttpClient http;
  private final AdminSecrets secret;

  private TestNode(NodeProcess process, boolean tls, Addresses addresses) {
    this.process = process;
    this.tls = tls;
    this.http = addresses.http;
    this.secret = addresses.secret;
  }

  public static MemberOptions options() {
    return options(1L << 30);
  }

  /**
   * @param stateBytes what keys, values and history may take
   */
  public static MemberOptions options(long stateBytes) {
    return options(stateBytes, Patience.stretched(Duration.ofMillis(300)).toMillis());
  }

  /**
   * Options of members that elect no other leader because a busy machine stood still for a moment.
   */
  public static MemberOptions patientOptions() {
    return options(1L << 30, 10_000);
  }

  /** Keeps almost nothing of the log behind a snapshot. */
  public static MemberOptions shortLog() {
    return shortLog(1_000);
  }

  public static MemberOptions shortLog(int snapshotChunkBytes) {
    MemberOptions usual = options();
    CoreOptions core = usual.core();
    return new MemberOptions(
        new CoreOptions(
            core.electionTimeoutNanos(),
            core.heartbeatIntervalNanos(),
            core.maxInflightMessages(),
            core.maxInflightBytes(),
            core.maxMessageBytes(),
            core.maxUncommittedBytes(),
            core.maxLogMemoryBytes(),
            core.maxApplyBytes(),
            snapshotChunkBytes,
            core.snapshotBytesPerSecond(),
            5,
            core.promotionLagEntries(),
            core.leaseDriftFraction(),
            SafetyMode.SAFE),
        new StorageOptions(16 << 10, false),
        usual.state(),
        usual.snapshotInterval(),
        usual.snapshotLogBytes(),
        usual.stateBytes(),
        usual.queuedRequests(),
        usual.queuedMessages(),
        usual.stateComparisonInterval());
  }

  public static MemberOptions options(long stateBytes, long electionTimeoutMillis) {
    return new MemberOptions(
        CoreOptions.withElectionTimeoutMillis(electionTimeoutMillis),
        new StorageOptions(1 << 20, false),
        new HistoryLimits(1_000, 1 << 20),
        Duration.ofHours(1),
        1L << 40,
        stateBytes,
        10_000,
        4_000,
        Duration.ofMillis(100));
  }

  public static TestNode start(
      String name, Path dataDir, MemberOptions options, Addresses addresses) throws IOException {
    return start(name, dataDir, MemberLocation.UNKNOWN, options, addresses);
  }

  public static TestNode start(
      String name, Path dataDir, MemberLocation place, MemberOptions options, Addresses addresses)
      throws IOException {
    var directory =
        DataDirectory.open(
            new LocalDisk(), dataDir, name, place, () -> options.newIncarnation(name));
    return start(directory, options, addresses, new FailTest());
  }

  /** One into which faults may be injected. */
  public static TestNode startWithFaults(
      String name, Path dataDir, MemberOptions options, Addresses addresses) throws IOException {
    var faults = new MemberFaultInjector();
    DataDirectory directory =
        DataDirectory.open(
            faults.disk(new LocalDisk()),
            dataDir,
            name,
            MemberLocation.UNKNOWN,
            () -> options.newIncarnation(name));
    return start(directory, Optional.of(faults), options, addresses, new FailTest());
  }

  public static TestNode start(
      DataDirectory directory, MemberOptions options, Addresses addresses, FatalErrorHandler fatal)
      throws IOException {
    return start(directory, Optional.empty(), options, addresses, fatal);
  }

  private static TestNode start(
      DataDirectory directory,
      Optional<MemberFaultInjector> faults,
      MemberOptions options,
      Addresses addresses,
      FatalErrorHandler fatal)
      throws IOException {
    var settings = new NodeSettings();
    settings.bindAddress = "127.0.0.1";
    Addresses.Ports ports = addresses.toOpen(directory.member().name());
    settings.clientPort = ports.client();
    settings.peerPort = ports.peer();
    settings.adminPort = ports.admin();
    settings.etcdPort = ports.etcd();
    settings.readReplica = addresses.readReplicas.contains(directory.member().name());
    settings.requireAuth = addresses.requiringAuth.contains(directory.member().name());
    settings.adminSecrets = addresses.adminSecrets;
    settings.tlsDir = addresses.tlsDirs.getOrDefault(directory.member().name(), "");
    AtomicLong error = addresses.clockErrorMillis(directory.member().name());
    settings.wallClock = () -> Instant.now().plusMillis(error.get());
    addresses.adjustments.getOrDefault(directory.member().name(), _ -> {}).accept(settings);
    NodeProcess process =
        NodeProcess.start(
            directory, faults, settings, options, addresses, fatal, () -> addresses.rehearsing);
    addresses.put(directory.member().name(), process);
    return new TestNode(process, !settings.tlsDir.isEmpty(), addresses);
  }

  public AdminClient admin() {
    AdminSecrets shown = secret.values().isEmpty() ? process.adminCredentials() : secret;
    return new AdminClient(http, adminUri(), Duration.ofMinutes(2), shown);
  }

  /** {@code 127.0.0.1:port} of the etcd API. */
  public String etcd() {
    return "127.0.0.1:" + process.etcdPort().orElseThrow();
  }

  public boolean listensForEtcd() {
    try (var _ = new Socket(InetAddress.getLoopbackAddress(), process.etcdPort().orElseThrow())) {
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  public MemberId id() {
    return process.node().self();
  }

  public NodeProcess process() {
    return process;
  }

  /** {@code http://127.0.0.1:port} of the key-value API. */
  public URI api() {
    return uri("http", process.clientPort());
  }

  public URI adminUri() {
    return uri("http", process.adminPort());
  }

  public URI peerUri() {
    return uri("ws", process.peerPort());
  }

  private URI uri(String plainScheme, int port) {
    return URI.create((tls ? plainScheme + "s" : plainScheme) + "://127.0.0.1:" + port);
  }

  @Override
  public void close() throws IOException {
    process.close();
  }

  /** Where the nodes of one test listen at the moment. */
  public static final class Addresses implements PeerAddresses {

    private record Ports(int client, int peer, int admin, int etcd) {}

    private final ConcurrentHashMap<String, Ports> ports = new ConcurrentHashMap<>();
    private final Set<String> readReplicas = ConcurrentHashMap.newKeySet();
    private final Map<String, Consumer<NodeSettings>> adjustments = new ConcurrentHashMap<>();
    private final Set<String> requiringAuth = ConcurrentHashMap.newKeySet();
    private volatile Optional<PeerProxy> proxy = Optional.empty();
    private volatile boolean servesEtcd;
    private volatile boolean rehearsing;
    private volatile boolean keepsPorts;
    private volatile String adminSecrets = "";
    private volatile AdminSecrets secret = AdminSecrets.NONE;
    private final ConcurrentHashMap<String, String> tlsDirs = new ConcurrentHashMap<>();
    private final Map<String, AtomicLong> clockErrors = new ConcurrentHashMap<>();
    private volatile HttpClient http = HTTP;
    private volatile Optional<String> advertisedClient = Optional.empty();

    /** Makes all members behave as if their rehearsal were still running, or had ended. */
    public void rehearse(boolean running) {
      rehearsing = running;
    }

    /** What is known now: a node that is started with it stays unknown here. */
    public Addresses asTheyAre() {
      var known = new Addresses();
      known.ports.putAll(ports);
      return known;
    }

    private void put(String name, NodeProcess process) throws IOException {
      ports.put(
          name,
          new Ports(
              process.clientPort(),
              proxy.isPresent()
                  ? proxy.get().listenFor(process.node().self(), process.peerPort())
                  : process.peerPort(),
              process.adminPort(),
              process.etcdPort().orElse(1)));
    }

    /** Lets nodes that start from now on speak the protocol of etcd. */
    public void serveEtcd() {
      servesEtcd = true;
    }

    /**
     * Lets the admin API of nodes that start from now on ask for a secret.
     *
     * @param known what the test calls them with
     */
    public void askForSecrets(Path file, AdminSecrets known) {
      adminSecrets = file.toString();
      secret = known;
    }

    /**
     * Lets nodes speak TLS when they start from now on.
     *
     * @param http that the test calls them with
     */
    public void speakTls(String name, Path directory, HttpClient http) {
      tlsDirs.put(name, directory.toString());
      this.http = http;
    }

    /** Lets a node speak plain text alone when it starts from now on. */
    public void speakPlainText(String name) {
      tlsDirs.remove(name);
    }

    /** Sets the URL that all members give to clients. */
    public void advertiseClient(Optional<String> url) {
      advertisedClient = url;
    }

    @Override
    public Optional<String> advertisedClient(MemberId member) {
      return advertisedClient;
    }

    /** Lets the nodes that start from now on have the same ports after a restart. */
    public void keepPorts() {
      keepsPorts = true;
    }

    private Ports toOpen(String name) {
      return keepsPorts
          ? ports.computeIfAbsent(
              name,
              _ -> new Ports(FreePorts.next(), FreePorts.next(), FreePorts.next(), etcdPort()))
          : new Ports(0, 0, 0, etcdPort());
    }

    /** Moves the wall clock of a node, whether it runs or not. */
    public void moveClock(String name, Duration by) {
      clockErrorMillis(name).addAndGet(by.toMillis());
    }

    private AtomicLong clockErrorMillis(String name) {
      return clockErrors.computeIfAbsent(name, _ -> new AtomicLong());
    }

    /** 0 for none. */
    private int etcdPort() {
      return servesEtcd ? FreePorts.next() : 0;
    }

    /** Lets a node be a read replica when it starts from now on. */
    public void markReadReplica(String name) {
      readReplicas.add(name);
    }

    /** Changes the settings of a member when it starts from now on. */
    public void adjust(String name, Consumer<NodeSettings> change) {
      adjustments.put(name, change);
    }

    /** Lets a member require authentication when it starts from now on. */
    public void requireAuth(String name) {
      requiringAuth.add(name);
    }

    /** Puts the peer ports of nodes that start from now on behind a proxy. */
    public void connectThrough(PeerProxy proxy) {
      this.proxy = Optional.of(proxy);
    }

    /** Redirects requests for the HTTP API of a member to another port. */
    public void pretendClient(String name, int client) {
      ports.computeIfPresent(
          name, (_, real) -> new Ports(client, real.peer(), real.admin(), real.etcd()));
    }

    /** From now on the node is asked for at another admin port. */
    public void pretendAdmin(String name, int admin) {
      ports.computeIfPresent(
          name, (_, real) -> new Ports(real.client(), real.peer(), admin, real.etcd()));
    }

    /** From now on the node is asked for at another port of the etcd API. */
    public void pretendEtcd(String name, int etcd) {
      ports.computeIfPresent(
          name, (_, real) -> new Ports(real.client(), real.peer(), real.admin(), etcd));
    }

    /** A node that has not started yet is at a port where nobody listens. */
    private Ports of(MemberId member) {
      return ports.getOrDefault(member.name(), new Ports(1, 1, 1, 1));
    }

    @Override
    public URI peer(MemberId member) {
      return URI.create("ws://127.0.0.1:" + of(member).peer());
    }

    @Override
    public URI client(MemberId member) {
      return URI.create("http://127.0.0.1:" + of(member).client());
    }

    @Override
    public URI etcd(MemberId member) {
      return URI.create("http://127.0.0.1:" + of(member).etcd());
    }

    @Override
    public URI admin(MemberId member) {
      return URI.create("http://127.0.0.1:" + of(member).admin());
    }
  }

  public static final class FailTest implements FatalErrorHandler {
    @Override
    public void storageFailed(Throwable cause) {
      throw new AssertionError("storage failed", cause);
    }

    /** The process would end: a test closes the node and starts another. */
    @Override
    public void restartAs(String role) {}

    @Override
    public void threadDied(Thread thread, Throwable cause) {
      LoggerFactory.getLogger(TestNode.class).error("thread {} died", thread.getName(), cause);
    }

    @Override
    public void invariantViolated(Throwable cause) {
      throw new AssertionError("impossible state", cause);
    }
  }
}
