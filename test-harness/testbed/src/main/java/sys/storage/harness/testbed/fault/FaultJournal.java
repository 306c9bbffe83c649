package sys.storage.harness.testbed.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import sys.storage.harness.linearizability.format.JsonLines;
import sys.storage.harness.linearizability.format.Note;

/**
 * Appends the faults that commands inject to a file, in the history format with wall-clock times.
 * Each fault gets a begin record. Healing writes an end record for every open fault.
 */
public final class FaultJournal {

  private static final String LANE = "faults";

  private final Path file;

  public FaultJournal(Path file) {
    this.file = file;
  }

  public Path file() {
    return file;
  }

  /** Records the start of a fault whose effect has been verified. */
  public void begun(String text) {
    int before = JsonLines.annotations(text()).size();
    append(JsonLines.begin(new Note(before + 1L, now(), LANE, text)));
  }

  /** Records the end of all open faults. */
  public void allEnded() {
    JsonLines.openNotes(text()).forEach(note -> append(JsonLines.end(now(), note)));
  }

  private String text() {
    try {
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  private void append(String line) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  private static long now() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
  }
}
