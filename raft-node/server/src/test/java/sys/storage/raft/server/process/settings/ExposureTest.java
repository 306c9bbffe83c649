package sys.storage.raft.server.process.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import sys.storage.raft.client.admin.RootPassword;

class ExposureTest {

  private static Optional<String> objection(String flags, String password, boolean certificates) {
    var settings = new NodeSettings();
    new CommandLine(settings).parseArgs(("--name=kv1 " + flags).strip().split(" ", -1));
    settings.readRootPassword(
        password.isEmpty() ? Map.of() : Map.of(RootPassword.VARIABLE, password));
    return new Exposure(settings).objection(certificates);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --bind-address=127.0.0.1                | ''     | false
          --bind-address=::1                      | ''     | false
          --access=open                           | ''     | false
          ''                                      | secret | false
          --admin-secrets=s --require-auth=true   | ''     | false
          --admin-secrets=s --tls-dir=t           | ''     | true
          --admin-secrets=/etc/raft-node/admin/accepted --peer-host={name}.demo-peers.default.svc | '' | false
          """)
  void aProtectedOrPrivateMemberStarts(String flags, String password, boolean certificates) {
    assertThat(objection(flags, password, certificates)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                      | false | clients need no login
          --bind-address=::                       | false | clients need no login
          --bind-address=10.0.0.7                 | false | clients need no login
          --admin-secrets=s --tls-dir=t           | false | --require-auth=true
          --tls-dir=t                             | true  | the admin port has no secret
          --admin-secrets=s --peer-host={name}.demo-peers.default.svc | false | clients need no login
          """)
  void aReachableMemberWithoutProtectionIsToldBothWays(
      String flags, boolean certificates, String cause) {
    assertThat(objection(flags, "", certificates).orElseThrow())
        .contains(cause, "RAFT_ROOT_PASSWORD", "--access=open");
  }

  @Test
  void loginsNeedProtectedInternalPortsEvenIfAccessIsOpen() {
    assertThat(objection("--access=open --require-auth=true", "", false).orElseThrow())
        .contains("admin and peer ports");
  }

  @Test
  void onlyTheOperatorMayTrustLoopback() {
    assertThat(objection("--trust-loopback=true", "secret", false).orElseThrow())
        .contains("RaftCluster");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pässword", "pässword\n", "pässword\r\n", "\uFEFFpässword\r\n\r\n"})
  void aPasswordFileMayBeSavedInAnyEditor(String content, @TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("password"), content);

    assertThat(RootPassword.find(file.toString(), Map.of())).contains(new RootPassword("pässword"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "two\nlines"})
  void anUnusablePasswordIsRefused(String password) {
    assertThatThrownBy(() -> RootPassword.find("", Map.of(RootPassword.VARIABLE, password)))
        .hasMessage("RAFT_ROOT_PASSWORD must be one line of 1 to 72 bytes");
  }
}
