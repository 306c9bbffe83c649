package sys.storage.harness.testbed.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class NodeImagesTest {

  @Test
  void anImageWithoutNamesIsSkipped() {
    String yaml =
        """
        apiVersion: v1
        kind: Node
        status:
          images:
            - names: null
            - names: ["docker.io/local/raft-node:latest"]
        """;
    Node node = new KubernetesSerialization().unmarshal(yaml, Node.class);

    assertThat(NodeImages.has(node, "local/raft-node:latest")).isTrue();
    assertThat(NodeImages.has(node, "local/raft-node:other")).isFalse();
  }
}
