package sys.storage.raft.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.backup.encryption.BackupKeys;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.SnapshotOffer;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.StandaloneSnapshotFiles;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/** Takes a backup from a member, preferably a follower, and writes the backup to a store. */
public final class BackupTaker {

  private static final Logger log = LoggerFactory.getLogger(BackupTaker.class);

  private static final int COPY_BYTES = 64 << 10;

  private final BackupSource calls;
  private final BackupStore store;
  private final InstantSource clock;

  public BackupTaker(BackupSource calls, BackupStore store, InstantSource clock) {
    this.calls = calls;
    this.store = store;
    this.clock = clock;
  }

  /**
   * A request for one backup.
   *
   * @param cluster the prefix of the folder name
   * @param name the name of the backup within the folder
   * @param order the idempotency key. An existing backup with the same key is returned as the
   *     result. An existing backup with another key is never overwritten.
   * @param scheduled whether the backup may be deleted when its retention expires
   */
  public record Order(
      String cluster,
      String name,
      String order,
      boolean scheduled,
      Owner owner,
      Quorum quorum,
      boolean startsHistory) {}

  /**
   * What to do while no majority confirms that a member has every acknowledged write.
   *
   * @param patience how long to wait for a majority
   * @param isOptional whether to take an unconfirmed backup after that time, instead of failing
   */
  public record Quorum(Duration patience, boolean isOptional) {

    /** Long enough for an election. */
    static final Duration USUAL_PATIENCE = Duration.ofSeconds(10);

    static final Quorum REQUIRED = new Quorum(USUAL_PATIENCE, false);
  }

  /** Runs before the data of a backup is written. */
  @FunctionalInterface
  public interface Preparation {
    void prepare(String folder);
  }

  private record Source(String member, SnapshotOffer offer, boolean confirmed) {}

  /**
   * Takes the backup, unless the store already has the backup for this order.
   *
   * @param members {@code http://host:port} of the members' admin APIs
   * @return the manifest of the backup
   * @throws IOException when no member provides a snapshot, or the store rejects the backup
   */
  public Manifest make(Order order, List<String> members, TransferThrottle pace, Preparation before)
      throws IOException, InterruptedException {
    List<BackupCandidate> candidates = BackupCandidate.find(calls, members, order.quorum, clock);
    UUID clusterId = candidates.getFirst().standing().clusterId();
    String folder = BackupFolder.name(order.cluster, clusterId);
    var unfinished = new UnfinishedBackups(store);
    String name = folder + "/" + order.name;
    // A bucket may refuse to replace the data of an interrupted attempt.
    for (int attempt = 1; ; attempt++) {
      Optional<Manifest> existing = Manifest.read(store, Manifest.file(name));
      if (existing.isPresent() && existing.get().order().equals(order.order)) {
        return existing.get();
      }
      if (existing.isPresent()) {
        throw new IOException(
            "%s already exists in %s, taken at %s: choose another name"
                .formatted(name, store.describe(), existing.get().takenAt()));
      }
      if (unfinished.free(name)) {
        break;
      }
      name = folder + "/" + order.name + Manifest.RETRY + attempt;
    }
    unfinished.deleteAbandoned(folder, clock.instant());
    before.prepare(folder);
    BackupFolder earlier = BackupFolder.read(store, folder);
    Source source = source(order, clusterId, candidates, pace);
    try {
      unfinished.begin(name);
      Manifest made = copy(order, name, earlier, source, pace);
      made.write(store);
      unfinished.end(name);
      return made;
    } catch (IOException e) {
      unfinished.giveUp(name);
      throw e;
    }
  }

  private Manifest copy(
      Order order, String name, BackupFolder earlier, Source source, TransferThrottle pace)
      throws IOException {
    // Round the time up, so that a restore to a slightly earlier time never starts from this
    // backup, which may contain later writes.
    Instant taken = clock.instant().plusMillis(1).truncatedTo(ChronoUnit.MILLIS);
    BackupKeys keys = store.keys();
    DataUpload data;
    Optional<LogMark> lastEntry;
    try (var in =
            new SnapshotDownloadStream(calls, source.member, source.offer, source.confirmed, pace);
        var _ = calls.hold(source.member, source.offer);
        BackupStore.Upload upload = store.create(name + Manifest.DATA)) {
      data = new DataUpload(upload, in.sizeBytes());
      WritableByteChannel out = keys.writer(data);
      lastEntry = copyHeader(source.offer.clusterId(), in, out);
      byte[] buffer = new byte[COPY_BYTES];
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        var _ = out.write(ByteBuffer.wrap(buffer, 0, length));
      }
      out.close();
    }
    return new Manifest(
        keys.encrypts() ? Manifest.ENCRYPTED_FORMAT : Manifest.FORMAT,
        name,
        order.order,
        source.offer.clusterId(),
        source.offer.member(),
        source.offer.index(),
        source.offer.revision(),
        taken.toString(),
        order.scheduled,
        data.sizeBytes(),
        data.sha256(),
        DataUpload.PART_BYTES,
        data.parts(),
        source.offer.stateHash(),
        Optional.of(earlier.nextSequence()),
        Optional.of(order.startsHistory ? earlier.nextSequence() : earlier.history(order.owner)),
        Optional.of(order.owner.tag()).filter(tag -> !tag.isEmpty()),
        source.confirmed ? Optional.empty() : Optional.of(true),
        lastEntry,
        keys.label());
  }

  /** Returns the snapshot's last entry, or empty if its header is of a later release. */
  private static Optional<LogMark> copyHeader(
      UUID clusterId, InputStream in, WritableByteChannel out) throws IOException {
    StandaloneSnapshotFiles.Parts copying =
        (_, length) -> {
          byte[] bytes = in.readNBytes(length);
          var _ = out.write(ByteBuffer.wrap(bytes));
          return bytes;
        };
    try {
      return Optional.of(LogMark.of(StandaloneSnapshotFiles.metadata(clusterId, copying)));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  static String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(EtcdctlSnapshotFormat.newHash().digest(bytes));
  }

  /** Asks the candidates for a snapshot, until one provides a snapshot that the order allows. */
  private Source source(
      Order order, UUID clusterId, List<BackupCandidate> candidates, TransferThrottle pace)
      throws IOException, InterruptedException {
    var problems = new ArrayList<String>();
    for (BackupCandidate candidate : candidates) {
      try {
        SnapshotOffer offer = calls.offer(candidate.member(), pace.mebibytesPerSecond());
        // The member may have restarted since it was confirmed, so its own word counts.
        boolean confirmed = offer.confirmed();
        if (!offer.clusterId().equals(clusterId)) {
          problems.add("%s belongs to cluster %s".formatted(candidate.member(), offer.clusterId()));
        } else if (confirmed || order.quorum.isOptional()) {
          return new Source(candidate.member(), offer, confirmed);
        } else {
          problems.add(candidate.member() + " has lost its leader");
        }
      } catch (IOException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
      log.info("trying another member: {}", problems.getLast());
    }
    throw new IOException("no member provided a snapshot: " + String.join("; ", problems));
  }
}
