package sys.storage.raftcluster.operator.tls;

/** The result of validating the certificate that a user provides for the members. */
sealed interface UserCertificate {

  record Good(MemberFiles files) implements UserCertificate {}

  /** The user provides no files: either the operator signs, or TLS is not requested. */
  record None() implements UserCertificate {}

  record Refused(Refusal why) implements UserCertificate {}
}
