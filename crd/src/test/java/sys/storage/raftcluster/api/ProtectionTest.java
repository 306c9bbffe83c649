package sys.storage.raftcluster.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtectionTest {

  private static Protection of(String spec, String status) {
    return Protection.of(
        new KubernetesSerialization()
            .unmarshal(
                "metadata: {name: demo}\nspec: {%s}\nstatus: {%s}".formatted(spec, status),
                RaftCluster.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                      | ''                           | closed | true  | demo-raft-root
          ''                                      | clusterId: a, access: closed | closed | true  | demo-raft-root
          access: open                            | ''                           | open   | false | ''
          access: open                            | clusterId: a, access: closed | open   | false | ''
          access: open, tls: {selfSigned: true}   | ''                           | open   | true  | ''
          tls: {secretName: own}                  | ''                           | closed | true  | demo-raft-root
          tls: {selfSigned: true, clientCertificates: true} | ''                 | closed | true  | ''
          auth: {rootPasswordSecret: {name: own}} | ''                           | closed | true  | own
          ''                                      | clusterId: a                 | open   | false | ''
          ''                                      | clusterId: a, access: open   | open   | false | ''
          tls: {selfSigned: true}                 | clusterId: a                 | open   | true  | ''
          auth: {rootPasswordSecret: {name: own}} | clusterId: a                 | open   | false | own
          tls: {selfSigned: true}, auth: {rootPasswordSecret: {name: own}} | clusterId: a | closed | true | own
          access: closed                          | clusterId: a, access: open   | closed | true  | demo-raft-root
          """)
  void aNewClusterIsClosedAndARunningOneKeepsItsMode(
      String spec, String status, String access, boolean tls, String rootSecret) {
    Protection protection = of(spec, status);

    assertThat(protection.access()).isEqualTo(access);
    assertThat(protection.tls().asked()).isEqualTo(tls);
    assertThat(protection.auth().rootPasswordSecret().name()).isEqualTo(rootSecret);
    assertThat(protection.generatesRoot()).isEqualTo(rootSecret.equals("demo-raft-root"));
  }

  @Test
  void anOwnCertificateIsKept() {
    assertThat(of("tls: {secretName: own}", "").tls()).isEqualTo(new TlsSpec("own", false, false));
  }
}
