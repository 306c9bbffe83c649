package sys.storage.harness.testbed.laboratory;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import sys.storage.raft.client.tls.MemberCredentials;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.TlsMode;
import sys.storage.raft.etcdlink.GrpcTls;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;

/**
 * A certificate for members on this machine, signed by a new authority.
 *
 * @param directory has the files that {@link TlsFiles} names
 * @param trust lets a client verify the certificate, and show it to an admin port
 */
public record LoopbackCertificate(Path directory, SSLContext trust) {

  private static final List<String> HOSTS =
      List.of("localhost", "127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.4");

  public static LoopbackCertificate write(Path directory, TlsMode mode) throws IOException {
    Files.createDirectories(directory);
    var texts =
        new HashMap<>(MemberKeyMaterial.selfSigned("loopback", HOSTS, Instant.now()).texts());
    texts.put(TlsFiles.MODE, mode.wireName());
    for (var text : texts.entrySet()) {
      Files.writeString(directory.resolve(text.getKey()), text.getValue());
    }
    return new LoopbackCertificate(
        directory, MemberCredentials.check(texts, Instant.now()).contextForMembers());
  }

  /** Returns a client for members that have the given certificate, or none. */
  public static HttpClient httpClient(Optional<LoopbackCertificate> certificate) {
    HttpClient.Builder client = HttpClient.newBuilder();
    certificate.ifPresent(it -> client.sslContext(it.trust()));
    return client.build();
  }

  /** Returns a channel to the etcd API of a member that has the given certificate, or none. */
  public static ManagedChannel channel(URI member, Optional<LoopbackCertificate> certificate) {
    var channel = NettyChannelBuilder.forAddress(member.getHost(), member.getPort());
    return certificate
        .map(it -> channel.sslContext(GrpcTls.of(it.trust())))
        .orElseGet(channel::usePlaintext)
        .build();
  }
}
