package sys.storage.raftcluster.operator.process.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeClientsTest {

  @ParameterizedTest
  @CsvSource({"EC,256,true", "RSA,1024,false"})
  void theKindOfAKeyIsReadFromTheKeyItself(String algorithm, int bits, boolean elliptic)
      throws NoSuchAlgorithmException {
    var generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(bits); // An RSA key of the default size can take many seconds to find.
    byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
    String pem =
        "-----BEGIN PRIVATE KEY-----\n"
            + Base64.getMimeEncoder().encodeToString(key)
            + "\n-----END PRIVATE KEY-----\n";
    assertThat(KubeClients.isEllipticCurve(pem)).isEqualTo(elliptic);
  }

  @Test
  void theOlderFormNamesTheCurveInItsHeader() {
    assertThat(KubeClients.isEllipticCurve("-----BEGIN EC PRIVATE KEY-----\nMHc=\n-----END"))
        .isTrue();
  }

  @Test
  void anInvalidKeyIsLeftToTheClientToRefuse() {
    assertThat(KubeClients.isEllipticCurve("")).isFalse();
    assertThat(KubeClients.isEllipticCurve("not a key !")).isFalse();
  }

  @Test
  void wildcardsAmongTheExceptionsFromAProxyAreUnderstood() throws IOException {
    try (var server = new RefusingApi(503)) {
      Config config = Config.fromKubeconfig(server.kubeconfig());
      config.setHttpProxy("http://127.0.0.1:9");
      config.setNoProxy(new String[] {"*.corp.example", "what is this?", "127.0.0.1"});
      try (var client = KubeClients.impatient(config)) {
        var pods = client.pods().inNamespace("default");
        assertThatThrownBy(pods::list).hasMessageContaining("Service Unavailable");
        assertThat(config.getNoProxy()).containsExactly(".corp.example", "127.0.0.1");
      }
    }
  }

  /** The renewal of the Lease must fail in time. */
  @Test
  void aRequestIsRepeatedTwiceAtMost() throws IOException {
    try (var server = new RefusingApi(503);
        var client = KubeClients.fromKubeconfig(server.kubeconfig())) {
      var pods = client.pods().inNamespace("default");
      assertThatThrownBy(pods::list).isInstanceOf(KubernetesClientException.class);
      assertThat(server.requests()).isEqualTo(3);
    }
  }

  /** The API server keeps any of them; the usual client fails at the whole StatefulSet. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "'x'",
        "''",
        "' '",
        "7",
        "true",
        "[]",
        "['a', {'b': []}]",
        "null",
        "{'f:spec': {}}"
      })
  void aFieldOfAnyJsonKeepsNobodyFromReadingTheRest(String any) {
    String object =
        """
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "spec": {"template": {"metadata": {
          "managedFields": [{"fieldsV1": %s}], "labels": {"a": "b"}}}, "replicas": 3}}
        """
            .formatted(any.replace('\'', '"'));
    try (var client = KubeClients.of(Config.empty())) {
      StatefulSet read = client.getKubernetesSerialization().unmarshal(object, StatefulSet.class);
      assertThat(read.getSpec().getReplicas()).isEqualTo(3);
      assertThat(read.getSpec().getTemplate().getMetadata().getLabels()).containsEntry("a", "b");
    }
  }
}
