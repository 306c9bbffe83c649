package sys.storage.harness.testbed.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultJournalTest {

  @Test
  void theFirstFaultOnARealClusterCreatesTheHomeDirectory(@TempDir Path project) {
    Path file = project.resolve(".lab-current/faults.jsonl");

    new FaultJournal(file).begun("partition demo-0");

    assertThat(file).content().contains("partition demo-0");
  }
}
