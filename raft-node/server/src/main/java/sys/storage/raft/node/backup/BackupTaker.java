package sys.storage.raft.node.backup;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.node.backup.member.SnapshotOffer;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.node.snapshot.TransferThrottle;

/** Takes a backup from a member, preferably a follower, and writes the backup to a store. */
final class BackupTaker {

  private static final Logger log = LoggerFactory.getLogger(BackupTaker.class);

  /** Large enough for S3, which allows at most 10,000 parts per file. */
  private static final int PART_BYTES = 16 << 20;

  private final MemberAdminClient calls;
  private final BackupStore store;
  private final Clock clock;

  BackupTaker(MemberAdminClient calls, BackupStore store, Clock clock) {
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
  record Order(String cluster, String name, String order, boolean scheduled) {}

  private record Source(URI member, SnapshotOffer offer) {}

  /**
   * Takes the backup, unless the store already has the backup for this order.
   *
   * @param members {@code http://host:port} of the members' admin APIs
   * @return the manifest of the backup
   * @throws IOException when no member provides a snapshot, or the store rejects the backup
   */
  Manifest make(Order order, List<URI> members, TransferThrottle pace)
      throws IOException, InterruptedException {
    Source source = source(members, pace);
    String name = folder(order.cluster, source.offer.clusterId()) + "/" + order.name;
    Optional<Manifest> before = Manifest.read(store, Manifest.file(name));
    if (before.isPresent()) {
      if (before.get().order().equals(order.order)) {
        return before.get();
      }
      throw new IOException(
          "%s already exists in %s, taken at %s: choose another name"
              .formatted(name, store.describe(), before.get().takenAt()));
    }
    Manifest made = copy(order, name, source, pace);
    made.write(store);
    return made;
  }

  /**
   * Returns the folder for a cluster's backups. Clusters with the same name get different folders,
   * for example in two regions, or before and after a restore.
   */
  static String folder(String cluster, UUID id) {
    return cluster + "-" + id.toString().substring(0, 8);
  }

  private Manifest copy(Order order, String name, Source source, TransferThrottle pace)
      throws IOException {
    // Round the time up, so that a restore to a slightly earlier time never starts from this
    // backup, which may contain later writes.
    Instant taken = clock.instant().plusMillis(1).truncatedTo(ChronoUnit.MILLIS);
    MessageDigest whole = EtcdctlSnapshotFormat.newHash();
    var parts = new ArrayList<String>();
    long size = 0;
    try (var in = new SnapshotDownloadStream(calls, source.member, source.offer, pace);
        BackupStore.Upload upload = store.create(name + Manifest.DATA)) {
      byte[] buffer = new byte[PART_BYTES];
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
        source.offer.stateHash());
  }

  /** Reuses the buffer: a new array for each part causes full garbage collections. */
  private static byte[] next(InputStream in, byte[] buffer) throws IOException {
    int length = in.readNBytes(buffer, 0, buffer.length);
    return length == buffer.length ? buffer : Arrays.copyOf(buffer, length);
  }

  static String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(EtcdctlSnapshotFormat.newHash().digest(bytes));
  }

  /** Asks the members for a snapshot. The leader is asked last because it is busy with clients. */
  private Source source(List<URI> members, TransferThrottle pace)
      throws IOException, InterruptedException {
    record Candidate(URI member, boolean leads) {}
    var candidates = new ArrayList<Candidate>();
    var problems = new ArrayList<String>();
    for (URI member : members) {
      try {
        NodeStatus status = calls.status(member);
        if (status.state().equals(NodeStatus.ACTIVE)) {
          candidates.add(new Candidate(member, status.isLeader()));
        } else {
          problems.add("%s is %s".formatted(member, status.state()));
        }
      } catch (IOException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    // A member of an earlier release ignores the rate.
    String path = "/admin/backup?rate=" + pace.mebibytesPerSecond();
    candidates.sort(Comparator.comparing(Candidate::leads));
    for (Candidate candidate : candidates) {
      try {
        return new Source(
            candidate.member, calls.post(candidate.member, path, "", SnapshotOffer.class));
      } catch (MemberAdminClient.Refused e) {
        problems.add(
            e.isUnknownCall()
                ? candidate.member + " runs a release that does not support backups"
                : String.valueOf(e.getMessage()));
      } catch (IOException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
      log.info("trying another member: {}", problems.getLast());
    }
    throw new IOException("no member provided a snapshot: " + String.join("; ", problems));
  }
}
