package sys.storage.raft.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.storage.directory.MemberLocation;

class PodNamespaceResolverTest {

  private static final String PEERS = "{name}.demo-peers.default.svc";

  private final Path resolver;

  PodNamespaceResolverTest(@TempDir Path directory) {
    resolver = directory.resolve("resolv.conf");
  }

  private MemberLocation find(String given, String peerHost, String text) throws IOException {
    Files.writeString(resolver, text);
    return PodNamespaceResolver.find(given, peerHost, resolver);
  }

  @Test
  void theKubeletsNamespaceIsUsed() throws IOException {
    String text = "search staging.svc.cluster.local svc.cluster.local\nnameserver 10.96.0.10\n";
    assertThat(find("", PEERS, text))
        .isEqualTo(new MemberLocation(Optional.of("staging"), Optional.of("default")));
    assertThat(find("prod", PEERS + ".cluster.local", text))
        .isEqualTo(new MemberLocation(Optional.of("prod"), Optional.of("default")));
  }

  @Test
  void aMachineWithoutKubernetesIsNoPlace() throws IOException {
    assertThat(find("", "{name}", "search example.com svc.example.com\nnameserver 10.0.0.1\n"))
        .isEqualTo(MemberLocation.UNKNOWN);
    assertThat(PodNamespaceResolver.find("", "{name}.example.com", resolver.resolveSibling("none")))
        .isEqualTo(MemberLocation.UNKNOWN);
  }
}
