package sys.storage.raft.server.process.settings;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.backup.AdminSecretOptions;
import sys.storage.raft.backup.BackupCommands;
import sys.storage.raft.backup.encryption.KeyFile;
import sys.storage.raft.backup.encryption.TestKey;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.client.tls.Certificates;
import sys.storage.raft.engine.storage.directory.PeerHosts;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.process.SingleMember;
import sys.storage.raft.tls.FileWatch;
import sys.storage.raft.tls.NodeTls;
import sys.storage.raft.tls.TestAuthority;

/**
 * Each file and variable, in each form that people save, gives the clean result or names the cause.
 */
class SavedTextTest {

  private static final String SECRET = "0123456789abcdef0123";

  /**
   * A way to save a text, with the cause that a refusal must name. Without one, it must be read.
   */
  enum Form {
    PLAIN("", text -> text.getBytes(UTF_8)),
    MARKED("", text -> ("\uFEFF" + text).getBytes(UTF_8)),
    WINDOWS("", text -> ("\uFEFF" + text + "\n").replace("\n", "\r\n").getBytes(UTF_8)),
    CARRIAGE_RETURN("", text -> (text + "\r").getBytes(UTF_8)),
    POWERSHELL("", text -> ("\uFEFF" + text + "\r\n").getBytes(UTF_16LE)),
    BIG_ENDIAN("", text -> text.getBytes(UTF_16)),
    UNMARKED_UTF_16("UTF-8", text -> text.getBytes(UTF_16LE));

    private final String cause;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final Function<String, byte[]> save;

    Form(String cause, Function<String, byte[]> save) {
      this.cause = cause;
      this.save = save;
    }
  }

  /** Writes an input in a form, and fails unless the product reads it as the original. */
  @FunctionalInterface
  interface Input {
    void read(Path directory, Function<String, byte[]> save) throws Exception;
  }

  private static Path file(Path directory, byte[] content) throws IOException {
    return Files.write(directory.resolve("file"), content);
  }

  private static void rootPassword(Path directory, Function<String, byte[]> save)
      throws IOException {
    assertThat(RootPassword.find(file(directory, save.apply("pässword")).toString(), Map.of()))
        .contains(new RootPassword("pässword"));
  }

  private static void secretsOfMember(Path directory, Function<String, byte[]> save)
      throws Exception {
    Path file = file(directory, save.apply(SECRET));
    assertThat(AdminSecrets.of(FileWatch.read(file)).values()).containsExactly(SECRET);
  }

  private static void secretsOfCommand(Path directory, Function<String, byte[]> save)
      throws IOException {
    var options =
        CommandLine.populateCommand(
            new AdminSecretOptions(), "--admin-secrets=" + file(directory, save.apply(SECRET)));
    assertThat(options.read().values()).containsExactly(SECRET);
  }

  private static void ageKey(Path directory, Function<String, byte[]> save) throws IOException {
    assertThat(
            new KeyFile(
                    file(directory, save.apply(TestKey.generate().text())).toString(), List.of())
                .current()
                .encrypts())
        .isTrue();
  }

  private static void tlsDirectory(Path directory, Function<String, byte[]> save) throws Exception {
    var authority = new TestAuthority("test");
    Path tls = authority.write(directory.resolve("tls"), authority.issue("localhost"), "required");
    Files.writeString(tls.resolve("client-certificates"), "required");
    for (Path file : MoreFiles.listFiles(tls)) {
      Files.write(file, save.apply(Files.readString(file)));
    }
    try (NodeTls opened = NodeTls.open(tls)) {
      assertThat(opened.asksClients()).isTrue();
    }
  }

  /** The command has read its input when it fails for the port, on which nothing listens. */
  private static void command(String... arguments) {
    var said = new StringWriter();
    var words = new ArrayList<>(List.of(arguments));
    words.add("--endpoints=127.0.0.1:" + FreePorts.next());
    int code =
        Main.commandLine(arguments)
            .setErr(new PrintWriter(said, true))
            .execute(words.toArray(String[]::new));
    assertThat(said.toString()).as("exit code %d", code).contains("127.0.0.1");
  }

  static Stream<Arguments> inputsInForms() {
    return Stream.<Named<Input>>of(
            Named.of("--root-password-file", SavedTextTest::rootPassword),
            Named.of("--admin-secrets of a member", SavedTextTest::secretsOfMember),
            Named.of("--admin-secrets of a command", SavedTextTest::secretsOfCommand),
            Named.of("--key-file", SavedTextTest::ageKey),
            Named.of("--tls-dir", SavedTextTest::tlsDirectory),
            Named.of(
                "--password-file",
                (directory, save) ->
                    command(
                        "usage",
                        "--user=root",
                        "--password-file=" + file(directory, save.apply("password")))),
            Named.of(
                "--changes",
                (directory, save) ->
                    command(
                        "rewind",
                        "--changes="
                            + file(directory, save.apply("{\"key\":\"k\",\"revision\":5}")))))
        .flatMap(input -> Stream.of(Form.values()).map(form -> Arguments.of(input, form)));
  }

  @ParameterizedTest
  @MethodSource("inputsInForms")
  void aFileIsUnderstoodOrItsEncodingIsNamed(Input input, Form form, @TempDir Path directory)
      throws Exception {
    if (form.cause.isEmpty()) {
      input.read(directory, form.save);
    } else {
      assertThatThrownBy(() -> input.read(directory, form.save)).hasMessageContaining(form.cause);
    }
  }

  static Stream<Arguments> pathsWithMistakes() {
    Map<String, String> mistakes =
        Map.of(
            "\"store\"",
            "quotes",
            "'store'",
            "quotes",
            "\u201Cstore\u201D",
            "quotes",
            "~/store",
            "~",
            "$HOME/store",
            "$",
            "store\r",
            "<U+000D>",
            "\uFEFFstore",
            "<U+FEFF>",
            "store ",
            "space",
            "store # data",
            "comment");
    return Stream.of(
            "--single --data-dir=",
            "--single --tls-dir=",
            "--single --admin-secrets=",
            "restore file --name=a --data-dir=",
            "export source ",
            "backup --cluster=a --name=b --member=http://127.0.0.1:1 --store=")
        .flatMap(command ->
            mistakes.entrySet().stream()
                .map(it -> Arguments.of(command, it.getKey(), it.getValue())));
  }

  @ParameterizedTest
  @MethodSource("pathsWithMistakes")
  void aPathThatAShellWouldHaveChangedFoundsNothing(String command, String path, String cause) {
    String[] words = command.split(" ", -1);
    words[words.length - 1] += path;
    var said = new StringWriter();
    CommandLine program = Main.commandLine(words);
    BackupCommands.addTo(program, words);

    assertThat(program.setErr(new PrintWriter(said, true)).execute(words)).isEqualTo(2);
    assertThat(said.toString()).contains(cause, "store");
    assertThat(new File(path)).doesNotExist();
  }

  @Test
  void variablesAreCleanedOrRefused() {
    for (String saved : List.of("password\r", "\uFEFFpassword")) {
      assertThat(RootPassword.find("", Map.of(RootPassword.VARIABLE, saved)))
          .contains(new RootPassword("password"));
    }
    assertThatThrownBy(() -> RootPassword.find("", Map.of(RootPassword.VARIABLE, "\"password\"\r")))
        .hasMessageContaining("quotes");
    assertThatThrownBy(() -> AdminSecrets.of("'%s'".formatted(SECRET)))
        .hasMessageContaining("quotes");
    assertThatThrownBy(new EnvironmentVariables(Map.of("\uFEFFRAFT_DATA_DIR", "store"))::checkNames)
        .hasMessageContaining("byte-order mark");
  }

  @Test
  void anUnusableCertificateIsNamedByItsPosition() {
    String good = TestAuthority.pem(new TestAuthority("test").issue("a").certificate());
    String odd = "-----BEGIN CERTIFICATE-----\nMAA=\n-----END CERTIFICATE-----\n";
    assertThatThrownBy(() -> Certificates.parse("client-ca.crt", good + odd + good))
        .hasMessageContaining("certificate 2 of 3");
  }

  @Test
  void aSingleMemberListsTheAddressAtWhichItListens() {
    var settings = new NodeSettings();
    settings.bindAddress = "127.0.0.9";
    SingleMember.adjust(settings, "--bind-address"::equals);
    assertThat(PeerHosts.parse(settings.peerHost).host(settings.name)).isEqualTo("127.0.0.9");
  }
}
