package sys.storage.raft.node.backup;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.export.SnapshotOffer;
import sys.storage.raft.node.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.node.snapshot.TransferThrottle;

/** Takes a backup from a member, preferably a follower, and writes the backup to a store. */
public final class BackupTaker {

  private static final Logger log = LoggerFactory.getLogger(BackupTaker.class);

  /** Large enough for S3, which allows at most 10,000 parts per file. */
  private static final int PART_BYTES = 16 << 20;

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
      boolean startsHistory) {

    /** Requests a backup within the current {@link Manifest#history}. */
    public Order(
        String cluster, String name, String order, boolean scheduled, Owner owner, Quorum quorum) {
      this(cluster, name, order, scheduled, owner, quorum, false);
    }
  }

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
    String name = folder + "/" + order.name;
    Optional<Manifest> existing = Manifest.read(store, Manifest.file(name));
    if (existing.isPresent()) {
      if (existing.get().order().equals(order.order)) {
        return existing.get();
      }
      throw new IOException(
          "%s already exists in %s, taken at %s: choose another name"
              .formatted(name, store.describe(), existing.get().takenAt()));
    }
    before.prepare(folder);
    BackupFolder earlier = BackupFolder.read(store, folder);
    Manifest made = copy(order, name, earlier, source(order, clusterId, candidates, pace), pace);
    made.write(store);
    return made;
  }

  private Manifest copy(
      Order order, String name, BackupFolder earlier, Source source, TransferThrottle pace)
      throws IOException {
    // Round the time up, so that a restore to a slightly earlier time never starts from this
    // backup, which may contain later writes.
    Instant taken = clock.instant().plusMillis(1).truncatedTo(ChronoUnit.MILLIS);
    MessageDigest whole = EtcdctlSnapshotFormat.newHash();
    var parts = new ArrayList<String>();
    long size = 0;
    try (var in =
            new SnapshotDownloadStream(calls, source.member, source.offer, source.confirmed, pace);
        var _ = calls.hold(source.member, source.offer);
        BackupStore.Upload upload = store.create(name + Manifest.DATA)) {
      byte[] buffer = new byte[(int) Math.min(PART_BYTES, in.sizeBytes())];
      for (byte[] part = next(in, buffer); part.length > 0; part = next(in, buffer)) {
        whole.update(part);
        parts.add(sha256(part));
        size += part.length;
        upload.write(part);
      }
      upload.finish();
    }
    return new Manifest(
        Manifest.FORMAT,
        name,
        order.order,
        source.offer.clusterId(),
        source.offer.member(),
        source.offer.index(),
        source.offer.revision(),
        taken.toString(),
        order.scheduled,
        size,
        HexFormat.of().formatHex(whole.digest()),
        PART_BYTES,
        parts,
        source.offer.stateHash(),
        Optional.of(earlier.nextSequence()),
        Optional.of(order.startsHistory ? earlier.nextSequence() : earlier.history(order.owner)),
        Optional.of(order.owner.tag()).filter(tag -> !tag.isEmpty()),
        source.confirmed ? Optional.empty() : Optional.of(true));
  }

  /** Reuses the buffer: a new array for each part causes full garbage collections. */
  private static byte[] next(InputStream in, byte[] buffer) throws IOException {
    int length = in.readNBytes(buffer, 0, buffer.length);
    return length == buffer.length ? buffer : Arrays.copyOf(buffer, length);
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
        boolean confirmed = offer.confirmed().orElse(candidate.isCurrent());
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
