package sys.storage.harness.lab.repository.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The classes that the documents name exist, in the folders that the documents give. */
final class ClassNamesTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));
  private static final Pattern WITH_FOLDERS = Pattern.compile("`((?:[a-z-]+/)+[A-Z][a-z]\\w+)`");
  private static final Pattern NAME = Pattern.compile("`((?:[A-Z][a-z0-9]+){2,})[`.(]");
  private static final Pattern WORD = Pattern.compile("\\b([A-Z]\\w+)");

  /** Names that belong to etcd's client and tests, to S3 and to systemd. */
  private static final Set<String> FOREIGN =
      Set.of(
          "TestCompact",
          "TestMemberAdd",
          "TestMemberRemove",
          "TestAuthMemberAdd",
          "TestAlarm",
          "TestAuthAlarm",
          "TestAuthJWTOnly",
          "TestAuthority",
          "TimeToLive",
          "AccessDenied",
          "PortAlreadyAllocated",
          "ExpiredObjectDeleteMarker",
          "MemoryHigh",
          "MemoryMax");

  @Test
  void aClassIsInTheFoldersThatPrecedeItsName() throws IOException {
    List<String> files = sources().stream().map(it -> "/" + ROOT.relativize(it)).toList();

    assertThat(found(WITH_FOLDERS, LinksTest.documents()))
        .hasSizeGreaterThan(20)
        .allMatch(name ->
            files.stream()
                .anyMatch(
                    Pattern.compile("/" + name.replace("/", "/(.*/)?") + "\\.java$")
                        .asPredicate()));
  }

  /** Such a name can also be a condition, an RPC or an alert, so any use in the sources counts. */
  @Test
  void aNameInCamelCaseOccursInTheSources() throws IOException {
    Set<String> words = found(WORD, sources());

    assertThat(found(NAME, LinksTest.documents()))
        .hasSizeGreaterThan(100)
        .allMatch(name -> FOREIGN.contains(name) || words.contains(name));
  }

  private static Set<String> found(Pattern pattern, List<Path> files) throws IOException {
    var names = new HashSet<String>();
    for (Path file : files) {
      pattern.matcher(Files.readString(file)).results().forEach(it -> names.add(it.group(1)));
    }
    return names;
  }

  private static List<Path> sources() throws IOException {
    return SourceTree.files(".*\\.(java|proto|tla|yaml)");
  }
}
