package sys.storage.harness.scenarios.fault;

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
 * What commands did to a cluster, appended to a file in the format of histories, with the wall
 * clock: a begin for each fault, and an end for all of them when they are healed.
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

  /** A fault has begun, and is proved to have its effect. */
  public void begun(String text) {
    int before = JsonLines.annotations(text()).size();
    append(JsonLines.begin(new Note(before + 1L, now(), LANE, text)));
  }

  /** Everything that had begun has ended. */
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
