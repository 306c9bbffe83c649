package sys.storage.raft.engine.state.standby;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/** Where a standby's state machine keeps data that may be too large for its memory. */
public interface StandbyStorage {

  /** Creates an empty spool. A spool does not have to survive a restart of the process. */
  Spool newSpool() throws IOException;

  /**
   * Stores writes that the state machine is about to discard. They are durable when this returns. A
   * member that replays its log calls this method again with the same writes.
   */
  void keep(DivergedWrites writes) throws IOException;

  /** A sequence of bytes that one thread extends while other threads read it. */
  interface Spool extends AutoCloseable {

    void append(byte[] bytes) throws IOException;

    long size();

    /** Reads the first {@code bytes} bytes. Reading may fail once the spool is closed. */
    InputStream read(long bytes);

    @Override
    void close();
  }

  /** Storage on the heap, for state machines that have no data directory. */
  static StandbyStorage inMemory(Consumer<DivergedWrites> diverged) {
    return new StandbyStorage() {
      @Override
      public Spool newSpool() {
        return new MemorySpool();
      }

      @Override
      public void keep(DivergedWrites writes) {
        diverged.accept(writes);
      }
    };
  }
}
