package sys.storage.raftcluster.operator.users;

import sys.storage.raftcluster.api.RaftUser;

/**
 * Who a user of the store is. A guest is a user from another namespace than its cluster's.
 *
 * <p>A guest's name in the store is {@code NAMESPACE_NAME}. No name in Kubernetes has an
 * underscore, so two resources never share a user or a certificate.
 */
record UserName(String namespace, String name, boolean isGuest) {

  private static final char SEPARATOR = '_';

  static UserName of(RaftUser user) {
    String namespace = user.getMetadata().getNamespace();
    return new UserName(
        namespace,
        user.getMetadata().getName(),
        !ClusterName.of(user).namespace().equals(namespace));
  }

  /** Reads the name of a user that the operator has declared. */
  static UserName parse(String inStore, String clusterNamespace) {
    int at = inStore.indexOf(SEPARATOR);
    return at < 0
        ? new UserName(clusterNamespace, inStore, false)
        : new UserName(inStore.substring(0, at), inStore.substring(at + 1), true);
  }

  String inStore() {
    return isGuest() ? namespace + SEPARATOR + name : name;
  }
}
