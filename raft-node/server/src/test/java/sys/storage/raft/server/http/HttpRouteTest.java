package sys.storage.raft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sys.storage.raft.server.http.HttpRoute.Trait;

class HttpRouteTest {

  private static final Path SOURCES = Path.of("src/main/java/sys/storage/raft/server");

  /** Its path is the first argument, and ends at a comma. */
  private static final Pattern ROUTE =
      Pattern.compile("routes\\s*\\.(?:get|put|post|delete|patch|ws|wsBeforeUpgrade)\\(([^,]+),");

  /** A route that does not stand there waits, asks for users and is logged as any other. */
  @Test
  void everyRouteOfThePortsStandsInTheTable() {
    List<String> paths =
        Stream.of("http/api", "peers/transport").flatMap(HttpRouteTest::routes).toList();

    assertThat(paths).hasSizeGreaterThan(15).allMatch(HttpRouteTest::isOfTheTable);
  }

  private static Stream<String> routes(String folder) {
    try (Stream<Path> files = Files.list(SOURCES.resolve(folder))) {
      return files.flatMap(HttpRouteTest::routes).toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<String> routes(Path file) {
    try {
      String source = Files.readString(file);
      return ROUTE
          .matcher(source)
          .results()
          .map((MatchResult route) -> route.group(1).strip())
          .map(path -> isName(path) ? valueOf(path, source) : path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isName(String path) {
    return path.matches("\\w+");
  }

  private static String valueOf(String name, String source) {
    return Pattern.compile("String " + name + " = ([^;]+);")
        .matcher(source)
        .results()
        .map(value -> value.group(1))
        .findFirst()
        .orElse(name);
  }

  private static boolean isOfTheTable(String path) {
    return path.startsWith("HttpRoute.") || path.equals("path.path()");
  }

  @Test
  void aPathThatIsNoneOfThePortsHasNoTraits() {
    assertThat(HttpRoute.has("/health/live", Trait.HEALTH_CHECK)).isTrue();
    assertThat(HttpRoute.has("/kv/health", Trait.HEALTH_CHECK)).isFalse();
    assertThat(HttpRoute.has("null", Trait.WEB_SOCKET)).isFalse();
  }
}
