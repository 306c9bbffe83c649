package sys.storage.harness.lab.members.overload;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/**
 * An ordinary bug of a client, which takes more and more of a limit.
 *
 * @param holder whom the member must blame
 */
record Leak(String name, String holder, Bug bug) {

  static final String USER = "noisy";

  /** The neighbours connect from this address too. */
  static final String SHARED_ADDRESS = "127.0.0.1";

  private static final String POD = "127.0.0.2";
  private static final int BATCH = 200;

  /** Leaks until the member refuses, and returns the reason that the member gives. */
  @FunctionalInterface
  interface Bug {
    String run(Application app) throws IOException, InterruptedException, StatusException;
  }

  private Leak(String name, Bug bug) {
    this(name, "user " + USER, bug);
  }

  /** A new limit does not compile without a leak. */
  static List<Leak> of(Limit limit, int metricsPort) {
    String range = "{\"key\":\"bm9pc3kv\"}";
    return switch (limit) {
      case ETCD_CONNECTIONS ->
          List.of(
              new Leak(
                  "a client for each request, in two pods",
                  app -> requests(app, app.member.etcd().getPort(), "POST /v3/kv/range", range)),
              new Leak(
                  "clients that never log in",
                  "address " + SHARED_ADDRESS,
                  app ->
                      silent(
                          app, app.member.etcd().getPort(), SHARED_ADDRESS, "POST /v3/kv/range")));
      case HTTP_CONNECTIONS ->
          List.of(
              new Leak(
                  "a connection for each request",
                  app -> requests(app, app.member.api().getPort(), "GET /kv?prefix=noisy/", "")),
              new Leak("a WebSocket for each request", Leak::webSockets));
      case METRICS_CONNECTIONS ->
          List.of(
              new Leak(
                  "a probe that never closes", "address " + POD, app -> probes(app, metricsPort)));
      case CONNECTION_MEMORY ->
          List.of(
              new Leak("watches on one stream", Leak::watches),
              new Leak("a stream for each renewal", Leak::renewals));
      case HTTP_WATCHES ->
          List.of(
              new Leak(
                  "watches",
                  app ->
                      requests(app, app.member.api().getPort(), "GET /watch?prefix=noisy/", "")));
      case EVENT_STREAMS ->
          List.of(
              new Leak(
                  "pages",
                  app -> requests(app, app.member.api().getPort(), "GET /events?alone=true", "")));
      case LEASES -> List.of(new Leak("a lease for each write", Leak::leases));
      case SESSIONS -> List.of(new Leak("a client id for each write", Leak::sessions));
    };
  }

  private static String requests(Application app, int port, String request, String body)
      throws IOException {
    for (int i = 0; ; i++) {
      Application.Response response =
          app.send(port, i % 2 == 0 ? SHARED_ADDRESS : POD, request, body);
      if (response.status() != 200) {
        return response.body();
      }
    }
  }

  /** Each connection sends one request without a token, which the member refuses either way. */
  private static String silent(Application app, int port, String source, String request)
      throws IOException {
    while (true) {
      Application.Response response =
          app.sendAnonymously(port, source, request, "{\"key\":\"aw==\"}");
      if (response.status() == 429) {
        return response.body();
      }
    }
  }

  /** This port refuses without a word, because it answers probes for as long as it can. */
  private static String probes(Application app, int port) throws IOException {
    try {
      while (true) {
        var _ = app.sendAnonymously(port, POD, "GET /version", "");
      }
    } catch (EOFException | SocketException _) {
      return "";
    }
  }

  private static String webSockets(Application app) throws IOException, InterruptedException {
    try {
      while (true) {
        var _ = app.stream();
      }
    } catch (IOException _) {
      // Java's client hides the body of a refused handshake.
      return app.send(app.member.api().getPort(), POD, "GET /kv?prefix=noisy/", "").body();
    }
  }

  private static String watches(Application app) throws InterruptedException, StatusException {
    var stream = WatchGrpc.newBlockingV2Stub(app.grpc()).watch();
    for (int sent = 0; ; ) {
      for (int i = 0; i < BATCH; i++) {
        var watch =
            WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("noisy/" + sent++));
        var _ = stream.write(WatchRequest.newBuilder().setCreateRequest(watch).build());
      }
      for (int i = 0; i < BATCH; i++) {
        WatchResponse response = Objects.requireNonNull(stream.read());
        if (response.getCanceled()) {
          return response.getCancelReason();
        }
      }
    }
  }

  private static String renewals(Application app) throws InterruptedException {
    var leases = LeaseGrpc.newBlockingV2Stub(app.grpc());
    try {
      while (true) {
        var stream = leases.leaseKeepAlive();
        var _ = stream.write(LeaseKeepAliveRequest.newBuilder().setID(1).build());
        var _ = stream.read();
      }
    } catch (StatusException refused) {
      return reason(refused);
    }
  }

  private static String leases(Application app) throws InterruptedException {
    var leases = LeaseGrpc.newFutureStub(app.grpc());
    var request = LeaseGrantRequest.newBuilder().setTTL(3_600).build();
    try {
      while (true) {
        for (var grant : Stream.generate(() -> leases.leaseGrant(request)).limit(BATCH).toList()) {
          var _ = grant.get();
        }
      }
    } catch (ExecutionException refused) {
      return reason(refused);
    }
  }

  private static String reason(Exception refused) {
    return String.valueOf(Status.trailersFromThrowable(refused));
  }

  private static String sessions(Application app) throws IOException, InterruptedException {
    StreamClient stream = app.stream();
    while (true) {
      for (var write :
          Stream.generate(() -> writeInNewSession(stream, USER)).limit(BATCH).toList()) {
        if (write.join().status() != StreamReply.Status.OK) {
          return new String(write.join().payload(), StandardCharsets.UTF_8);
        }
      }
    }
  }

  static CompletableFuture<StreamReply> writeInNewSession(StreamClient stream, String user) {
    byte[] key = (user + "/k").getBytes(StandardCharsets.UTF_8);
    return stream.send(id -> new StreamRequest.Put(id, UUID.randomUUID(), 1, key, new byte[0]));
  }
}
