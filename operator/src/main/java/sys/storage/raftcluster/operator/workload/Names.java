package sys.storage.raftcluster.operator.workload;

import java.util.OptionalInt;
import java.util.regex.Pattern;
import sys.storage.raftcluster.api.Protection;

/** Builds the names of one cluster's objects, and parses ordinals from pod and claim names. */
public record Names(String cluster) {

  /** The name of the member's container, which is the only container that the operator adds. */
  public static final String CONTAINER = "raft-node";

  private static final Pattern ORDINAL = Pattern.compile("0|[1-9][0-9]{0,8}");

  public String pod(int ordinal) {
    return cluster + "-" + ordinal;
  }

  public String claim(int ordinal) {
    return "data-" + pod(ordinal);
  }

  public String peerService() {
    return cluster + "-peers";
  }

  public String clientService() {
    return cluster + "-client";
  }

  /** The StatefulSet of the read replicas, and the Service that routes to them. */
  public String readReplicas() {
    return cluster + "-read";
  }

  /** The Secret of the admin API. */
  public String adminSecret() {
    return cluster + "-raft-admin";
  }

  /** The Secret with root's login, for a cluster that has no other. */
  public String rootSecret() {
    return Protection.rootSecret(cluster);
  }

  /** The Secret that members mount to use TLS. */
  public String tlsSecret() {
    return cluster + "-raft-tls";
  }

  /** The Secret with the key that signs the members' certificate. */
  public String authoritySecret() {
    return cluster + "-raft-authority";
  }

  /** The Secret with the key that signs the certificates of RaftUsers. */
  public String userAuthoritySecret() {
    return cluster + "-raft-user-authority";
  }

  public String caConfigMap() {
    return cluster + "-raft-ca";
  }

  public String of(ManagedObject managedObject) {
    return switch (managedObject) {
      case ADMIN_SECRET -> adminSecret();
      case ROOT_SECRET -> rootSecret();
      case PEER_SERVICE -> peerService();
      case CLIENT_SERVICE -> clientService();
      case DISRUPTION_BUDGET, STATEFUL_SET -> cluster;
      case READ_SERVICE, READ_REPLICAS -> readReplicas();
    };
  }

  /** The ordinal of a pod or member; empty when the name is not one of this cluster's. */
  public OptionalInt ordinal(String pod) {
    return ordinal(cluster, pod);
  }

  /** The ordinal of a read replica; empty when the pod is not a read replica of this cluster. */
  public OptionalInt readOrdinal(String pod) {
    return ordinal(readReplicas(), pod);
  }

  private static OptionalInt ordinal(String set, String pod) {
    String prefix = set + "-";
    String number = pod.startsWith(prefix) ? pod.substring(prefix.length()) : "";
    return ORDINAL.matcher(number).matches()
        ? OptionalInt.of(Integer.parseInt(number))
        : OptionalInt.empty();
  }

  /** The ordinal of a claim; empty when the name is not one of this cluster's. */
  public OptionalInt ordinalOfClaim(String claim) {
    return claim.startsWith("data-")
        ? ordinal(claim.substring("data-".length()))
        : OptionalInt.empty();
  }
}
