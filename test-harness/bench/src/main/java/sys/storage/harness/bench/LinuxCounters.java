package sys.storage.harness.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/** Reads what Linux counts about disk writes. All values are in bytes. */
final class LinuxCounters {

  private LinuxCounters() {}

  /** Linux charges a process a whole unit of the page cache, even if less reaches the disk. */
  static long written(BackgroundProcess process) {
    return read(process.pid() + "/io", "write_bytes:");
  }

  /** Returns what all disks have received, including the journals of their file systems. */
  static long writtenByMachine() {
    return read("vmstat", "pgpgout ") * 1024;
  }

  private static long read(String name, String label) {
    Path file = Path.of("/proc", name);
    try {
      return Files.readAllLines(file).stream()
          .filter(line -> line.startsWith(label))
          .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
          .findFirst()
          .orElseThrow(() -> new IOException("no line starts with " + label));
    } catch (IOException e) {
      throw new LaboratoryException(
          "cannot read %s: a member has exited, or this system is not Linux".formatted(file), e);
    }
  }
}
