package sys.storage.raft.engine.resources.memory;

import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Function;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;

/**
 * Writes responses of any size into a {@link Spool}. A response is written at full speed, whatever
 * its client's speed is. The working memory and the revision that it reads are therefore needed
 * only briefly.
 *
 * @param reservations creates the reservations. Closing one of them abandons the wait for memory
 */
public record ResponseBuilder(MemoryAccount account, Function<Share, Reservation> reservations) {

  /** The least room that the temporary files must have before a response is begun. */
  public static final int FIRST_ROOM_BYTES = 1 << 20;

  /** The first attempt expects a response of ordinary size, and the second one the largest. */
  private static final int ATTEMPTS = 2;

  /** Writes a response. It may be called again, and must then start from the beginning. */
  @FunctionalInterface
  public interface Content<E extends Exception> {
    void writeTo(OutputStream out) throws IOException, E;
  }

  /**
   * Waits for room in the temporary files and for memory, and then writes a response.
   *
   * @param workingBytes the most memory that the content uses while it writes
   * @throws MemoryExhaustedException if a wait takes too long
   */
  public <E extends Exception> Payload build(long workingBytes, Content<E> content) throws E {
    long room = FIRST_ROOM_BYTES;
    for (int attempt = 1; ; attempt++) {
      try (Reservation working = reservations.apply(Share.RESPONSES);
          Spool spool = account.newSpool()) {
        working.take(workingBytes);
        awaitRoom(room);
        content.writeTo(spool.output());
        return spool.toPayload();
      } catch (IOException noRoom) {
        if (attempt == ATTEMPTS) {
          throw account.refusal(noRoom);
        }
        room = Long.MAX_VALUE;
      }
    }
  }

  /** Blocks until the temporary files have room, without reserving that room. */
  private void awaitRoom(long bytes) {
    try (Reservation room = reservations.apply(Share.FILES)) {
      room.take(bytes);
    }
  }
}
