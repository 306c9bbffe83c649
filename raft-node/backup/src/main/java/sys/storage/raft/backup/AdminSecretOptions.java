package sys.storage.raft.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.client.settings.UserText;

/** The options with which a command proves to the members that it may call their admin API. */
public final class AdminSecretOptions {

  @Option(
      names = "--admin-secrets",
      paramLabel = "FILE",
      defaultValue = "${env:RAFT_ADMIN_SECRETS:-}",
      description = "Secrets of the admin API, one per line. RAFT_ADMIN_SECRETS.")
  private String secrets = "";

  @Option(
      names = "--root-password-file",
      paramLabel = "FILE",
      defaultValue = "${env:RAFT_ROOT_PASSWORD_FILE:-}",
      description =
          "Root's password, for members without --admin-secrets. RAFT_ROOT_PASSWORD_FILE; or put the password itself into RAFT_ROOT_PASSWORD.")
  private String rootPassword = "";

  /**
   * Reads the files.
   *
   * @throws IllegalArgumentException if a secret or the password is invalid
   */
  public AdminSecrets read() throws IOException {
    return secrets.isEmpty()
        ? RootPassword.find(rootPassword, System.getenv())
            .map(RootPassword::asSecret)
            .orElse(AdminSecrets.NONE)
        : AdminSecrets.of(UserText.decode(Files.readAllBytes(Path.of(secrets))));
  }
}
