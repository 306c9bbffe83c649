package sys.storage.raft.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each name in a member's {@code jvm.options} exists. The JVM silently ignores a compile command
 * whose method was renamed, and the member only becomes slower.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JvmOptionsTest {

  private static final Path OPTIONS =
      Path.of(System.getProperty("project.root"), "raft-node/server/src/main/image/jvm.options");

  /** The build writes this file. The test's own class path has libraries that a member lacks. */
  private static final Path CLASS_PATH = Path.of(System.getProperty("member.classpath.file"));

  private static final Path MAIN_CLASSES = Path.of(System.getProperty("member.classes"));
  private static final String COMPILE_COMMAND = "-XX:CompileCommand=";
  private static final Pattern METHOD_PATTERN =
      Pattern.compile("(?<class>[^:]+)::(?<method>[^(]+)(?<signature>.*)");

  private final List<FileSystem> jars = new ArrayList<>();
  private final Map<String, Path> classFiles = new HashMap<>();

  @BeforeAll
  void listClasses() throws IOException {
    try (Stream<Path> modules =
        Files.list(FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules"))) {
      for (Path module : modules.toList()) {
        addClassesBelow(module);
      }
    }
    addClassesBelow(MAIN_CLASSES);
    for (String entry : Files.readString(CLASS_PATH).strip().split(File.pathSeparator, -1)) {
      Path root = Path.of(entry);
      if (Files.isRegularFile(root)) {
        jars.add(FileSystems.newFileSystem(root));
        root = jars.getLast().getPath("/");
      }
      addClassesBelow(root);
    }
  }

  private void addClassesBelow(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(it -> it.toString().endsWith(".class")).toList()) {
        String path = root.relativize(file).toString();
        classFiles.putIfAbsent(path.substring(0, path.lastIndexOf('.')).replace('/', '.'), file);
      }
    }
  }

  @AfterAll
  void closeJars() throws IOException {
    for (FileSystem jar : jars) {
      jar.close();
    }
  }

  static List<String> methodPatterns() throws IOException {
    return Files.readAllLines(OPTIONS).stream()
        .map(String::strip)
        .filter(line -> line.startsWith(COMPILE_COMMAND) && !line.equals(COMPILE_COMMAND + "quiet"))
        .map(line -> line.split(",", -1)[1])
        .toList();
  }

  @ParameterizedTest
  @MethodSource("methodPatterns")
  void eachCompileCommandMatchesAMethod(String pattern) throws IOException {
    assertThat(matchesAMethod(pattern))
        .withFailMessage("%s matches no method: correct or delete it in %s", pattern, OPTIONS)
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "java.lang.String::charAt(I)C, true",
    "*.lang.Strin*::*harA*, true",
    "java.lang.Strin::charAt, false",
    "java.lang.String::charA, false",
    "java.lang.String::charAt(J)C, false",
    // The JVM compares the class that has the method's code.
    "java.lang.String::notify, false",
    "java.lang.CharSequence::charAt, false",
    // A member has neither the tests nor their libraries.
    "sys.storage.raft.server.JvmOptionsTest::*, false",
    "io.etcd.jetcd.*::*, false",
  })
  void aPatternMatchesOnlyWhatAMemberCompiles(String pattern, boolean matches) throws IOException {
    assertThat(matchesAMethod(pattern)).isEqualTo(matches);
  }

  @Test
  void theJvmKnowsEachOption() throws Exception {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Process jvm =
        new ProcessBuilder(java.toString(), "@" + OPTIONS, "-version")
            .redirectErrorStream(true)
            .start();
    String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);

    assertThat(jvm.waitFor()).as(output).isZero();
    // The JVM still starts with a flag that it has retired.
    assertThat(output).doesNotContain("Ignoring option", "deprecated", "An error occurred");
  }

  private boolean matchesAMethod(String pattern) throws IOException {
    Matcher parts = METHOD_PATTERN.matcher(pattern);
    assertThat(parts.matches()).as("%s has the form package.Class::method", pattern).isTrue();
    String classPattern = parts.group("class");
    for (var file : classFiles.entrySet()) {
      if (matches(classPattern, file.getKey())
          && ClassFile.of().parse(file.getValue()).methods().stream()
              .anyMatch(method -> matches(parts, method))) {
        return true;
      }
    }
    return false;
  }

  private static boolean matches(Matcher parts, MethodModel method) {
    return method.code().isPresent()
        && matches(parts.group("method"), method.methodName().stringValue())
        && method.methodType().stringValue().startsWith(parts.group("signature"));
  }

  /** The JVM allows a wildcard only at the start and at the end of a name. */
  private static boolean matches(String pattern, String name) {
    boolean anyStart = pattern.startsWith("*");
    String rest = anyStart ? pattern.substring(1) : pattern;
    if (!rest.endsWith("*")) {
      return anyStart ? name.endsWith(rest) : name.equals(rest);
    }
    String text = rest.substring(0, rest.length() - 1);
    return anyStart ? name.contains(text) : name.startsWith(text);
  }
}
