package sys.storage.raftcluster.operator.tls;

/** The result of validating the certificate that a user provides for the members. */
sealed interface UserCertificateVerdict {

  record Good(MemberKeyMaterial files) implements UserCertificateVerdict {}

  /** The user provides no files: either the operator signs, or TLS is not requested. */
  record None() implements UserCertificateVerdict {}

  record Refused(CertificateRefusal why) implements UserCertificateVerdict {}
}
