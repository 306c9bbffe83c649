package sys.storage.raft.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import sys.storage.raft.tls.NodeTls;

/** Options for calling the members' admin API. They name the same files that the members use. */
final class AdminApiOptions {

  @Mixin private AdminSecretOptions secrets = new AdminSecretOptions();

  @Option(
      names = "--tls-dir",
      paramLabel = "DIR",
      defaultValue = "${env:RAFT_TLS_DIR:-}",
      description =
          "Directory with the members' tls.crt, tls.key and ca.crt, if they use TLS. Environment variable: RAFT_TLS_DIR.")
  private String tls = "";

  MemberAdminClient open() throws IOException {
    Optional<NodeTls> spoken =
        tls.isEmpty() ? Optional.empty() : Optional.of(NodeTls.open(Path.of(tls)));
    return new MemberAdminClient(spoken, secrets.read());
  }
}
