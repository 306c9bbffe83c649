package sys.storage.harness.testbed.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.tls.TlsMode;

/** Needs the cache of {@code make build}. */
@Tag("long")
class StartCacheTest {

  private static final Path PROJECT = Path.of(System.getProperty("project.root", "../.."));

  /** Each such class is read, parsed and verified while a client or a start waits for it. */
  private static final int MOST_OUTSIDE = 200;

  @Test
  void membersWithTlsAndUsersLoadFewClassesFromOutsideTheCache(@TempDir Path directory)
      throws IOException {
    var certificate = LoopbackCertificate.write(directory.resolve("tls"), TlsMode.REQUIRED);
    try (var members =
        new LocalMembers(
            List.of(PROJECT.resolve("bin/raft-node").toString()),
            new LabHome(directory.resolve("members")),
            Optional.of(certificate))) {
      List<LocalMembers.Node> nodes =
          members.start(
              number -> Map.of("JAVA_OPTS", "-Xlog:class+load:" + directory.resolve("" + number)),
              3);
      SecuredTraffic.send(nodes.getLast().api(), nodes.getLast().etcd(), certificate);
      for (int number = 1; number <= nodes.size(); number++) {
        List<String> loaded = Files.readAllLines(directory.resolve("" + number));
        assertThat(loaded).hasSizeGreaterThan(5_000);
        // The JVM generates the remaining classes, such as lambdas, so they have no file.
        assertThat(loaded.stream().filter(it -> it.matches(".* source: (file|jrt):.*")))
            .hasSizeLessThan(MOST_OUTSIDE);
      }
    }
  }
}
