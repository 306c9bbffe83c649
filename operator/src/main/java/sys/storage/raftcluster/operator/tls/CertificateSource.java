package sys.storage.raftcluster.operator.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import sys.storage.raft.client.tls.CertificateNames;

/** Where the members' certificate comes from. */
sealed interface CertificateSource {

  /** Returns the authorities that the members should trust. */
  List<X509Certificate> authorities();

  /** Returns the authorities that may certify only clients. */
  List<X509Certificate> clientAuthorities();

  /** Whether the members' current certificate can be kept. */
  boolean isContentWith(MemberKeyMaterial held);

  /** Returns the files that replace the members' current ones. */
  MemberKeyMaterial next();

  /** Files that the user has provided and that have passed validation. */
  record Given(MemberKeyMaterial files) implements CertificateSource {

    @Override
    public List<X509Certificate> authorities() {
      return files.authorities();
    }

    @Override
    public List<X509Certificate> clientAuthorities() {
      return files.clientAuthorities();
    }

    @Override
    public boolean isContentWith(MemberKeyMaterial held) {
      return held.chain().equals(files.chain());
    }

    @Override
    public MemberKeyMaterial next() {
      return files;
    }
  }

  /** The operator signs the certificate with its own authority. */
  record Own(CertificateAuthority authority, MemberHostNames hosts, Instant now)
      implements CertificateSource {

    @Override
    public List<X509Certificate> authorities() {
      return List.of(authority.certificate());
    }

    @Override
    public List<X509Certificate> clientAuthorities() {
      return List.of();
    }

    @Override
    public boolean isContentWith(MemberKeyMaterial held) {
      return CertificateAuthority.isFresh(held.certificate(), now)
          && CertificateAuthority.hasSigned(authority.certificate(), held.certificate())
          && hosts.signed().stream()
              .allMatch(name -> CertificateNames.cover(held.certificate(), name));
    }

    @Override
    public MemberKeyMaterial next() {
      return authority.sign(hosts.names().cluster(), hosts.signed(), now);
    }
  }
}
