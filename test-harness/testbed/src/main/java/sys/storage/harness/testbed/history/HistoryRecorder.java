package sys.storage.harness.testbed.history;

import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import sys.storage.harness.linearizability.format.JsonLines;
import sys.storage.harness.linearizability.format.Note;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.HistoryBuilder;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;

/**
 * Records the operations of all clients, in memory and in a {@link JsonLines} file. A call is
 * recorded before the request is sent, and its result after the response has arrived. Both times
 * come from one monotonic clock, so the recorded interval always contains the real one. A client
 * may have at most one operation in flight.
 *
 * <p>Thread-safe. Times are relative to the creation of the recorder.
 */
public final class HistoryRecorder implements Closeable {

  private final Path file;
  private final BufferedWriter writer;
  private final long originNanos = System.nanoTime();
  private final HistoryBuilder<Input, Output> history = History.builder();
  private long lastNote;
  private long acknowledgedPuts;
  private long answered;

  /** Starts a history in {@code file}, overwriting any existing content. */
  public HistoryRecorder(Path file) throws IOException {
    this.file = file;
    this.writer = Files.newBufferedWriter(file);
  }

  public Path file() {
    return file;
  }

  /** Returns the nanoseconds since the recorder was created. */
  public long nowNanos() {
    return System.nanoTime() - originNanos;
  }

  /** Records that the client is about to send a request. */
  public synchronized void invoke(int client, Input input) {
    long now = nowNanos();
    long id = history.invoke(String.valueOf(client), input, now);
    write(JsonLines.invoke(now, client, id, input));
  }

  /**
   * Records the client's response.
   *
   * @param revision for a write that took effect, the write's revision; for a get, the revision
   *     that wrote the value; otherwise 0
   */
  public synchronized void ok(int client, Output output, long revision) {
    history.ok(
        String.valueOf(client),
        output,
        nowNanos(),
        revision == 0 ? OptionalLong.empty() : OptionalLong.of(revision));
    answered++;
    acknowledgedPuts += writeAnswer(client).acknowledgedPut() ? 1 : 0;
  }

  /** Records that the client's operation definitely had no effect. */
  public synchronized void fail(int client, String reason) {
    history.fail(String.valueOf(client), reason, nowNanos());
    writeAnswer(client);
  }

  /** Records that the outcome of the client's operation is unknown. */
  public synchronized void info(int client, String reason) {
    history.info(String.valueOf(client), reason, nowNanos());
    writeAnswer(client);
  }

  /**
   * Records the start of an event other than an operation, such as a fault.
   *
   * @return the note to pass to {@link #end}; a note that is never ended lasts until the end of the
   *     history
   */
  public synchronized Note begin(String lane, String text) {
    var note = new Note(++lastNote, nowNanos(), lane, text);
    write(JsonLines.begin(note));
    return note;
  }

  public synchronized void end(Note begun) {
    write(JsonLines.end(nowNanos(), begun));
  }

  /** Returns the operations that have ended so far, in the order in which they ended. */
  public synchronized List<Operation> operations() {
    return history.ended().stream().map(Operation::new).toList();
  }

  /** How many operations have been answered so far. */
  public synchronized long answered() {
    return answered;
  }

  /** How many puts have been acknowledged so far. */
  public synchronized long acknowledgedPuts() {
    return acknowledgedPuts;
  }

  @Override
  public synchronized void close() throws IOException {
    writer.close();
  }

  private Operation writeAnswer(int client) {
    var operation = new Operation(history.ended().getLast());
    write(JsonLines.answer(client, operation.recorded()));
    return operation;
  }

  private void write(String line) {
    try {
      writer.write(line);
      writer.newLine();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the history to " + file, e);
    }
  }
}
