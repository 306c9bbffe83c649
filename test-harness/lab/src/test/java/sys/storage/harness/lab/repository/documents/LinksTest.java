package sys.storage.harness.lab.repository.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each link from one document to another leads to a file and a heading that are there. */
final class LinksTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`\n]*`");
  private static final Pattern FENCED = Pattern.compile("(?s)```.*?```");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final Pattern MENTION = Pattern.compile("docs/[a-z/-]+\\.md(#[a-z-]+)?");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

  @Test
  void everyLinkLeadsToAFileAndAHeading() throws IOException {
    List<Path> documents = documents();
    assertThat(documents).hasSizeGreaterThan(15);
    var broken = new ArrayList<String>();
    for (Path document : documents) {
      CODE.matcher(Files.readString(document))
          .replaceAll("")
          .lines()
          .flatMap(line -> LINK.matcher(line).results())
          .map(found -> found.group(1))
          .filter(target -> !target.contains("://"))
          .filter(target -> !isThere(document, target))
          .forEach(target -> broken.add(ROOT.relativize(document) + ": " + target));
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void everyPageThatTheCodeNamesExists() throws IOException {
    var named = new TreeSet<String>();
    for (Path file : SourceTree.files(".*\\.(java|yaml|tla|py)|(bin|scripts)/.*|Makefile")) {
      MENTION.matcher(Files.readString(file)).results().forEach(it -> named.add(it.group()));
    }
    assertThat(named).isNotEmpty().allMatch(target -> isThere(ROOT.resolve("README.md"), target));
  }

  static List<Path> documents() throws IOException {
    return SourceTree.files(".*\\.md");
  }

  private static boolean isThere(Path document, String target) {
    String[] parts = target.split("#", 2);
    Path file =
        parts[0].isEmpty()
            ? document
            : document.resolveSibling(parts[0]).toAbsolutePath().normalize();
    if (!Files.exists(file)) {
      return false;
    }
    return parts.length == 1
        || !file.toString().endsWith(".md")
        || anchors(file).contains(parts[1]);
  }

  private static List<String> anchors(Path document) {
    try {
      String text = FENCED.matcher(Files.readString(document)).replaceAll("");
      return HEADING.matcher(text).results().map(found -> anchor(found.group(1))).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the anchor that GitHub gives a heading. */
  private static String anchor(String heading) {
    return LINK.matcher(heading)
        .replaceAll("")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\p{N}_\\- ]", "")
        .replace(' ', '-');
  }
}
