package sys.storage.raft.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.client.tls.CertificateNames;

class CertificateNamesTest {

  private final TestAuthority authority = new TestAuthority("names");

  @ParameterizedTest
  @CsvSource({
    "demo-0.peers, demo-0.peers, true",
    "demo-0.peers, demo-1.peers, false",
    "demo-0.peers, demo-0.peers., true",
    "demo-0.peers, DEMO-0.Peers, true",
    "Demo-0.peers, demo-0.peers, true",
    "*.peers, demo-0.peers, true",
    "*.peers, DEMO-0.PEERS., true",
    "*.peers, a.demo-0.peers, false",
    "*.peers, peers, false",
    "*.peers, .peers, false",
    "demo-0.peers, demo-0.peers.svc, false",
    "10.0.0.1, 10.0.0.1, true",
    "10.0.0.1, 10.0.0.2, false",
    "::1, ::1, true",
    "::1, [::1], true",
    "2001:db8::a, 2001:DB8:0:0:0:0:0:A, true",
    "::1, ::2, false",
    "::1, :::1, false",
    "::1, localhost:1, false",
    "10.0.0.1, ::ffff:10.0.0.1, true",
  })
  void aCertificateIsForAHostOrNot(String name, String host, boolean covered) {
    assertThat(CertificateNames.cover(authority.issue(name).certificate(), host))
        .isEqualTo(covered);
  }

  @ParameterizedTest
  @CsvSource({"a member", "localhost"})
  void withoutAlternativeNamesACertificateIsForNoHost(String host) {
    assertThat(CertificateNames.cover(authority.issue().certificate(), host)).isFalse();
  }
}
