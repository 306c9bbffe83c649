package sys.storage.raft.backup.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProbedStoreTest {

  @Test
  void aPodIsReadyOnlyWhilePartsMove(@TempDir Path directory) throws IOException {
    var nanos = new AtomicLong();
    try (var store = new ProbedStore(new VolumeStore(directory), nanos::get)) {
      nanos.addAndGet(ProbedStore.STALL_LIMIT.toNanos());
      try (BackupStore.Upload upload = store.create("demo/file")) {
        upload.write(new byte[1]);
        upload.finish();
      }
      assertThat(probe(store)).startsWith("HTTP/1.0 200");

      nanos.addAndGet(ProbedStore.STALL_LIMIT.toNanos());
      assertThat(probe(store)).startsWith("HTTP/1.0 503");

      assertThat(store.read("demo/file", 0, 1)).hasSize(1);
      assertThat(probe(store)).startsWith("HTTP/1.0 200");
    }
  }

  private static String probe(ProbedStore store) throws IOException {
    try (var port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        var kubelet = new Socket(port.getInetAddress(), port.getLocalPort())) {
      kubelet.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII));
      store.answer(port.accept());
      return new String(kubelet.getInputStream().readAllBytes(), US_ASCII);
    }
  }
}
