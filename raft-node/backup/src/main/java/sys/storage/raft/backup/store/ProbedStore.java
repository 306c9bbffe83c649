package sys.storage.raft.backup.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store that answers a pod's readiness probe: the pod is ready while parts of files move. That is
 * how the operator tells a slow pod from one that hangs. The answer is only a status code.
 */
public final class ProbedStore extends ForwardingStore {

  /** A part of 16 MiB takes this long at 75 kbit/s. */
  static final Duration STALL_LIMIT = Duration.ofMinutes(30);

  /** Most pods end sooner, and never open a port. The operator's probe begins later. */
  private static final Duration LISTEN_AFTER = Duration.ofMinutes(30);

  private static final int REQUEST_MILLIS = 1_000;
  private static final int REQUEST_BYTES = 4 << 10;
  private static final Logger log = LoggerFactory.getLogger(ProbedStore.class);

  private final LongSupplier clock;
  private Optional<Thread> listener = Optional.empty();
  private volatile long movedNanos;

  ProbedStore(BackupStore store, LongSupplier clock) {
    super(store);
    this.clock = clock;
    this.movedNanos = clock.getAsLong();
  }

  /** Takes ownership of a store, and answers probes on the port until the result is closed. */
  public static BackupStore of(BackupStore store, int port) {
    var probed = new ProbedStore(store, System::nanoTime);
    probed.listener =
        Optional.of(Thread.ofVirtual().name("probe").start(() -> probed.listen(port)));
    return probed;
  }

  private void listen(int port) {
    try {
      Thread.sleep(LISTEN_AFTER);
      try (var socket = new ServerSocket(port)) {
        while (true) {
          answer(socket.accept());
        }
      }
    } catch (IOException | InterruptedException e) {
      log.debug("port {} answers no more probes: {}", port, e.toString());
    }
  }

  void answer(Socket caller) {
    try (caller) {
      caller.setSoTimeout(REQUEST_MILLIS);
      if (caller.getInputStream().read(new byte[REQUEST_BYTES]) > 0) {
        boolean moving = clock.getAsLong() - movedNanos < STALL_LIMIT.toNanos();
        String status = moving ? "200 OK" : "503 Service Unavailable";
        String head = "HTTP/1.0 " + status + "\r\nContent-Length: 0\r\n\r\n";
        caller.getOutputStream().write(head.getBytes(US_ASCII));
      }
    } catch (IOException _) {
      // The kubelet asks again.
    }
  }

  @Override
  public Upload create(String name) throws StoreException {
    Upload upload = store.create(name);
    return new Upload() {
      @Override
      public void write(byte[] bytes) throws StoreException {
        upload.write(bytes);
        movedNanos = clock.getAsLong();
      }

      @Override
      public void finish() throws StoreException {
        upload.finish();
      }

      @Override
      public void close() {
        upload.close();
      }
    };
  }

  @Override
  public byte[] read(String name, long offset, int length) throws StoreException {
    byte[] part = store.read(name, offset, length);
    movedNanos = clock.getAsLong();
    return part;
  }

  @Override
  public void close() {
    listener.ifPresent(Thread::interrupt);
    store.close();
  }
}
