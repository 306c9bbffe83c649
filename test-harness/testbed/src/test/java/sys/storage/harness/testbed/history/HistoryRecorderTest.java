package sys.storage.harness.testbed.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;

class HistoryRecorderTest {

  @Test
  void eachOperationHasTwoLines(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("history.jsonl");
    try (var recorder = new HistoryRecorder(file)) {
      recorder.invoke(1, new Input.Put("k", "v"));
      recorder.invoke(2, new Input.Get("k"));
      recorder.ok(2, new Output.Value(Optional.empty()), 0);
      recorder.ok(1, new Output.Done(), 7);
      recorder.invoke(1, new Input.Put("k", "w"));
      recorder.info(1, "timeout");
    }
    List<String> lines = Files.readAllLines(file);
    assertThat(lines.stream().map(line -> line.replaceFirst("\\d+", "0").replace('"', '\'')))
        .containsExactly(
            "{'time':0,'client':1,'op':1,'type':'invoke','f':'put','key':'k','value':'v'}",
            "{'time':0,'client':2,'op':2,'type':'invoke','f':'get','key':'k'}",
            "{'time':0,'client':2,'op':2,'type':'ok','f':'get','key':'k'}",
            "{'time':0,'client':1,'op':1,'type':'ok','f':'put','key':'k','value':'v','revision':7}",
            "{'time':0,'client':1,'op':3,'type':'invoke','f':'put','key':'k','value':'w'}",
            "{'time':0,'client':1,'op':3,'type':'info','f':'put','key':'k','value':'w','error':'timeout'}");
    assertThat(lines.stream().map(HistoryRecorderTest::time)).isSorted();
  }

  @Test
  void theIntervalContainsTheCall(@TempDir Path directory) throws IOException {
    try (var recorder = new HistoryRecorder(directory.resolve("history.jsonl"))) {
      long before = recorder.nowNanos();
      recorder.invoke(1, new Input.Put("k", "v"));
      recorder.ok(1, new Output.Done(), 1);
      assertThat(recorder.operations())
          .singleElement()
          .satisfies(operation -> {
            assertThat(operation.recorded().callTime())
                .isBetween(before, operation.recorded().returnTime());
            assertThat(operation.acknowledgedPut()).isTrue();
          });
    }
  }

  private static long time(String line) {
    return Long.parseLong(line.replaceAll("\\D+(\\d+).*", "$1"));
  }
}
