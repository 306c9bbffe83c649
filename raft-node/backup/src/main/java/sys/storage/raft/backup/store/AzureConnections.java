package sys.storage.raft.backup.store;

import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * Lets Microsoft's library use {@link BucketConnections}, so that proxies, CAs and timeouts work as
 * they do for S3. Its own clients do not fit: one brings a second version of Netty, and the JDK's
 * sends no password to a proxy for HTTPS.
 */
record AzureConnections(SdkHttpClient connections) implements HttpClient {

  @Override
  public Mono<HttpResponse> send(HttpRequest request) {
    return Mono.fromCallable(() -> sendSync(request, Context.NONE));
  }

  @Override
  public HttpResponse sendSync(HttpRequest request, Context context) {
    var head =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.fromValue(request.getHttpMethod().name()))
            .uri(URI.create(request.getUrl().toString()));
    request.getHeaders().forEach(it -> head.putHeader(it.getName(), it.getValuesList()));
    var call = HttpExecuteRequest.builder().request(head.build());
    BinaryData body = request.getBodyAsBinaryData();
    if (body != null) {
      call.contentStreamProvider(body.toReplayableBinaryData()::toStream);
    }
    try {
      HttpExecuteResponse response = connections.prepareRequest(call.build()).call();
      var headers = new HttpHeaders();
      response
          .httpResponse()
          .forEachHeader((name, values) -> headers.set(HttpHeaderName.fromString(name), values));
      try (InputStream in =
          response
              .responseBody()
              .map(InputStream.class::cast)
              .orElseGet(InputStream::nullInputStream)) {
        return new Answer(
            request, response.httpResponse().statusCode(), headers, in.readAllBytes());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** No answer is larger than one part of a backup, so it is read whole. */
  private static final class Answer extends HttpResponse {

    private final int status;
    private final HttpHeaders headers;
    private final byte[] body;

    private Answer(HttpRequest request, int status, HttpHeaders headers, byte[] body) {
      super(request);
      this.status = status;
      this.headers = headers;
      this.body = body;
    }

    @Override
    public int getStatusCode() {
      return status;
    }

    @Deprecated
    @Override
    public String getHeaderValue(String name) {
      return headers.getValue(HttpHeaderName.fromString(name));
    }

    @Override
    public HttpHeaders getHeaders() {
      return headers;
    }

    @Override
    public BinaryData getBodyAsBinaryData() {
      return BinaryData.fromBytes(body);
    }

    @Override
    public Flux<ByteBuffer> getBody() {
      return Flux.defer(() -> Flux.just(ByteBuffer.wrap(body)));
    }

    @Override
    public Mono<byte[]> getBodyAsByteArray() {
      return Mono.just(body);
    }

    @Override
    public Mono<String> getBodyAsString() {
      return getBodyAsString(StandardCharsets.UTF_8);
    }

    @Override
    public Mono<String> getBodyAsString(Charset charset) {
      return Mono.just(new String(body, charset));
    }
  }
}
