package sys.storage.raft.server.http.jetty;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.eclipse.jetty.util.IteratingCallback;
import org.eclipse.jetty.websocket.api.Callback;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.Share;

/**
 * Sends a large WebSocket message in fragments, so that only one fragment is on the heap while the
 * receiver is slow.
 */
public final class FragmentWriter extends IteratingCallback {

  /** A message above this size should be sent in fragments. */
  public static final int FRAGMENT_BYTES = 32 << 10;

  /** The size of a fragment while the account has no room for larger ones. */
  private static final int SMALL_FRAGMENT_BYTES = 2 << 10;

  private final Wire wire;
  private final Payload message;
  private final Callback written;
  private final ByteBuffer fragment;
  private final Reservation memory;
  private long position;

  /** Writes a fragment, and tells the callback when its buffer may be used again. */
  @FunctionalInterface
  public interface Wire {
    void write(ByteBuffer fragment, boolean last, Callback written);
  }

  private FragmentWriter(Wire wire, Payload message, MemoryAccount account, Callback written) {
    this.memory = account.newReservation(Share.SOCKETS);
    // TLS can need as much memory as the fragment itself.
    boolean large = memory.tryCharge(2L * FRAGMENT_BYTES, 1);
    this.fragment = ByteBuffer.allocate(large ? FRAGMENT_BYTES : SMALL_FRAGMENT_BYTES);
    this.wire = wire;
    this.message = message;
    this.written = written;
  }

  /** Sends a message without blocking, and closes it afterwards. */
  public static void send(Wire wire, Payload message, MemoryAccount account, Callback written) {
    new FragmentWriter(wire, message, account, written).iterate();
  }

  @Override
  protected Action process() throws IOException {
    if (position == message.size()) {
      return Action.SUCCEEDED;
    }
    position += message.read(position, fragment.clear());
    wire.write(
        fragment.flip(), position == message.size(), Callback.from(this::succeeded, this::failed));
    return Action.SCHEDULED;
  }

  @Override
  protected void onCompleteSuccess() {
    message.close();
    memory.close();
    written.succeed();
  }

  @Override
  protected void onCompleteFailure(Throwable cause) {
    message.close();
    memory.close();
    written.fail(cause);
  }
}
