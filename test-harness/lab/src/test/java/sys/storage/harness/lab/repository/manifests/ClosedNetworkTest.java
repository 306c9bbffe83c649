package sys.storage.harness.lab.repository.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Evaluates the policies for a network that denies everything else. */
class ClosedNetworkTest {

  private static final String NAME = "app.kubernetes.io/name";
  private static final Map<String, String> OF_MEMBER =
      Map.of(NAME, "raft-node", "storage.sys/cluster", "demo");

  enum Party {
    MEMBER("shop", OF_MEMBER),
    OTHER_MEMBER("bank", OF_MEMBER),
    BACKUP("shop", Map.of(NAME, "raft-node")),
    OPERATOR("system", Map.of(NAME, "raftcluster-operator")),
    /** It is subject to no policy of ours. */
    OUTSIDE("", Map.of());

    private final String namespace;

    @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
    private final Map<String, String> labels;

    Party(String namespace, Map<String, String> labels) {
      this.namespace = namespace;
      this.labels = labels;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "MEMBER, MEMBER, 9000, true",
    "MEMBER, MEMBER, 9090, true",
    "MEMBER, MEMBER, 8080, true",
    "MEMBER, MEMBER, 2379, true",
    "MEMBER, OTHER_MEMBER, 8080, true",
    "MEMBER, OUTSIDE, 53, true",
    "BACKUP, MEMBER, 9090, true",
    "BACKUP, MEMBER, 2379, true",
    "BACKUP, OUTSIDE, 53, true",
    "BACKUP, OUTSIDE, 443, true",
    "OPERATOR, MEMBER, 9090, true",
    "OPERATOR, OUTSIDE, 6443, true",
    "OUTSIDE, MEMBER, 2379, true",
    "OUTSIDE, OPERATOR, 8081, true",
    "MEMBER, OUTSIDE, 443, false",
    "MEMBER, OTHER_MEMBER, 9000, false",
    "BACKUP, OTHER_MEMBER, 9090, false",
    "OUTSIDE, MEMBER, 9090, false",
    "OPERATOR, MEMBER, 9000, false"
  })
  void bothEndsMustAdmitAConnection(Party from, Party to, int port, boolean admitted)
      throws IOException {
    boolean leaves =
        from == Party.OUTSIDE
            || policiesOf(from)
                .flatMap(it -> it.getEgress().stream())
                .anyMatch(it -> admits(it.getTo(), it.getPorts(), from, to, port));
    boolean arrives =
        to == Party.OUTSIDE
            || policiesOf(to)
                .flatMap(it -> it.getIngress().stream())
                .anyMatch(it -> admits(it.getFrom(), it.getPorts(), to, from, port));

    assertThat(leaves && arrives).isEqualTo(admitted);
  }

  private static Stream<NetworkPolicySpec> policiesOf(Party pod) throws IOException {
    Path file = Path.of(System.getProperty("project.root"), "manifests/closed-network.yaml");
    return Stream.of(Files.readString(file).split("\n---\n"))
        .map(text -> new KubernetesSerialization().unmarshal(text, NetworkPolicy.class).getSpec())
        .filter(policy -> selects(policy.getPodSelector(), pod));
  }

  private static boolean admits(
      List<NetworkPolicyPeer> peers,
      List<NetworkPolicyPort> ports,
      Party self,
      Party other,
      int port) {
    return ports.stream().anyMatch(it -> it.getPort().getIntVal() == port)
        && (peers.isEmpty()
            || peers.stream()
                .filter(it ->
                    it.getNamespaceSelector() != null || self.namespace.equals(other.namespace))
                .anyMatch(it -> selects(it.getPodSelector(), other)));
  }

  private static boolean selects(LabelSelector selector, Party pod) {
    return pod.labels.entrySet().containsAll(selector.getMatchLabels().entrySet())
        && selector.getMatchExpressions().stream()
            .allMatch(
                it -> pod.labels.containsKey(it.getKey()) == it.getOperator().equals("Exists"));
  }
}
