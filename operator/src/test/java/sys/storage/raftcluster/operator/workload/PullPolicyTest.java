package sys.storage.raftcluster.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PullPolicyTest {

  @ParameterizedTest
  @CsvSource({
    "local/raft-node, Never",
    "local/raft-node:0.3.0, Never",
    "docker.io/local/raft-node:latest, Never",
    "local/raft-node:1@sha256:0123, IfNotPresent",
    "localhost:5000/raft-node:latest, IfNotPresent",
    "registry.example.com/local/raft-node:1, IfNotPresent"
  })
  void onlyTheNameOfALocalBuildIsNeverPulled(String image, String policy) {
    assertThat(PullPolicy.of(image)).isEqualTo(policy);
  }
}
