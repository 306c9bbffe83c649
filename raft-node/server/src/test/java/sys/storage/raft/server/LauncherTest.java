package sys.storage.raft.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.server.process.limits.JvmVariables;

/**
 * What {@code bin/raft-node} passes to a Java runtime that has no compiler and prints its
 * arguments. The image must read the variables in the same way.
 */
class LauncherTest {

  private static final Map<String, String> OPTIONS =
      Map.of("RAFT_HEAP", "-Xmx", "RAFT_DIRECT_MEMORY", "-XX:MaxDirectMemorySize=");

  private final Path runtime;

  LauncherTest(@TempDir Path runtime) throws IOException {
    this.runtime = runtime;
    Files.writeString(runtime.resolve("release"), "JAVA_VERSION=\"25\"\n");
    Path java = Files.createDirectory(runtime.resolve("bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho \"$@\"\n");
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2g",
        "2G",
        "2Gi",
        "2GB",
        "2GiB",
        "2 gb",
        "2.0G",
        "2048m",
        "2048Mi",
        "2097152k",
        "2147483648"
      })
  void theUsualSpellingsOfASizeMeanTheSame(String size) throws Exception {
    for (var option : OPTIONS.entrySet()) {
      assertThat(launch(option.getKey(), size, 0)).contains(option.getValue() + "2097152k ");
      assertThat(JvmVariables.missingOptions(Map.of(option.getKey(), size), List.of()))
          .contains(option.getValue() + "2097152k");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2048",
        "2",
        "0",
        "-1g",
        "8m",
        "g",
        "2x",
        "2g\r",
        "2g -Xint",
        "75%",
        "1,5g",
        "99999999999999999999g"
      })
  void anyOtherSizeIsAnInvalidSetting(String size) throws Exception {
    for (String variable : OPTIONS.keySet()) {
      assertThat(launch(variable, size, 2)).contains(variable + " '" + size + "'", "2Gi");
      assertThatThrownBy(() -> JvmVariables.missingOptions(Map.of(variable, size), List.of()))
          .hasMessageContaining(variable + " '" + size + "'");
    }
  }

  @Test
  void aPodOfTheOperatorStartsItsJvmOnlyOnce() {
    assertThat(
            JvmVariables.missingOptions(
                Map.of("RAFT_HEAP", "256m"), List.of("-Xmx256m", "-Xmx256m")))
        .isEmpty();
  }

  private String launch(String variable, String value, int exitCode) throws Exception {
    var builder =
        new ProcessBuilder(System.getProperty("project.root") + "/bin/raft-node")
            .redirectErrorStream(true);
    builder
        .environment()
        .putAll(
            Map.of(
                "RAFT_JAVA_HOME", runtime.toString(), "RAFT_CLASSPATH", "none", variable, value));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }
}
