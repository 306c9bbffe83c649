package sys.storage.raftcluster.operator.edits;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpHeaders;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import sys.storage.harness.kubernetes.api.ResourceApi;
import sys.storage.harness.kubernetes.server.InProcessApi;
import sys.storage.harness.kubernetes.server.InProcessApi.Answer;
import sys.storage.raftcluster.operator.process.clients.KubeClients;

/** Carries the requests of a Kubernetes client to an API server in this process. */
public final class InProcessHttp implements HttpClient.Factory {

  private final InProcessApi api;
  private final ApiCallFaults incidents;

  private final Gate gate;

  /** Stands before the API server, as quotas, webhooks and roles do. */
  @FunctionalInterface
  interface Gate {
    /** Returns why the request is forbidden, if it is. */
    Optional<String> refusal(String method, String path, String body);
  }

  InProcessHttp(InProcessApi api, ApiCallFaults incidents, Gate gate) {
    this.gate = gate;
    this.api = api;
    this.incidents = incidents;
  }

  /** Makes a client of an API server in this process. */
  public static KubernetesClient client(ResourceApi api, ApiCallFaults incidents) {
    return client(api, incidents, (_, _, _) -> Optional.empty());
  }

  static KubernetesClient client(ResourceApi api, ApiCallFaults incidents, Gate gate) {
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://in-process")
            .withNamespace("default")
            .withRequestRetryBackoffLimit(0)
            .build();
    return KubeClients.builder(config)
        .withHttpClientFactory(new InProcessHttp(new InProcessApi(api), incidents, gate))
        .build();
  }

  @Override
  public HttpClient.Builder newBuilder() {
    return new Clients(this);
  }

  /** Builds clients that differ by their interceptors alone. */
  static final class Clients extends StandardHttpClientBuilder<Client, InProcessHttp, Clients> {

    Clients(InProcessHttp factory) {
      super(factory);
    }

    @Override
    public Client build() {
      return new Client(this, client == null ? new AtomicBoolean() : client.getClosed());
    }

    @Override
    protected Clients newInstance(InProcessHttp factory) {
      return new Clients(factory);
    }
  }

  /** Answers before it returns. */
  static final class Client extends StandardHttpClient<Client, InProcessHttp, Clients> {

    private final InProcessHttp factory;

    Client(Clients builder, AtomicBoolean closed) {
      super(builder, closed);
      this.factory = builder.getClientFactory();
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
        StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
      try {
        Answer answer = factory.incidents.around(() -> factory.answer(request));
        return CompletableFuture.completedFuture(
            new Response(
                request, answer.code(), new Body(answer.body().getBytes(UTF_8), consumer)));
      } catch (IOException e) {
        return CompletableFuture.failedFuture(e);
      }
    }

    @Override
    public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
        StandardWebSocketBuilder builder, WebSocket.Listener listener) {
      return CompletableFuture.failedFuture(new IOException("there are no watches"));
    }

    @Override
    protected void doClose() {
      // There is no connection.
    }
  }

  private Answer answer(StandardHttpRequest request) throws IOException {
    String body = request.bodyString();
    Optional<String> refusal =
        gate.refusal(request.method(), request.uri().getPath(), body == null ? "" : body);
    if (refusal.isPresent()) {
      return ApiCallFaults.refusal(403, "Forbidden", refusal.get());
    }
    return api.answer(
        request.method(),
        // A proxy before an API server may resolve ".." in a path, so the model does too.
        request.uri().normalize(),
        name ->
            name.equals("Content-Type") && request.getContentType() != null
                ? request.getContentType()
                : String.join(",", request.headers(name)),
        body == null ? new byte[0] : body.getBytes(UTF_8));
  }

  private static final class Response extends StandardHttpHeaders
      implements HttpResponse<AsyncBody> {

    private final HttpRequest request;
    private final int code;
    private final AsyncBody body;

    Response(HttpRequest request, int code, AsyncBody body) {
      super(Map.of("Content-Type", List.of("application/json")));
      this.request = request;
      this.code = code;
      this.body = body;
    }

    @Override
    public int code() {
      return code;
    }

    @Override
    public AsyncBody body() {
      return body;
    }

    @Override
    public HttpRequest request() {
      return request;
    }

    @Override
    public Optional<HttpResponse<?>> previousResponse() {
      return Optional.empty();
    }
  }

  private static final class Body implements AsyncBody {

    private final byte[] bytes;
    private final Consumer<List<ByteBuffer>> consumer;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private boolean delivered;

    Body(byte[] bytes, Consumer<List<ByteBuffer>> consumer) {
      this.bytes = bytes;
      this.consumer = consumer;
    }

    /** The consumer asks for more until there is none. */
    @Override
    public void consume() {
      if (delivered) {
        done.complete(null);
        return;
      }
      delivered = true;
      try {
        consumer.consume(List.of(ByteBuffer.wrap(bytes)), this);
      } catch (Exception e) {
        done.completeExceptionally(e);
      }
    }

    @Override
    public CompletableFuture<Void> done() {
      return done;
    }

    @Override
    public void cancel() {
      done.cancel(false);
    }
  }
}
