package sys.storage.harness.lab.repository.manifests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The scripts that read an image, on small images in which sed takes the place of the JVM. */
@EnabledOnOs(OS.LINUX)
class ImageScriptsTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root"));

  private static final String LAYERS =
      """
      cp -R "$PROJECT/bin" "$PROJECT/scripts" .
      mkdir -p base/usr/lib top/opt/java/bin top/opt/java/lib top/app
      for library in $(ldd "$(command -v sed)" | grep -o '/[^ ]*'); do
        mkdir -p "base${library%/*}"
        cp "$library" "base$library"
      done
      cp "$(command -v sed)" top/opt/java/bin/java
      touch top/app/jib-classpath-file
      echo '{"config":{"Env":["A=b c"],"Entrypoint":["/opt/java/bin/java"]}}' >config.json
      echo '[{"Config":"config.json","Layers":["base.tar","top.tar.gz"]}]' >manifest.json
      """;

  private static final String PACK =
      """
      tar -C base -cf base.tar .
      tar -C top -czf top.tar.gz .
      tar -cf image.tar config.json manifest.json base.tar top.tar.gz
      """;

  private Path folder = Path.of("");

  @BeforeEach
  void createTheLayers(@TempDir Path temporary) throws Exception {
    folder = Files.createDirectory(temporary.resolve("with space"));
    assertThat(shell(LAYERS)).isEqualTo("0 ");
  }

  @Test
  void anImageWithAllItsLibrariesStarts() throws Exception {
    assertThat(check("")).startsWith("0 check-image: image.tar starts: ").contains("GNU sed");
  }

  @Test
  void aRuntimeFromFedorasJdkDoesNotNeedItsCryptoPolicies() throws Exception {
    String link =
        """
        mkdir -p jdk/bin jdk/lib jdk/conf/security
        touch jdk/lib/modules
        cp /bin/true jdk/bin/java; cp /bin/true jdk/bin/javac; cp /bin/false jdk/bin/jlink
        echo 'JAVA_VERSION="25"' >jdk/release
        echo 'include redhat/crypto-policies.properties' >jdk/conf/security/java.security
        echo 'keystore.type=pkcs12' >jdk/conf/security/java.security.upstream
        RAFT_JAVA_HOME=$PWD/jdk scripts/release/link-runtime linked
        """;
    assertThat(shell(link)).startsWith("0 ");
    assertThat(folder.resolve("linked/conf/security/java.security"))
        .hasContent("keystore.type=pkcs12");
  }

  @Test
  void itAlsoStartsWhereNamespacesAreForbidden() throws Exception {
    assertThat(check("mkdir tools; ln -s /bin/false tools/unshare; PATH=$PWD/tools:$PATH"))
        .startsWith("0 check-image: image.tar starts: ");
  }

  @Test
  void aMissingLibraryIsNamedAlthoughThisMachineHasIt() throws Exception {
    assertThat(check("find base -name libc.so.6 -delete"))
        .startsWith("1 check-image: the JVM of image.tar needs libc.so.6, which the image lacks.")
        .contains("BASE_IMAGE", "RAFT_JAVA_HOME");
  }

  @Test
  void aLibraryThatIsLoadedOnlyLaterIsCheckedToo() throws Exception {
    assertThat(check("cp \"$JDK/lib/libnio.so\" top/opt/java/lib"))
        .startsWith("1 check-image: the JVM of image.tar needs ")
        .contains("libjava.so");
  }

  @Test
  void aBaseForAnotherArchitectureIsRefused() throws Exception {
    assertThat(check("find base -name 'ld-linux*' -delete"))
        .startsWith("1 check-image: image.tar lacks ld-linux")
        .contains("set BASE_IMAGE");
  }

  @Test
  void aProgramThatFailsIsReportedWithItsOutput() throws Exception {
    assertThat(check("sed -i 's|java\"|java\",\"--wrong\"|' config.json"))
        .startsWith("1 ")
        .containsSubsequence("--wrong", "image.tar does not start");
  }

  @Test
  void aLayerDeletesFilesOfEarlierLayers() throws Exception {
    String layers =
        """
        mkdir base/etc top/etc base/app
        touch base/etc/kept base/etc/gone top/etc/.wh.gone base/app/old top/app/.wh..wh..opq
        """;
    assertThat(shell(layers + PACK + "scripts/release/unpack-image image.tar out")).isEqualTo("0 ");
    assertThat(shell("cd out/root; find app etc -type f"))
        .isEqualTo("0 app/jib-classpath-file\netc/kept\n");
  }

  @Test
  void theSbomGetsTheJvmAndTheBaseWithTheirPackages() throws Exception {
    String layers =
        """
        mkdir -p base/var/lib/dpkg/status.d top/opt/java/legal
        printf 'ID=debian\\nVERSION_ID="12"\\n' >base/usr/lib/os-release
        printf 'Package: libc6\\nSource: glibc\\nVersion: 2.36-9+u1\\nArchitecture: arm64\\n' \\
          >base/var/lib/dpkg/status.d/libc6
        echo 'JAVA_VERSION="25.0.3"' >top/opt/java/release
        echo 'libz.so.1 pkg:conda/libzlib@1.3.1' >top/opt/java/legal/copied-libraries
        printf '{\\n  "components" : [\\n{"purl":"maven"}],\\n  "dependencies" : [\\n{}]}' >bom.json
        """;
    assertThat(shell(layers + PACK + "scripts/release/image-sbom bom.json image.tar >all.json"))
        .isEqualTo("0 ");
    JsonNode sbom = new ObjectMapper().readTree(folder.resolve("all.json").toFile());
    assertThat(sbom.get("components").findValuesAsText("purl"))
        .containsExactly(
            "pkg:generic/openjdk@25.0.3",
            "pkg:conda/libzlib@1.3.1",
            "pkg:generic/debian@12",
            "pkg:deb/debian/libc6@2.36-9%2Bu1?arch=arm64&distro=debian-12&upstream=glibc",
            "maven");
    assertThat(sbom.at("/dependencies/0/dependsOn/0").asText())
        .isEqualTo("pkg:conda/libzlib@1.3.1");
  }

  private String check(String change) throws Exception {
    return shell(change + "\n" + PACK + "bin/check-image image.tar");
  }

  /** Exit code and output. */
  private String shell(String script) throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder("/bin/sh", "-ec", script)
            .directory(folder.toFile())
            .redirectErrorStream(true);
    builder.environment().put("PROJECT", ROOT.toString());
    builder.environment().put("JDK", System.getProperty("java.home"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return process.waitFor() + " " + output;
  }
}
