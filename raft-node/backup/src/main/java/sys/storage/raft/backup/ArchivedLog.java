package sys.storage.raft.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raft.backup.encryption.BackupKeys;
import sys.storage.raft.backup.encryption.DecryptionException;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.StoreException;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;

/**
 * A file with consecutive entries of a log. Its name says which entry it continues, and which entry
 * it ends with, so that files of different histories are never joined. Files may overlap: if
 * archiving was interrupted, an entry can be in two files.
 *
 * <p>Layout, big endian, with sizes in bytes: magic (8), version (4), records, and the SHA-256 of
 * all preceding bytes (32). Each record starts with its kind (1). An entry record holds a length
 * (4) and the entry as the log encodes it. A time record holds the creation time of the preceding
 * entry in milliseconds since 1970 (8).
 *
 * <p>The name is {@code CLUSTER-ID-log/FIRST-LAST.hHISTORY.tTERM-TIME.tTERM-TIME.OWNER.log}. The
 * two terms and log times identify the entry before FIRST, and the entry LAST. Two archivers may
 * write at once after a Kubernetes node was cut off; images up to 0.2.0 are not safe against that.
 * An encrypted file has the same layout inside, and its name ends with {@code .KEY.log.age}.
 *
 * @param name the file name, with its folder
 * @param history see {@link Manifest#history}. Two histories can share the first entry of a new
 *     term, so the link alone does not tell them apart
 * @param link absent if an earlier release wrote the file
 * @param key the {@link BackupKeys#label} if the file is encrypted
 */
record ArchivedLog(
    String name,
    long first,
    long last,
    long history,
    Optional<Link> link,
    Owner owner,
    Optional<String> key,
    long sizeBytes,
    Instant written) {

  /**
   * The place of a file in a history.
   *
   * @param previous the entry before the file's first one
   */
  record Link(LogMark previous, LogMark last) {}

  private static final long MAGIC = 0x52_41_46_54_4C_4F_47_53L; // RAFTLOGS
  private static final int VERSION = 1;
  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
  private static final int HASH_BYTES = 32;
  private static final byte ENTRY = 'E';
  private static final byte TIME = 'T';
  private static final String NUMBER = "([0-9]{1,18})";
  private static final String MARK = "\\.t" + NUMBER + "-" + NUMBER;
  private static final Pattern NAME =
      Pattern.compile(
          ".*/(0[0-9]{18})-(0[0-9]{18})(?:\\.h"
              + NUMBER
              + MARK
              + MARK
              + "(?:\\.([0-9a-f]+))?)?(?:\\.log|\\.("
              + BackupKeys.LABEL
              + ")\\.log\\.age)");

  /** Among files that begin with the same entry, the longest comes first. */
  private static final Comparator<ArchivedLog> ORDER =
      Comparator.comparingLong(ArchivedLog::history)
          .thenComparingLong(ArchivedLog::first)
          .thenComparingLong(file -> -file.last);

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
  private static Optional<ArchivedLog> parse(String name, BackupStore.Listed listed) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long first = Long.parseLong(parts.group(1));
    long last = Long.parseLong(parts.group(2));
    Optional<Link> link =
        Optional.ofNullable(parts.group(3))
            .map(_ -> new Link(mark(first - 1, parts, 4), mark(last, parts, 6)));
    Owner owner = Optional.ofNullable(parts.group(8)).map(Owner::new).orElse(Owner.NONE);
    long history = link.isPresent() ? Long.parseLong(parts.group(3)) : 0;
    return Optional.of(
        new ArchivedLog(
            name,
            first,
            last,
            history,
            link,
            owner,
            Optional.ofNullable(parts.group(9)),
            listed.sizeBytes(),
            listed.written()));
  }

  private static LogMark mark(long index, Matcher parts, int group) {
    return new LogMark(
        index, Long.parseLong(parts.group(group)), Long.parseLong(parts.group(group + 1)));
  }

  private static String text(LogMark mark) {
    return ".t%d-%d".formatted(mark.term(), mark.logTimeMillis());
  }

  /** Lists an owner's log files, sorted by their history and their first index. */
  static List<ArchivedLog> list(BackupStore store, String folder, Owner owner) throws IOException {
    return among(store.files(folder), owner);
  }

  /** As {@link #list}, for a listing that is at hand. */
  static List<ArchivedLog> among(Map<String, BackupStore.Listed> files, Owner owner) {
    return files.entrySet().stream()
        .flatMap(file -> parse(file.getKey(), file.getValue()).stream())
        .filter(file -> file.owner.shares(owner))
        .sorted(ORDER)
        .toList();
  }

  /** Reads the file, and returns the mark of one of its entries. */
  LogMark markAt(BackupStore store, long index) throws IOException {
    var found = new ArrayList<LogMark>();
    var _ = read(store, (entry, _) -> entry.index() != index || !found.add(LogMark.of(entry)));
    if (found.isEmpty()) {
      throw new UnusableBackupException("%s is damaged: it lacks entry %d".formatted(name, index));
    }
    return found.getFirst();
  }

  /**
   * Passes the entries of the file to the taker.
   *
   * @return whether the taker wants more entries
   * @throws UnusableBackupException when the file is damaged or inaccessible
   * @throws NoSuchFileException when the file has been merged or deleted since it was listed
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

  private byte[] content(BackupStore store) throws IOException {
    var file = new StoredFile(store, name);
    long size = file.size().orElseThrow(() -> new NoSuchFileException(name));
    byte[] stored = file.read(0, Math.toIntExact(size));
    if (key.isEmpty()) {
      return stored;
    }
    try (ReadableByteChannel plain =
        store.keys().reader(Channels.newChannel(new ByteArrayInputStream(stored)), name, key)) {
      return Channels.newInputStream(plain).readAllBytes();
    } catch (DecryptionException e) {
      throw UnusableBackupException.of(e);
    }
  }

  private byte[] bytes(BackupStore store) throws IOException {
    byte[] bytes = content(store);
    int covered = bytes.length - HASH_BYTES;
    if (covered < HEADER_BYTES || ByteBuffer.wrap(bytes).getLong() != MAGIC) {
      throw new UnusableBackupException(name + " is not an archived log file");
    }
    MessageDigest hash = EtcdctlSnapshotFormat.newHash();
    hash.update(bytes, 0, covered);
    if (!Arrays.equals(hash.digest(), Arrays.copyOfRange(bytes, covered, bytes.length))) {
      throw new UnusableBackupException(
          "%s is damaged: its checksum is wrong. Restore to a point in time before this file"
              .formatted(name));
    }
    // The version is read after the checksum, so that damage is not taken for a newer release.
    int version = ByteBuffer.wrap(bytes).getInt(Long.BYTES);
    if (version > VERSION) {
      throw new IOException(
          "%s has version %d, but this program reads only up to %d: use a newer release"
              .formatted(name, version, VERSION));
    }
    return bytes;
  }

  /** Collects entries in memory until they are written as one file. Not thread-safe. */
  static final class Draft {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(bytes);
    private final long history;
    private final LogMark previous;
    private LogMark last;

    /** Starts a file that continues the given entry. */
    Draft(long history, LogMark previous) {
      this.history = history;
      this.previous = previous;
      this.last = previous;
    }

    /** Returns the empty draft that follows this one. */
    Draft next() {
      return new Draft(history, last);
    }

    long history() {
      return history;
    }

    boolean isEmpty() {
      return last.equals(previous);
    }

    /** The last entry that was added, or else the one that the draft continues. */
    LogMark last() {
      return last;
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
        }
        for (Entry entry : entries) {
          out.writeByte(ENTRY);
          out.writeInt(entry.size());
          out.write(entry.encoded());
        }
        out.writeByte(TIME);
        out.writeLong(lastCreated.toEpochMilli());
        last = LogMark.of(entries.getLast());
      } catch (IOException impossible) {
        throw new UncheckedIOException(impossible);
      }
    }

    /** Writes the file, and returns its name. */
    String write(BackupStore store, String folder, Owner owner) throws IOException {
      BackupKeys keys = store.keys();
      String name =
          "%s/%019d-%019d.h%d%s%s%s%s"
              .formatted(
                  folder,
                  previous.index() + 1,
                  last.index(),
                  history,
                  text(previous),
                  text(last),
                  owner.suffix(),
                  keys.label().map(".%s.log.age"::formatted).orElse(".log"));
      byte[] content = bytes.toByteArray();
      var file = new ByteArrayOutputStream(content.length + HASH_BYTES);
      try (WritableByteChannel plain = keys.writer(Channels.newChannel(file))) {
        var _ = plain.write(ByteBuffer.wrap(content));
        var _ = plain.write(ByteBuffer.wrap(EtcdctlSnapshotFormat.newHash().digest(content)));
      }
      try {
        store.write(name, file.toByteArray());
      } catch (StoreException e) {
        // The name identifies the entries. An earlier attempt or a second archiver has stored them
        // in a bucket that allows no overwriting.
        if (e.kind() != StoreException.Kind.REFUSED || store.size(name).isEmpty()) {
          throw e;
        }
      }
      return name;
    }
  }
}
