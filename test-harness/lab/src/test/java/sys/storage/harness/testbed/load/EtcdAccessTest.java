package sys.storage.harness.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.lab.members.authority.UserAuthority;
import sys.storage.harness.testbed.cluster.ClientAccess;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.Condition;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.client.tls.Authorities;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;

/** What a client may take for certain is what the judgement of a history rests on. */
class EtcdAccessTest {

  private static final Metadata.Key<String> NOT_EXECUTED =
      Metadata.Key.of("raft-not-executed", Metadata.ASCII_STRING_MARSHALLER);

  private final AtomicInteger puts = new AtomicInteger();
  private final SSLContext tls;
  private final Server member;
  private final Server encrypted;
  private final EtcdAccess access;

  EtcdAccessTest(@TempDir Path directory) throws IOException {
    Map<String, String> files = new UserAuthority().sign("any", Instant.now());
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }
    tls = Authorities.trust(directory.resolve(TlsFiles.AUTHORITY));
    member = server().build().start();
    encrypted =
        server()
            .useTransportSecurity(
                directory.resolve(TlsFiles.CERTIFICATE).toFile(),
                directory.resolve(TlsFiles.KEY).toFile())
            .build()
            .start();
    access = access("http", member);
  }

  private NettyServerBuilder server() {
    return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
        .addService(new Member());
  }

  private EtcdAccess access(String scheme, Server server) {
    return new EtcdAccess(
        new KvClientOptions(
            List.of(URI.create(scheme + "://localhost:1")),
            Duration.ofSeconds(1),
            Duration.ofSeconds(5)),
        new ClientAccess(tls, Optional.empty()),
        server.getPort());
  }

  @AfterEach
  void end() {
    access.close();
    member.shutdownNow();
    encrypted.shutdownNow();
  }

  /** Refuses the first write, makes others, and loses the answer of those to {@code lost}. */
  private final class Member extends KVGrpc.KVImplBase {
    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> out) {
      boolean first = puts.getAndIncrement() == 0;
      if (request.getKey().toStringUtf8().equals("lost")) {
        out.onError(Status.UNAVAILABLE.asRuntimeException());
      } else if (first) {
        var trailers = new Metadata();
        trailers.put(NOT_EXECUTED, "true");
        out.onError(Status.UNAVAILABLE.asRuntimeException(trailers));
      } else {
        out.onNext(
            PutResponse.newBuilder().setHeader(ResponseHeader.newBuilder().setRevision(8)).build());
        out.onCompleted();
      }
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> out) {
      assertThat(request.getCompare(0).getModRevision()).isEqualTo(8);
      out.onNext(TxnResponse.getDefaultInstance());
      out.onCompleted();
    }
  }

  @Test
  void aWriteThatWasNotMadeIsRepeated() {
    assertThat(access.put("k", new byte[0], new Condition.Always()))
        .isEqualTo(new Outcome.Done<>(new KvReply.Written("k", 7, 0)));
    assertThat(puts).hasValue(2);
  }

  @Test
  void aMemberThatSpeaksTlsIsAskedByTlsAlone() {
    EtcdAccess toEncrypted = access("https", encrypted);
    toEncrypted.put("k", new byte[0], new Condition.Always());
    toEncrypted.close();
    assertThat(puts).hasPositiveValue();

    puts.set(0);
    EtcdAccess toPlain = access("https", member);
    toPlain.put("k", new byte[0], new Condition.Always());
    toPlain.close();
    assertThat(puts).hasValue(0);
  }

  @Test
  void aWriteThatMayHaveBeenMadeIsNot() {
    assertThat(access.put("lost", new byte[0], new Condition.Always()))
        .isInstanceOf(Outcome.Unknown.class);
    assertThat(puts).hasValue(1);
  }

  @Test
  void aConditionIsARevisionOfThisProtocol() {
    assertThat(access.put("k", new byte[0], new Condition.Revision(7)))
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused -> assertThat(refused.problem().type()).isEqualTo(Problem.PRECONDITION_FAILED));
  }

  @Test
  void anUnsentRequestHasNoEffect() {
    member.shutdownNow();
    assertThat(access.put("k", new byte[0], new Condition.Always()))
        .isInstanceOf(Outcome.Refused.class);
  }
}
