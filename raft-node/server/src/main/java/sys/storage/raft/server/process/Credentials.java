package sys.storage.raft.server.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raft.server.admin.adminapi.AdminAuthenticator;
import sys.storage.raft.server.peers.clock.ClusterClock;
import sys.storage.raft.server.process.settings.NodeSettings;
import sys.storage.raft.server.process.telemetry.CertificateMetrics;
import sys.storage.raft.server.process.telemetry.NodeMetrics;
import sys.storage.raft.server.process.telemetry.RefusedFileMetrics;
import sys.storage.raft.tls.NodeTls;

/**
 * The certificates and secrets of a member, which follow their files while it runs.
 *
 * @param tls empty if the member does not use TLS
 * @param clock the time by which certificates and tokens are judged
 */
record Credentials(Optional<NodeTls> tls, AdminAuthenticator admin, ClusterClock clock)
    implements AutoCloseable {

  static Credentials open(NodeSettings settings) throws IOException {
    Optional<Path> directory = settings.tlsDir();
    var clock = new ClusterClock(settings.wallClock, System::nanoTime);
    return new Credentials(
        directory.isPresent()
            ? Optional.of(NodeTls.open(directory.get(), clock))
            : Optional.empty(),
        new AdminAuthenticator(settings.adminSecrets(), settings.rootPassword),
        clock);
  }

  void showIn(NodeMetrics metrics) {
    tls.ifPresent(it -> CertificateMetrics.register(metrics.registry(), it));
    RefusedFileMetrics.registerAdminSecrets(metrics.registry(), admin::problem);
    tls.ifPresent(it -> RefusedFileMetrics.registerTls(metrics.registry(), it::problem));
  }

  Optional<String> fileProblem() {
    return Stream.concat(tls.flatMap(NodeTls::problem).stream(), admin.problem().stream())
        .map(UnusableFileException::getMessage)
        .reduce((first, second) -> first + "; " + second);
  }

  Optional<NodeStatus.Tls> tlsStatus() {
    return tls.map(it ->
        new NodeStatus.Tls(
            it.mode().wireName(), it.notAfter().toString(), Optional.of(it.digest())));
  }

  @Override
  public void close() {
    tls.ifPresent(NodeTls::close);
    admin.close();
  }
}
