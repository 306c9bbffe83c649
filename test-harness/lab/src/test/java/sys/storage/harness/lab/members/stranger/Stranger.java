package sys.storage.harness.lab.members.stranger;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.api.AnnotationsProto;
import com.google.common.base.Ascii;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import sys.storage.harness.lab.members.overload.GatewayJson;
import sys.storage.raft.client.Json;
import sys.storage.raft.etcdlink.GrpcTls;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raftcluster.operator.process.clients.ServerVerifier;

/** A client without credentials, which tries every route and RPC in plain text and over TLS. */
final class Stranger implements AutoCloseable {

  /** All that a closed member may answer. None of it shows a key, or changes anything. */
  static final Set<String> PUBLIC =
      Set.of(
          "client GET /",
          "client GET /events",
          "client GET /health",
          "client GET /health/live",
          "client GET /health/ready",
          "client GET /metrics",
          "client GET /state",
          "client GET /status",
          "gRPC Auth.AuthStatus",
          "JSON Auth.AuthStatus",
          "gRPC Auth.Authenticate",
          "JSON Auth.Authenticate",
          "gRPC Health.Check",
          "gRPC Health.Watch",
          "gRPC ServerReflection.ServerReflectionInfo");

  /**
   * Any other reply counts as an answer, even an error, because the call has passed the guard. The
   * JDK drops the body of a WebSocket's refusal, which leaves its status.
   */
  private static final Pattern REFUSAL =
      Pattern.compile(
          "requires TLS|requires a client certificate|requires a user name|the admin API requires"
              + "|user name is empty|serves no client until|share no admin secret|not the primary|^no connection|^(400|401|503) $");

  private static final int FIRST_BYTES = 2_000;

  private final Ports ports;
  private final Duration limit;
  private final SSLContext tls;
  private final HttpClient http;
  private final SortedMap<String, String> answers = new TreeMap<>();
  private final SortedSet<String> tried = new TreeSet<>();

  /**
   * @param limit after this time, a call that still waits counts as answered
   */
  Stranger(Ports ports, Duration limit) throws GeneralSecurityException {
    this.limit = limit;
    this.ports = ports;
    tls = SSLContext.getInstance("TLS");
    tls.init(null, new TrustManager[] {new TrustsAnyServer()}, null);
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
  }

  /** Returns the beginning of each answer, by the name of its call. */
  SortedMap<String, String> tryEverything() throws IOException, InterruptedException {
    for (String scheme : List.of("http", "https")) {
      if (scheme.equals("https") && !speaksTls()) {
        continue;
      }
      for (String route : Calls.routes().peer()) {
        note("peer " + route, asPeer(scheme, route));
      }
      for (String route : Calls.routes().client()) {
        note("client " + route, route(scheme, ports.client(), route));
      }
      for (String route : Calls.routes().admin()) {
        note("admin " + route, route(scheme, ports.admin(), route));
      }
      rpcs(scheme);
    }
    return answers;
  }

  Set<String> tried() {
    return tried;
  }

  private void note(String call, String reply) {
    tried.add(call);
    if (!REFUSAL.matcher(reply).find()) {
      answers.put(call, reply);
    }
  }

  private boolean speaksTls() throws InterruptedException {
    return route("https", ports.client(), "GET /health/live").startsWith("200");
  }

  private String route(String scheme, int port, String route) throws InterruptedException {
    String[] words = route.replaceAll("[<{][^>}]+[>}]", "1").split(" ", 2);
    URI uri = ports.uri(scheme, port, words[1]);
    return HttpRoute.has(words[1], HttpRoute.Trait.WEB_SOCKET)
        ? webSocket(uri, Map.of())
        : send(words[0], uri, "{\"value\":\"v\"}");
  }

  /** Says what a member would say, which the public status reveals. */
  private String asPeer(String scheme, String route) throws IOException, InterruptedException {
    JsonNode status = Json.MAPPER.missingNode();
    try {
      var request =
          HttpRequest.newBuilder(ports.uri(scheme, ports.client(), "/status")).timeout(limit);
      status = Json.MAPPER.readTree(http.send(request.build(), BodyHandlers.ofString()).body());
    } catch (SSLException _) {
      // The peer port refuses this client for the same reason.
    }
    return webSocket(
        ports.uri(scheme, ports.peer(), route.substring("GET ".length())),
        Map.of(
            "X-Raft-Protocol",
            "1",
            "X-Raft-Cluster",
            status.path("clusterId").asText(),
            "X-Raft-From",
            "stranger/" + UUID.randomUUID(),
            "X-Raft-To",
            status.at("/member/name").asText() + "/" + status.at("/member/incarnation").asText()));
  }

  private String webSocket(URI uri, Map<String, String> headers) throws InterruptedException {
    WebSocket.Builder socket = http.newWebSocketBuilder().connectTimeout(limit);
    headers.forEach(socket::header);
    try {
      URI target = URI.create(uri.toString().replaceFirst("http", "ws"));
      socket.buildAsync(target, new WebSocket.Listener() {}).get().abort();
      return "101";
    } catch (ExecutionException e) {
      return e.getCause() instanceof WebSocketHandshakeException refused
          ? refused.getResponse().statusCode()
              + " "
              + refused.getResponse().headers().firstValue("X-Raft-Refused").orElse("")
          : failure(e.getCause());
    }
  }

  private String send(String method, URI uri, String body) {
    var request =
        HttpRequest.newBuilder(uri)
            .timeout(limit)
            .header("Content-Type", "application/json")
            .method(
                method,
                method.equals("GET") ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    var first = new CompletableFuture<String>();
    var reply =
        http.sendAsync(
            request.build(),
            head -> {
              // The stream of a watch never ends, and may stay silent.
              if (head.statusCode() == 200 && !uri.getPath().startsWith("/v3/")) {
                first.complete("200");
              }
              var received = new StringBuilder();
              return BodySubscribers.ofByteArrayConsumer(bytes -> {
                bytes.ifPresent(it -> received.append(new String(it, UTF_8)));
                if (bytes.isEmpty() || received.indexOf("\n") >= 0) {
                  first.complete(head.statusCode() + " " + received);
                }
              });
            });
    var _ =
        reply.exceptionally(e -> {
          first.complete(failure(e.getCause()));
          return null;
        });
    String text =
        first.completeOnTimeout("still waiting", limit.toMillis(), TimeUnit.MILLISECONDS).join();
    reply.cancel(true);
    return Ascii.truncate(text, FIRST_BYTES, "");
  }

  /** A call that waits has been let in. */
  private static String failure(@Nullable Throwable cause) {
    return cause instanceof HttpTimeoutException ? "still waiting" : "no connection: " + cause;
  }

  private void rpcs(String scheme) throws IOException, InterruptedException {
    var address = NettyChannelBuilder.forAddress(ports.host(), ports.etcd());
    NettyChannelBuilder builder =
        scheme.equals("https") ? address.sslContext(GrpcTls.of(tls)) : address.usePlaintext();
    ManagedChannel channel = builder.build();
    try {
      for (Descriptors.MethodDescriptor method : Calls.rpcs()) {
        String name = method.getService().getName() + "." + method.getName();
        Message request = Calls.request(method.getInputType());
        if (scheme.equals("http")) {
          // A member that requires TLS ends such a connection after seconds, even during a call.
          channel.shutdownNow();
          channel = builder.build();
        }
        note("gRPC " + name, call(channel, method, request));
        String path = method.getOptions().getExtension(AnnotationsProto.http).getPost();
        if (!path.isEmpty()) {
          String json = GatewayJson.of(request);
          note("JSON " + name, send("POST", ports.uri(scheme, ports.etcd(), path), json));
        }
      }
    } finally {
      channel.shutdownNow();
    }
  }

  /** Returns the first response or the error, whatever the kind of the call. */
  private String call(Channel channel, Descriptors.MethodDescriptor method, Message request) {
    var descriptor =
        MethodDescriptor.<Message, Message>newBuilder()
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(method.getService().getFullName() + "/" + method.getName())
            .setRequestMarshaller(ProtoUtils.marshaller(request))
            .setResponseMarshaller(
                ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(method.getOutputType())))
            .build();
    var first = new CompletableFuture<String>();
    ClientCall<Message, Message> call =
        channel.newCall(
            descriptor,
            CallOptions.DEFAULT.withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS));
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(Message response) {
            first.complete(Ascii.truncate(response.toString(), FIRST_BYTES, ""));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            // Only a status that the client itself has made has a cause.
            first.complete(
                status.getCause() == null ? status.toString() : failure(status.getCause()));
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(request);
    if (!method.isClientStreaming()) {
      call.halfClose();
    }
    String reply = first.join();
    call.cancel("the first reply is enough", null);
    return reply;
  }

  @Override
  public void close() {
    http.shutdownNow();
  }

  /** A stranger has no reason to verify the server. */
  private static final class TrustsAnyServer extends ServerVerifier {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
