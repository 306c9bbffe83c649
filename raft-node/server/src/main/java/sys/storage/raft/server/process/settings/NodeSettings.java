package sys.storage.raft.server.process.settings;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.client.settings.SettingLimits;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.engine.storage.directory.PeerHosts;
import sys.storage.raft.server.admin.adminapi.AdvertisedUrls;

/**
 * The user's settings for a member. Each setting has a flag and a matching environment variable.
 * The flag takes precedence.
 */
public final class NodeSettings {

  private static final Duration SHORTEST_SNAPSHOT_INTERVAL =
      Duration.ofMillis(SettingLimits.SHORTEST_SNAPSHOT_INTERVAL_MILLIS);
  private static final Duration LONGEST_SNAPSHOT_INTERVAL =
      Duration.ofHours(SettingLimits.LONGEST_SNAPSHOT_INTERVAL_HOURS);
  private static final Duration LONGEST_HISTORY_RETENTION =
      Duration.ofHours(SettingLimits.LONGEST_HISTORY_RETENTION_HOURS);
  private static final Duration SHORTEST_PROGRESS_INTERVAL =
      Duration.ofMillis(SettingLimits.SHORTEST_PROGRESS_INTERVAL_MILLIS);
  private static final Duration LONGEST_PROGRESS_INTERVAL =
      Duration.ofHours(SettingLimits.LONGEST_PROGRESS_INTERVAL_HOURS);

  /**
   * The valid values of {@code --place}. The value appears in HTTP headers and in messages, so it
   * may only use characters that are safe in both.
   */
  private static final Pattern PLACE = Pattern.compile("[-_.A-Za-z0-9]{0,63}");

  /**
   * The lowest allowed connection limit per client. It must exceed the number of connections that a
   * follower opens to the leader to forward client requests.
   */
  private static final int FEWEST_CONNECTIONS_PER_CLIENT = 1_000;

  /** With less, the reserves of the state leave hardly any room for a write. */
  private static final long LEAST_DIRECT_MEBIBYTES = 20;

  /** The standard client port of etcd. */
  public static final int ETCD_PORT = 2_379;

  /** Whether the member refuses to start if etcd's standard port is taken. */
  public boolean needsEtcdPort;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = "${env:RAFT_NAME}",
      description =
          "Name of this member; in Kubernetes, the pod name. RAFT_NAME; default: the host name.")
  public String name = hostName();

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      defaultValue = "${env:RAFT_DATA_DIR:-/data}",
      description =
          "Directory for the member's identity, log and snapshots. RAFT_DATA_DIR; default /data.")
  public Path dataDir = Path.of("/data");

  @Option(
      names = "--place",
      paramLabel = "PLACE",
      defaultValue = "${env:RAFT_PLACE:-}",
      description =
          "Where this member runs; in Kubernetes, the namespace of its pod. Data written in"
              + " another place is treated as a copy, and the member stays inactive. RAFT_PLACE;"
              + " default: the namespace in the pod's DNS search path, if any.")
  public String place = "";

  @Option(
      names = "--bind-address",
      paramLabel = "ADDRESS",
      defaultValue = "${env:RAFT_BIND_ADDRESS:-0.0.0.0}",
      description = "Address to listen on. RAFT_BIND_ADDRESS; default 0.0.0.0.")
  public String bindAddress = "0.0.0.0";

  @Option(
      names = "--client-port",
      paramLabel = "PORT",
      defaultValue = "${env:RAFT_CLIENT_PORT:-8080}",
      description = "Port for the key-value API and metrics. RAFT_CLIENT_PORT; default 8080.")
  public int clientPort = 8080;

  @Option(
      names = "--etcd-port",
      paramLabel = "PORT",
      defaultValue = "${env:RAFT_ETCD_PORT:-" + ETCD_PORT + "}",
      description =
          "Port for the etcd v3 API, used by etcdctl and all etcd clients; 0 disables it."
              + " RAFT_ETCD_PORT; default 2379.")
  public int etcdPort = ETCD_PORT;

  @Option(
      names = "--peer-port",
      paramLabel = "PORT",
      defaultValue = "${env:RAFT_PEER_PORT:-9000}",
      description = "Port for traffic between members. RAFT_PEER_PORT; default 9000.")
  public int peerPort = 9000;

  @Option(
      names = "--admin-port",
      paramLabel = "PORT",
      defaultValue = "${env:RAFT_ADMIN_PORT:-9090}",
      description =
          "Port for the admin API, intended only for the operator. RAFT_ADMIN_PORT; default 9090.")
  public int adminPort = 9090;

  @Option(
      names = "--metrics-port",
      paramLabel = "PORT",
      defaultValue = "${env:RAFT_METRICS_PORT:-0}",
      description =
          "Extra port for etcd's /livez, /readyz, /health, /version and /metrics, always without"
              + " TLS and logins; 0 disables it. RAFT_METRICS_PORT; default 0.")
  public int metricsPort;

  @Option(
      names = "--access",
      paramLabel = "MODE",
      defaultValue = "${env:RAFT_ACCESS:-closed}",
      converter = Spellings.OfAccess.class,
      description =
          "With closed, a member that other machines can reach starts only if it keeps strangers"
              + " out, as it does with root's password. With open, it starts anyway. RAFT_ACCESS; default closed.")
  public Access access = Access.CLOSED;

  @Option(
      names = "--root-password-file",
      paramLabel = "FILE",
      defaultValue = "${env:RAFT_ROOT_PASSWORD_FILE:-}",
      description =
          "Require a login, and give root the password in this file, or in the variable"
              + " RAFT_ROOT_PASSWORD. Without --admin-secrets, it also protects the admin and peer"
              + " ports. Must be the same on all members. RAFT_ROOT_PASSWORD_FILE; default: none.")
  String rootPasswordFile = "";

  /** Set by {@link #readRootPassword}. */
  public Optional<RootPassword> rootPassword = Optional.empty();

  /**
   * Only the operator sets this. Elsewhere a proxy, such as that of rootless Podman, may deliver
   * the connections of strangers from loopback.
   */
  @Option(
      names = "--trust-loopback",
      hidden = true,
      paramLabel = "BOOLEAN",
      arity = "1",
      defaultValue = "${env:RAFT_TRUST_LOOPBACK:-false}",
      converter = Spellings.OfBoolean.class)
  public boolean trustLoopback;

  /** The operator names the Secret with root's login here, for the refusals. */
  @Option(
      names = "--root-secret",
      hidden = true,
      paramLabel = "NAME",
      defaultValue = "${env:RAFT_ROOT_SECRET:-}")
  public String rootSecret = "";

  /** Whether the member runs in a container of the image. No flag sets it. */
  public boolean inImage;

  @Option(
      names = "--admin-secrets",
      paramLabel = "FILE",
      defaultValue = "${env:RAFT_ADMIN_SECRETS:-}",
      description =
          "File with the secrets of the admin API, one per line. A caller must present one of"
              + " them. The file is read on each call. RAFT_ADMIN_SECRETS; default: none, so the"
              + " admin API takes a member's certificate or root's password, if there is one.")
  public String adminSecrets = "";

  @Option(
      names = "--tls-dir",
      paramLabel = "DIR",
      defaultValue = "${env:RAFT_TLS_DIR:-}",
      description =
          "Use TLS on all ports except --metrics-port,"
              + " with tls.crt, tls.key and ca.crt from this directory. Changed"
              + " files are reloaded without a restart. If the file 'mode' contains 'both',"
              + " plain text is also accepted, so that a cluster can switch to or from TLS. If"
              + " the file 'client-certificates' contains 'required', clients need a certificate"
              + " signed by a CA in ca.crt or in the optional client-ca.crt. Health checks need no"
              + " certificate. RAFT_TLS_DIR;"
              + " default: none (plain text).")
  public String tlsDir = "";

  @Option(
      names = "--peer-host",
      paramLabel = "TEMPLATE",
      defaultValue = "${env:RAFT_PEER_HOST:-" + PeerHosts.NAME + "}",
      description =
          "Template for a member's host name; {name} is replaced by the member name, for example"
              + " {name}.demo-peers.default.svc.cluster.local. Hosts can also be listed, as in"
              + " kv1=10.0.0.7,kv2=fd70::1. RAFT_PEER_HOST; default {name}.")
  public String peerHost = PeerHosts.NAME;

  @Option(
      names = "--advertise-client-url",
      paramLabel = "TEMPLATE",
      defaultValue = "${env:RAFT_ADVERTISE_CLIENT_URL:-}",
      converter = Spellings.OfUrl.class,
      description =
          "The URL at which Java clients find the leader: this member's own URL, or a template"
              + " such as https://{name}.example.com:8080. RAFT_ADVERTISE_CLIENT_URL; default: the"
              + " peer host with the client port.")
  String advertiseClientUrl = "";

  @Option(
      names = "--advertise-etcd-url",
      paramLabel = "TEMPLATE",
      defaultValue = "${env:RAFT_ADVERTISE_ETCD_URL:-}",
      converter = Spellings.OfUrl.class,
      description =
          "The client URL in etcd's member list: this member's own URL, or a template such as"
              + " https://{name}.example.com:2379. RAFT_ADVERTISE_ETCD_URL; default: the peer host"
              + " with the etcd port.")
  String advertiseEtcdUrl = "";

  @Option(
      names = "--election-timeout-millis",
      paramLabel = "MILLIS",
      defaultValue = "${env:RAFT_ELECTION_TIMEOUT_MILLIS:-300}",
      description =
          "Election timeout, 100 to 10000. A voter starts an election after one to two times this"
              + " interval without a leader. RAFT_ELECTION_TIMEOUT_MILLIS; default 300.")
  public long electionTimeoutMillis = 300;

  @Option(
      names = "--snapshot-interval",
      paramLabel = "DURATION",
      defaultValue = "${env:RAFT_SNAPSHOT_INTERVAL:-30s}",
      converter = Spellings.OfDuration.class,
      description =
          "Interval between snapshots, for example 500ms, 30s, 5m or 1h. A store above 32 MiB"
              + " saves less often. RAFT_SNAPSHOT_INTERVAL;"
              + " default 30s.")
  public Duration snapshotInterval = Duration.ofSeconds(30);

  @Option(
      names = "--safety-mode",
      paramLabel = "MODE",
      defaultValue = "${env:RAFT_SAFETY_MODE:-safe}",
      converter = Spellings.OfSafetyMode.class,
      description =
          "Either safe, or a mode that breaks one safety rule: unsafe-early-vote,"
              + " unsafe-no-joint, unsafe-identity-reuse. Must be the same on all members."
              + " RAFT_SAFETY_MODE; default safe.")
  public SafetyMode safetyMode = SafetyMode.SAFE;

  @Option(
      names = "--history-revisions",
      paramLabel = "COUNT",
      defaultValue = "${env:RAFT_HISTORY_REVISIONS:-100000}",
      description =
          "Number of revisions kept regardless of their age, within 16 MiB. The leader's value applies"
              + " to all members. RAFT_HISTORY_REVISIONS; default 100000.")
  public long historyRevisions = 100_000;

  @Option(
      names = "--history-retention",
      paramLabel = "DURATION",
      defaultValue = "${env:RAFT_HISTORY_RETENTION}",
      converter = Spellings.OfDuration.class,
      description =
          "How long this member keeps revisions for watches and historical reads, within a quarter"
              + " of its memory for data. RAFT_HISTORY_RETENTION; default 10m, or 0s if"
              + " --history-revisions is below its default.")
  public Optional<Duration> historyRetention = Optional.empty();

  @Option(
      names = "--max-txn-ops",
      paramLabel = "COUNT",
      defaultValue = "${env:RAFT_MAX_TXN_OPS:-128}",
      description =
          "Maximum number of comparisons, and of operations in each branch, in an etcd transaction"
              + " that a client sends to this member, 1 to 65536. RAFT_MAX_TXN_OPS; default 128.")
  public int maxTxnOps = 128;

  @Option(
      names = "--watch-progress-notify-interval",
      paramLabel = "DURATION",
      defaultValue = "${env:RAFT_WATCH_PROGRESS_NOTIFY_INTERVAL:-10m}",
      converter = Spellings.OfDuration.class,
      description =
          "Interval between progress notifications to etcd watches that ask for them, 100ms to"
              + " 24h. RAFT_WATCH_PROGRESS_NOTIFY_INTERVAL; default 10m.")
  public Duration watchProgressNotifyInterval = Duration.ofMinutes(10);

  @Option(
      names = "--connections-per-client",
      paramLabel = "COUNT",
      defaultValue = "${env:RAFT_CONNECTIONS_PER_CLIENT:-0}",
      description =
          "Maximum number of open connections from one address, on each of the client and etcd"
              + " ports. Must be at least 1000, because members also forward requests from a"
              + " single address. With 0, only the rule by which all clients share"
              + " a port applies. RAFT_CONNECTIONS_PER_CLIENT; default 0.")
  public int connectionsPerClient;

  @Option(
      names = "--read-replica",
      paramLabel = "BOOLEAN",
      arity = "1",
      defaultValue = "${env:RAFT_READ_REPLICA:-false}",
      converter = Spellings.OfBoolean.class,
      description =
          "Run as a read replica, which serves reads and never votes. It reports ready while it"
              + " is a learner. RAFT_READ_REPLICA; default false.")
  public boolean readReplica;

  @Option(
      names = "--require-auth",
      paramLabel = "BOOLEAN",
      arity = "1",
      defaultValue = "${env:RAFT_REQUIRE_AUTH:-false}",
      converter = Spellings.OfBoolean.class,
      description =
          "Serve no client until authentication is enabled, which POST /admin/root-password does."
              + " RAFT_REQUIRE_AUTH; default false.")
  public boolean requireAuth;

  @Option(
      names = "--fault-injection",
      paramLabel = "BOOLEAN",
      arity = "1",
      defaultValue = "${env:RAFT_FAULT_INJECTION:-false}",
      converter = Spellings.OfBoolean.class,
      description = "Allow POST /admin/faults. RAFT_FAULT_INJECTION; default false.")
  public boolean faultInjection;

  @Option(
      names = "--trace-file",
      paramLabel = "FILE",
      defaultValue = "${env:RAFT_TRACE_FILE:-}",
      description =
          "Append each step of the protocol to this file, for a check against the specification."
              + " Only for tests. RAFT_TRACE_FILE; default: none.")
  public String traceFile = "";

  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      defaultValue = "${env:RAFT_LOG_LEVEL:-info}",
      converter = Spellings.OfLogSetting.class,
      description = "Log level: error, warn, info or debug. RAFT_LOG_LEVEL; default info.")
  public String logLevel = "info";

  @Option(
      names = "--log-format",
      paramLabel = "FORMAT",
      defaultValue = "${env:RAFT_LOG_FORMAT:-text}",
      converter = Spellings.OfLogSetting.class,
      description =
          "Log format: text, or json (one object per line, for log collectors). RAFT_LOG_FORMAT;"
              + " default text.")
  public String logFormat = "text";

  /** The machine's clock, as credentials see it. No flag sets it. */
  public InstantSource wallClock = InstantSource.system();

  /** The values of {@code --access}. */
  public enum Access {
    CLOSED,
    OPEN
  }

  /**
   * Reads root's password from its file or variable.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public void readRootPassword(Map<String, String> environment) {
    rootPassword = RootPassword.find(rootPasswordFile, environment);
    requireAuth |= rootPassword.isPresent();
  }

  public Optional<Path> adminSecrets() {
    return adminSecrets.isEmpty() ? Optional.empty() : Optional.of(Path.of(adminSecrets));
  }

  public AdvertisedUrls advertisedUrls() {
    return new AdvertisedUrls(
        Optional.of(advertiseClientUrl).filter(url -> !url.isEmpty()),
        Optional.of(advertiseEtcdUrl).filter(url -> !url.isEmpty()));
  }

  public Optional<Path> tlsDir() {
    return tlsDir.isEmpty() ? Optional.empty() : Optional.of(Path.of(tlsDir));
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }

  /**
   * Validates the settings.
   *
   * @throws IllegalArgumentException when a value is out of range; the message is for the user
   */
  public void check() {
    require(!dataDir.toString().isEmpty(), "--data-dir is empty: name a directory");
    require(
        PLACE.matcher(place).matches(),
        "--place '%s' must consist of at most 63 letters, digits, '-', '_' and '.'"
            .formatted(place));
    require(
        rootSecret.matches("[-.a-z0-9]*"),
        "--root-secret '%s' is not the name of a Secret".formatted(rootSecret));
    PeerHosts.parse(peerHost).check(name);
    require(
        PeerHosts.isHost(bindAddress),
        "--bind-address '%s' must be one address without a port, or 0.0.0.0 for all"
            .formatted(bindAddress));
    requireUrl("--advertise-client-url", advertiseClientUrl);
    requireUrl("--advertise-etcd-url", advertiseEtcdUrl);
    PeerHosts.requirePort("--client-port", clientPort);
    PeerHosts.requirePort("--peer-port", peerPort);
    require(
        etcdPort >= 0 && etcdPort <= 65_535,
        "--etcd-port %d is outside 0..65535".formatted(etcdPort));
    require(
        etcdPort != clientPort && etcdPort != peerPort && etcdPort != adminPort,
        "--etcd-port %d is already used by another API of this member".formatted(etcdPort));
    PeerHosts.requirePort("--admin-port", adminPort);
    require(
        clientPort != peerPort && peerPort != adminPort && adminPort != clientPort,
        "--client-port %d, --peer-port %d and --admin-port %d must differ"
            .formatted(clientPort, peerPort, adminPort));
    checkEtcdApi();
    require(
        electionTimeoutMillis >= SettingLimits.SHORTEST_ELECTION_TIMEOUT_MILLIS
            && electionTimeoutMillis <= SettingLimits.LONGEST_ELECTION_TIMEOUT_MILLIS,
        "--election-timeout-millis %d is outside %d..%d"
            .formatted(
                electionTimeoutMillis,
                SettingLimits.SHORTEST_ELECTION_TIMEOUT_MILLIS,
                SettingLimits.LONGEST_ELECTION_TIMEOUT_MILLIS));
    require(
        snapshotInterval.compareTo(SHORTEST_SNAPSHOT_INTERVAL) >= 0
            && snapshotInterval.compareTo(LONGEST_SNAPSHOT_INTERVAL) <= 0,
        "--snapshot-interval of %s is outside %dms..%dh"
            .formatted(
                snapshotInterval,
                SettingLimits.SHORTEST_SNAPSHOT_INTERVAL_MILLIS,
                SettingLimits.LONGEST_SNAPSHOT_INTERVAL_HOURS));
    require(
        historyRevisions >= 0 && historyRevisions <= SettingLimits.MOST_HISTORY_REVISIONS,
        "--history-revisions %d is outside 0..%d"
            .formatted(historyRevisions, SettingLimits.MOST_HISTORY_REVISIONS));
    Duration retention = historyRetention.orElse(Duration.ZERO);
    require(
        !retention.isNegative() && retention.compareTo(LONGEST_HISTORY_RETENTION) <= 0,
        "--history-retention of %s is outside 0s..%dh"
            .formatted(retention, SettingLimits.LONGEST_HISTORY_RETENTION_HOURS));
    require(
        connectionsPerClient == 0 || connectionsPerClient >= FEWEST_CONNECTIONS_PER_CLIENT,
        "--connections-per-client %d must be 0 or at least %d"
            .formatted(connectionsPerClient, FEWEST_CONNECTIONS_PER_CLIENT));
    require(
        List.of(SettingLimits.LOG_LEVELS.split(", ")).contains(logLevel),
        "--log-level '%s' is not one of %s".formatted(logLevel, SettingLimits.LOG_LEVELS));
    require(
        List.of(SettingLimits.LOG_FORMATS.split(", ")).contains(logFormat),
        "--log-format '%s' is not one of %s".formatted(logFormat, SettingLimits.LOG_FORMATS));
  }

  private void checkEtcdApi() {
    require(
        maxTxnOps >= 1 && maxTxnOps <= SettingLimits.MOST_TXN_OPERATIONS,
        "--max-txn-ops %d is outside 1..%d"
            .formatted(maxTxnOps, SettingLimits.MOST_TXN_OPERATIONS));
    require(
        watchProgressNotifyInterval.compareTo(SHORTEST_PROGRESS_INTERVAL) >= 0
            && watchProgressNotifyInterval.compareTo(LONGEST_PROGRESS_INTERVAL) <= 0,
        "--watch-progress-notify-interval of %s is outside %dms..%dh"
            .formatted(
                watchProgressNotifyInterval,
                SettingLimits.SHORTEST_PROGRESS_INTERVAL_MILLIS,
                SettingLimits.LONGEST_PROGRESS_INTERVAL_HOURS));
    if (metricsPort != 0) {
      PeerHosts.requirePort("--metrics-port", metricsPort);
      require(
          !List.of(clientPort, etcdPort, peerPort, adminPort).contains(metricsPort),
          "--metrics-port %d is already used by another API of this member".formatted(metricsPort));
      require(
          etcdPort != 0,
          "--metrics-port probes the etcd API, which --etcd-port 0 disables: remove one of them");
    }
  }

  public static void checkMemory(ProcessLimits limits) {
    require(
        limits.directBytes() >= LEAST_DIRECT_MEBIBYTES << 20,
        "RAFT_DIRECT_MEMORY gives %d bytes, but a member needs at least %dm: use a size with a unit, such as 2Gi"
            .formatted(limits.directBytes(), LEAST_DIRECT_MEBIBYTES));
  }

  private void requireUrl(String flag, String template) {
    boolean valid;
    try {
      var url = new URI(template.replace(PeerHosts.NAME, name));
      valid =
          url.getHost() != null && url.getPort() <= 65_535 && template.matches("https?://[^/@?#]+");
    } catch (URISyntaxException e) {
      valid = false;
    }
    require(
        valid || template.isEmpty(),
        "%s '%s' must have the form https://HOST:PORT or http://HOST:PORT%s"
            .formatted(flag, template, PeerHosts.underscoreAdvice(template)));
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
