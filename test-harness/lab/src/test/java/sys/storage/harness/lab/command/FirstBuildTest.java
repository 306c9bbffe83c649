package sys.storage.harness.lab.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts of a new clone, on a machine without a JDK 25. A local server is the mirror. */
final class FirstBuildTest {

  private static final Path PROJECT = Path.of(System.getProperty("project.root", "../.."));
  private static final String INSTALL_COMMAND = "install a JDK 25 yourself: ";

  private record Output(int exitCode, String text) {}

  private final Path clone;
  private final Path cache;
  private final HttpServer mirror;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Map<String, String> variables = new HashMap<>();

  FirstBuildTest(@TempDir Path directory) throws IOException {
    clone = directory.resolve("my clone");
    cache = directory.resolve("my home/.cache/raftcluster");
    mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    variables.put("HOME", directory.resolve("my home").toString());
    variables.put("PATH", clone.resolve("programs") + ":/usr/bin:/bin");
  }

  @BeforeEach
  void copyScriptsAndStartMirror() throws Exception {
    Files.createDirectories(clone.resolve("bin"));

    try (Stream<Path> programs = Files.list(PROJECT.resolve("bin"));
        Stream<Path> internal = Files.walk(PROJECT.resolve("scripts"))) {
      Stream<Path> scripts = Stream.concat(programs, internal);
      for (Path file : Stream.concat(scripts, Stream.of(PROJECT.resolve("Makefile"))).toList()) {
        Files.copy(
            file, clone.resolve(PROJECT.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    // The JDK that runs this test must not be found.
    Path finder = clone.resolve("bin/find-jdk");
    Files.writeString(finder, Files.readString(finder).replace("/usr/lib/jvm", "/nonexistent"));
    script("programs/javac", "echo javac 17");
    script("mvnw", "echo Maven has started");
    script("packed/jdk/bin/javac", "echo javac 25");
    Files.writeString(clone.resolve("packed/jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    packJdk();
    mirror.createContext("/jdks/", this::serve);
    mirror.start();
    variables.put("RAFT_JDK_MIRROR", url("", "jdks/"));
  }

  @AfterEach
  void stopMirror() {
    mirror.stop(0);
  }

  private String url(String login, String path) {
    return "http://%s127.0.0.1:%d/%s".formatted(login, mirror.getAddress().getPort(), path);
  }

  private void packJdk() throws Exception {
    assertThat(run("tar", "-C", "packed", "-czf", "jdk.tar.gz", "jdk").exitCode()).isZero();
    byte[] archive = Files.readAllBytes(clone.resolve("jdk.tar.gz"));
    byte[] sum = MessageDigest.getInstance("SHA-256").digest(archive);
    variables.put("RAFT_JDK_SHA256", HexFormat.of().formatHex(sum));
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.add(exchange.getRequestURI().getPath());
      exchange.sendResponseHeaders(200, 0);
      Files.copy(clone.resolve("jdk.tar.gz"), exchange.getResponseBody());
    }
  }

  private void script(String name, String body) throws IOException {
    Path file = clone.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + body + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private Output run(String... command) throws IOException, InterruptedException {
    var builder = new ProcessBuilder(command).directory(clone.toFile()).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(variables);
    Process process = builder.start();
    process.getOutputStream().close();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Output(process.waitFor(), text.strip());
  }

  @Test
  void aBuildDownloadsTheJdkOnce() throws Exception {
    Output first = run("scripts/build/step", "build");
    assertThat(first.exitCode()).as(first.text()).isZero();
    assertThat(first.text()).contains("needs a JDK 25", "downloading Eclipse Temurin");
    assertThat(run("bin/find-jdk")).isEqualTo(new Output(0, cache.resolve("jdk-25").toString()));
    assertThat(run("scripts/build/step", "build")).isEqualTo(new Output(0, ""));
    assertThat(requests).singleElement().asString().matches("/jdks/OpenJDK25U-jdk_.*\\.tar\\.gz");
  }

  @Test
  void anArchiveWithAnotherChecksumIsNotUsed() throws Exception {
    variables.remove("RAFT_JDK_SHA256");
    assertRefused("has the SHA-256");
    assertThat(cache).isEmptyDirectory();
  }

  @Test
  void aJdkThatCannotRunHereIsNotKept() throws Exception {
    script("packed/jdk/bin/javac", "echo the loader is missing; exit 127");
    packJdk();
    assertRefused("the loader is missing");
    assertThat(cache).isEmptyDirectory();
  }

  @Test
  void aFailedDownloadIsReportedWithoutTheMirrorsPassword() throws Exception {
    variables.put("RAFT_JDK_MIRROR", url("user:secret@", "missing"));
    assertThat(assertRefused("cannot download")).contains("404").doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "false", "0", "never"})
  void aForbiddenDownloadSendsNoRequest(String value) throws Exception {
    variables.put("RAFT_JDK_DOWNLOAD", value);
    assertRefused("RAFT_JDK_DOWNLOAD");
    assertThat(requests).isEmpty();
  }

  @Test
  void aSystemWithMuslIsRefusedBeforeTheDownload() throws Exception {
    script("programs/ldd", "echo 'musl libc (x86_64)' >&2; exit 1");
    Path installer = clone.resolve("bin/install-jdk");
    Files.writeString(installer, Files.readString(installer).replace("/lib*/", "/nonexistent/"));

    assertThat(run("make", "build").text()).contains("the build needs glibc");
    assertThat(requests).isEmpty();
  }

  @Test
  void curlFetchesMavenIfAnOlderOneFails() throws Exception {
    script("mvnw", Files.readString(PROJECT.resolve("mvnw")));
    script("programs/mvn", "exit 1");
    variables.put("MVNW_REPOURL", url("", "jdks"));

    // The mirror answers every request with the JDK.
    assertThat(run("./mvnw").text()).contains("the fetched Maven", "has SHA-512");
    assertThat(requests.getLast()).contains("/apache-maven-");
  }

  @Test
  void aBuildLoadsItsImagesIntoMinikubeOnlyAfterDockerEnv() throws Exception {
    script("scripts/release/images", "echo built $IMAGE_TAG");
    script("programs/minikube", "echo \"called with $*\"");
    String[] build = {"make", "-s", "-o", "build", "docker-build", "tag=0.0.1"};
    assertThat(run(build)).isEqualTo(new Output(0, "built 0.0.1"));

    variables.put("MINIKUBE_ACTIVE_DOCKERD", "lab");
    assertThat(run(build).text().lines())
        .containsExactly(
            "built 0.0.1",
            "called with image load target/images/raft-node.tar --profile lab",
            "called with image load target/images/raft-operator.tar --profile lab");
  }

  @Test
  void anExistingKindClusterBecomesTheContext() throws Exception {
    script("programs/kind", "case $1 in get) echo raftcluster ;; *) echo \"kind $*\" ;; esac");

    assertThat(run("make", "-s", "-o", "docker-build", "setup-kind").text())
        .startsWith("kind export kubeconfig --name raftcluster");
  }

  private String assertRefused(String reason) throws Exception {
    Output output = run("make", "demo");
    assertThat(output.exitCode()).isNotZero();
    assertThat(output.text()).contains(reason, INSTALL_COMMAND);
    assertThat(clone.resolve("target/build.log")).doesNotExist();
    return output.text();
  }

  @ParameterizedTest
  @ValueSource(strings = {"demo", "test", "bug1", "dist", "docker-build"})
  void anUnsupportedSystemIsReportedBeforeTheBuild(String goal) throws Exception {
    script("programs/uname", "echo Darwin");
    Output output = run("make", goal);
    assertThat(output.exitCode()).isNotZero();
    assertThat(output.text()).startsWith("make " + goal + " needs Linux").doesNotContain("JDK");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo the reason; exit 1",
        "echo the reason; kill -9 $$",
        "echo 'mvnw: the reason'; exit 1",
        "echo '[ERROR] the reason'; exit 1",
        "echo '[INFO] BUILD FAILURE'; echo '[ERROR] the reason'; exit 1"
      })
  void aFailedStepShowsItsReason(String maven) throws Exception {
    script("mvnw", maven);
    Output output = run("scripts/build/step", "build");
    assertThat(output.exitCode()).isNotZero();
    assertThat(output.text()).containsOnlyOnce("the reason").contains("target/build.log");
  }
}
