package sys.storage.harness.kubernetes.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedStartTest {
  @TempDir Path directory = Path.of("");

  @Test
  void aProgramWhoseRecordCannotBeWrittenNeverRuns() throws InterruptedException {
    Path trace = directory.resolve("trace");
    var program = new ProcessBuilder("/bin/sh", "-c", "echo ran >" + trace);
    var begun = new ArrayList<Process>();
    assertThatThrownBy(() ->
            RecordedStart.start(
                program,
                started -> {
                  begun.add(started);
                  throw new IOException("No space left on device");
                }))
        .hasMessageContaining("No space left");
    begun.getFirst().waitFor();
    assertThat(trace).doesNotExist();
  }
}
