package sys.storage.raft.node.backup;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.snapshot.EtcdctlSnapshotFormat;

/**
 * A file with consecutive entries of a log. Files may overlap: if archiving was interrupted, an
 * entry can be in two files.
 *
 * <p>Layout, big endian, with sizes in bytes: magic (8), version (4), records, and the SHA-256 of
 * all preceding bytes (32). Each record starts with its kind (1). An entry record holds a length
 * (4) and the entry as the log encodes it. A time record holds the creation time of the preceding
 * entry in milliseconds since 1970 (8).
 *
 * @param name the file name, which contains the folder and the first and last index
 */
record ArchivedLog(String name, long first, long last) {

  private static final long MAGIC = 0x52_41_46_54_4C_4F_47_53L; // RAFTLOGS
  private static final int VERSION = 1;
  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
  private static final int HASH_BYTES = 32;
  private static final byte ENTRY = 'E';
  private static final byte TIME = 'T';
  private static final Pattern NAME = Pattern.compile(".*/([0-9]{19})-([0-9]{19})\\.log");

  private static final Comparator<ArchivedLog> ORDER =
      Comparator.comparingLong(ArchivedLog::first).thenComparingLong(ArchivedLog::last);

  /** Receives the entries in order, each with the time at which the leader created it. */
  interface Taker {

    /** Returns whether the reader should continue. */
    boolean take(Entry entry, Instant committed) throws IOException;
  }

  /** Returns the folder of a cluster's log, given the folder of the cluster's backups. */
  static String folder(String backups) {
    return backups + "-log";
  }

  /** Parses a file name. Returns empty if the name is not that of an archived log file. */
  static Optional<ArchivedLog> parse(String name) {
    Matcher numbers = NAME.matcher(name);
    return numbers.matches()
        ? Optional.of(
            new ArchivedLog(
                name, Long.parseLong(numbers.group(1)), Long.parseLong(numbers.group(2))))
        : Optional.empty();
  }

  /** Lists the log files of a folder, sorted by their first index. */
  static List<ArchivedLog> list(BackupStore store, String folder) throws IOException {
    return store.list(folder).stream().flatMap(name -> parse(name).stream()).sorted(ORDER).toList();
  }

  /**
   * Passes the entries of the file to the taker.
   *
   * @return whether the taker wants more entries
   * @throws UnusableBackupException when the file is damaged
   */
  boolean read(BackupStore store, Taker taker) throws IOException {
    byte[] bytes = bytes(store);
    var waiting = new ArrayList<Entry>();
    ByteBuffer records =
        ByteBuffer.wrap(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES - HASH_BYTES);
    while (records.hasRemaining()) {
      if (records.get() == ENTRY) {
        byte[] encoded = new byte[records.getInt()];
        records.get(encoded);
        waiting.add(Entry.decode(encoded));
      } else {
        long newest = records.getLong();
        for (Entry entry : waiting) {
          // The time record applies to the last entry before it. The time of each earlier entry
          // follows from the difference between the two entries' log times.
          long earlier = waiting.getLast().logTimeMillis() - entry.logTimeMillis();
          if (!taker.take(entry, Instant.ofEpochMilli(newest - earlier))) {
            return false;
          }
        }
        waiting.clear();
      }
    }
    return true;
  }

  private byte[] bytes(BackupStore store) throws IOException {
    long size = store.size(name).orElseThrow(() -> new IOException(name + " no longer exists"));
    byte[] bytes = store.read(name, 0, Math.toIntExact(size));
    int covered = bytes.length - HASH_BYTES;
    if (covered < HEADER_BYTES || ByteBuffer.wrap(bytes).getLong() != MAGIC) {
      throw new UnusableBackupException(name + " is not an archived log file");
    }
    int version = ByteBuffer.wrap(bytes).getInt(Long.BYTES);
    if (version > VERSION) {
      throw new IOException(
          "%s has version %d, but this program reads only up to %d: use a newer release"
              .formatted(name, version, VERSION));
    }
    MessageDigest hash = EtcdctlSnapshotFormat.newHash();
    hash.update(bytes, 0, covered);
    if (!Arrays.equals(hash.digest(), Arrays.copyOfRange(bytes, covered, bytes.length))) {
      throw new UnusableBackupException(
          "%s is damaged: its checksum is wrong. Restore to a point in time before this file"
              .formatted(name));
    }
    return bytes;
  }

  /** Collects entries in memory until they are written as one file. Not thread-safe. */
  static final class Draft {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(bytes);
    private long first;
    private long last;

    boolean isEmpty() {
      return last == 0;
    }

    int sizeBytes() {
      return bytes.size();
    }

    /**
     * Appends entries that follow the ones already added.
     *
     * @param entries entries of a single term
     * @param lastCreated when the leader created the last of the entries
     */
    void add(List<Entry> entries, Instant lastCreated) {
      try {
        if (isEmpty()) {
          out.writeLong(MAGIC);
          out.writeInt(VERSION);
          first = entries.getFirst().index();
        }
        for (Entry entry : entries) {
          out.writeByte(ENTRY);
          out.writeInt(entry.size());
          out.write(entry.encoded());
        }
        out.writeByte(TIME);
        out.writeLong(lastCreated.toEpochMilli());
        last = entries.getLast().index();
      } catch (IOException impossible) {
        throw new UncheckedIOException(impossible);
      }
    }

    /** Writes the file. */
    ArchivedLog write(BackupStore store, String folder) throws IOException {
      var file = new ArchivedLog("%s/%019d-%019d.log".formatted(folder, first, last), first, last);
      byte[] content = bytes.toByteArray();
      byte[] hash = EtcdctlSnapshotFormat.newHash().digest(content);
      byte[] whole = Arrays.copyOf(content, content.length + HASH_BYTES);
      System.arraycopy(hash, 0, whole, content.length, HASH_BYTES);
      try (BackupStore.Upload upload = store.create(file.name())) {
        upload.write(whole);
        upload.finish();
      }
      return file;
    }
  }
}
