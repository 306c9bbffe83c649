package sys.storage.raft.backup.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;

class UploadWatchTest {

  private final ServerSocket store = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

  UploadWatchTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  @Test
  void anUploadThatNobodyReadsEnds() {
    var client = new UploadWatch(Apache5HttpClient.create(), Duration.ofMillis(300), Duration.ZERO);

    assertThatThrownBy(() -> put(client, 32 << 20)).hasMessage("no bytes have moved for 300 ms");
  }

  @Test
  void theTimeInWhichSocketBuffersDrainIsNoSilence() throws Exception {
    SdkHttpClient client = BucketConnections.of(Optional.empty(), Duration.ofMillis(100), Map.of());
    var status = new FutureTask<>(() -> put(client, 1 << 20));
    Thread.startVirtualThread(status);

    try (Socket caller = store.accept()) {
      for (int i = 0; i < 16; i++) {
        Thread.sleep(50);
        caller.getInputStream().skipNBytes(64 << 10);
      }
      caller.getOutputStream().write("HTTP/1.0 204 No Content\r\n\r\n".getBytes(US_ASCII));
      assertThat(status.get()).isEqualTo(204);
    }
  }

  private int put(SdkHttpClient client, int bytes) throws IOException {
    var head =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.PUT)
            .uri("http://127.0.0.1:%d/file".formatted(store.getLocalPort()))
            .putHeader("Content-Length", Integer.toString(bytes))
            .build();
    var body = ContentStreamProvider.fromByteArrayUnsafe(new byte[bytes]);
    var request = HttpExecuteRequest.builder().request(head).contentStreamProvider(body).build();
    return client.prepareRequest(request).call().httpResponse().statusCode();
  }
}
