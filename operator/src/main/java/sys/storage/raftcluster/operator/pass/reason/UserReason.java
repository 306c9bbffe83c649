package sys.storage.raftcluster.operator.pass.reason;

import java.util.List;

/** The reasons in the conditions of a RaftUser. */
public enum UserReason implements Reason {
  LOGIN_WORKS(
      "LoginWorks", "The store has the user as described, and the Secret has its credentials."),
  NOT_ENFORCED(
      "NotEnforced",
      "The user is ready, but the cluster has authentication off, so any client can use any key. Set `spec.access: closed` in the RaftCluster, or `spec.auth` if it requires client certificates. Quotas hold regardless."),
  NO_CLUSTER("NoCluster", "The namespace has no RaftCluster with the name in `spec.cluster`."),
  NOT_GRANTED(
      "NotGranted",
      "No RaftCluster of that name in `spec.clusterNamespace` has a grant for this namespace, or the operator does not watch that namespace. The user cannot log in. The status does not say whether the cluster exists."),
  LOGINS_OFF(
      "LoginsOff",
      "The cluster has a grant for this namespace, but requires no login, so it could not keep a user to its keys. Its owner must set `spec.access: closed`, or `spec.auth` if it requires client certificates."),
  OUTSIDE_GRANT(
      "OutsideGrant",
      "A prefix in the spec lies outside the grant, and the message says what is granted. The login and the other prefixes are in effect."),
  TOO_MANY_USERS(
      "TooManyUsers",
      "A namespace can have 50 users of a cluster in another namespace. The newer ones cannot log in."),
  CLUSTER_INACTIVE(
      "ClusterInactive",
      "The cluster is hibernated or a standby. The operator sets the user once the cluster accepts writes."),
  WAITING_FOR_CLUSTER(
      "WaitingForCluster",
      "The cluster is starting, has no leader or does not answer, so `Ready` is `Unknown`."),
  WAITING_FOR_MEMBER_FILES(
      "WaitingForMemberFiles",
      "Some members have not loaded the settings for client certificates yet, which takes up to two minutes."),
  CERTIFICATES_OFF(
      "CertificatesOff",
      "`login: certificate` needs `spec.tls.clientCertificates` of the RaftCluster."),
  PASSWORD_UNUSABLE(
      "PasswordUnusable",
      "The Secret in `spec.passwordSecret` is missing, or has no password of 1 to 72 bytes. The user keeps its password."),
  USER_REFUSED(
      "UserRefused",
      "The store refuses the spec, usually because a user with that name was made by hand. An earlier spec stays in effect."),
  QUOTA_REFUSED(
      "QuotaRefused",
      "A quota cannot be set, usually because its prefix has one from another owner. The login, the permissions and the other quotas are in effect."),
  UNREADABLE(
      "Unreadable",
      "A field has a value that the operator cannot read. The message names it. An earlier spec stays in effect, but a user from another namespace cannot log in."),
  SECRET_REFUSED(
      "SecretRefused",
      "The name of the user's Secret is taken, or the API server refuses to read or write a Secret.");

  @SuppressWarnings("ImmutableEnumChecker") // Its list is unmodifiable.
  private final Description description;

  UserReason(String text, String meaning) {
    description = new Description(text, meaning, List.of(ReportedIn.RAFT_USER));
  }

  @Override
  public Description description() {
    return description;
  }
}
