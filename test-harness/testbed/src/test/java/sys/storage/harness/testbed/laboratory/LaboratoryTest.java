package sys.storage.harness.testbed.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;

class LaboratoryTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  @Test
  void anExampleIsReadWhileNoControlPlaneRuns(@TempDir Path directory) {
    try (var laboratory = new Laboratory(new LabHome(directory), ROOT, Ground.EMBEDDED)) {
      var example = laboratory.read(Path.of("examples/raftcluster-safe.yaml"));
      assertThat(example.getMetadata().getName()).isEqualTo("demo");
      assertThat(example.getSpec().replicas()).isEqualTo(3);
    }
  }
}
