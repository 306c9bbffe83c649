package sys.storage.raftcluster.api;

import java.util.Objects;

/**
 * The TLS and the login that a cluster is to have, once {@code spec.access} has filled in what the
 * spec leaves unset. Use this instead of {@code spec.tls} and {@code spec.auth}.
 *
 * <p>A default in the CRD would also apply to stored resources, and lock out their clients.
 *
 * @param access {@link #CLOSED} or {@link #OPEN}
 * @param generatesRoot whether {@code auth} names the Secret that the operator generates
 */
public record Protection(String access, TlsSpec tls, AuthSpec auth, boolean generatesRoot) {

  public static final String CLOSED = "closed";
  public static final String OPEN = "open";

  /** The entry of the generated Secret that holds root's password. */
  public static final String PASSWORD = "password";

  public static Protection of(RaftCluster cluster) {
    RaftClusterSpec spec = cluster.getSpec();
    String access =
        access(spec, Objects.requireNonNullElse(cluster.getStatus(), RaftClusterStatus.EMPTY));
    if (access.equals(OPEN)) {
      return new Protection(OPEN, spec.tls(), spec.auth(), false);
    }
    TlsSpec tls = spec.tls().asked() ? spec.tls() : new TlsSpec("", true, false);
    if (checksClients(spec)) {
      return new Protection(CLOSED, tls, spec.auth(), false);
    }
    var secret = new PasswordSecret(rootSecret(cluster.getMetadata().getName()), PASSWORD);
    return new Protection(CLOSED, tls, new AuthSpec(secret), true);
  }

  /** Returns the name of the Secret that the operator generates for root. */
  public static String rootSecret(String cluster) {
    return cluster + "-raft-root";
  }

  /**
   * The operator records the mode in the same write as the cluster's ID. An ID without a mode thus
   * belongs to a cluster that ran before there were modes, and nothing may be added to its spec.
   */
  private static String access(RaftClusterSpec spec, RaftClusterStatus status) {
    if (!spec.access().isEmpty()) {
      return spec.access();
    }
    if (!status.access().isEmpty()) {
      return status.access();
    }
    boolean running = !status.clusterId().isEmpty();
    return running && !(spec.tls().asked() && checksClients(spec)) ? OPEN : CLOSED;
  }

  private static boolean checksClients(RaftClusterSpec spec) {
    return spec.auth().asked() || spec.tls().clientCertificates();
  }
}
