package sys.storage.harness.lab.repository.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Each {@code make TARGET} that a document names does something, or says that it is not built. */
final class CommandsTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  /** At the beginning of a line of an example or of a quote, behind variables that are set. */
  private static final Pattern MAKE =
      Pattern.compile("(?m)(?:^|`)(?:[A-Z_]+=\\S+ )*make ([a-z][a-z0-9-]*)");

  private static final Pattern SUITE = Pattern.compile("suite NAME=([a-z][a-z0-9-]+)");

  private static final Pattern SCRIPT = Pattern.compile("\\bscripts/[a-z][\\w/.-]*[a-z]");

  @Test
  void everyTargetInTheDocumentsHasARecipe() throws IOException, InterruptedException {
    Set<String> targets = targets();
    assertThat(targets).contains("demo", "bug1", "bug2", "bug3", "test").hasSizeGreaterThan(15);
    for (String target : targets) {
      assertThat(recipe(target)).as("make -n " + target).isNotBlank().doesNotContain("Nothing to");
    }
  }

  @Test
  void everySuiteInTheDocumentsExists() throws IOException {
    String table = Files.readString(ROOT.resolve("test-harness/suites.txt"));

    assertThat(
            LinksTest.documents().stream()
                .flatMap(document -> SUITE.matcher(text(document)).results())
                .map(result -> result.group(1)))
        .hasSizeGreaterThan(10)
        .allMatch(name -> table.contains("\nsuite " + name + ":"));
  }

  @Test
  void everyScriptThatIsNamedExists() throws IOException {
    assertThat(
            SourceTree.files(".*\\.(md|txt)|(bin|scripts)/.*|Makefile|Dockerfile").stream()
                .flatMap(file -> SCRIPT.matcher(text(file)).results())
                .map(result -> ROOT.resolve(result.group()))
                .distinct())
        .hasSizeGreaterThan(20)
        .allMatch(Files::exists);
  }

  private static Set<String> targets() throws IOException {
    return LinksTest.documents().stream()
        .flatMap(document -> MAKE.matcher(text(document)).results())
        .map(result -> result.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What make would run; it runs nothing. */
  private static String recipe(String target) throws IOException, InterruptedException {
    Process make =
        new ProcessBuilder("make", "--no-print-directory", "-n", target)
            .directory(ROOT.toFile())
            .redirectErrorStream(true)
            .start();
    var output = new String(make.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(make.waitFor()).as("make -n " + target + ": " + output).isZero();
    return output;
  }
}
