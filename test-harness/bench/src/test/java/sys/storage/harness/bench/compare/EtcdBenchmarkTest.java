package sys.storage.harness.bench.compare;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

class EtcdBenchmarkTest {

  /** A store that refuses requests needs little CPU time, and must not win for that reason. */
  @ParameterizedTest
  @ValueSource(strings = {"echo Error distribution: no leader", "echo no leader; exit 1"})
  void aRunWithFailedRequestsGivesNoFigure(String script, @TempDir Path directory)
      throws IOException {
    Path program = Files.writeString(directory.resolve("benchmark"), "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    var benchmark = new EtcdBenchmark(program, directory.resolve("log"));
    var members =
        new EtcdMembers(
            "none", List.of(), new HttpPut("PUT", URI.create("http://127.0.0.1:1"), ""), List.of());

    assertThatThrownBy(() -> benchmark.measure(Workload.PUT, members))
        .isInstanceOf(LaboratoryException.class)
        .hasMessageContaining("no leader");
  }
}
