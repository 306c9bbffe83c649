package sys.storage.raft.engine.standby.etcd;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Values;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;

/**
 * The result of comparing one page of the cluster's keys with the same range of an etcd.
 *
 * <p>etcd walks a range to its end to count the keys, whatever the limit. Each request therefore
 * ends where the cluster's page ends, which keeps a whole comparison linear. The ranges adjoin, and
 * the last one is open, so that they also cover the keys that only etcd has.
 *
 * @param keys the number of the cluster's keys in the page
 * @param shared how many of those keys etcd has too
 * @param bytes the size of those keys and their values
 * @param resumeAfter empty for the last page
 */
record KeyPageComparison(
    int keys, int shared, long bytes, List<String> differences, Optional<Key> resumeAfter) {
  /**
   * The number of slices in a page. The state's lock is free between slices. Four hold up to 2,048
   * keys, or about 1 MiB.
   */
  private static final int SLICES = 4;

  /**
   * The zero byte. It means the lowest key at the start of a range, and no limit at its end.
   * Appended to a key, it gives the next key.
   */
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /** The limit of a request that may return keys which the cluster does not have yet. */
  private static final int LIMIT_WITH_NEWER_KEYS = 2_048;

  /** In a request, this stands for etcd's newest revision. */
  private static final long NEWEST = 0;

  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();

  /**
   * Compares the page that follows a key.
   *
   * @throws EtcdFailure if the cluster no longer has the pinned revision
   */
  static KeyPageComparison of(
      PinnedRevision pinned, Optional<Key> after, EtcdClient etcd, long etcdRevision)
      throws IOException, InterruptedException, EtcdFailure {
    var ours = new ArrayDeque<KeyValue>();
    long bytes = 0;
    int slices = 0;
    Optional<Key> last = after;
    do {
      Keyspace.Slice slice = pinned.read(KeyRange.ALL, last, Values.NEEDED);
      for (var item : slice.items()) {
        ours.add(EtcdRangeReader.message(item));
        bytes += item.bytes();
      }
      last = slice.resumeAfter();
      slices++;
    } while (last.isPresent() && slices < SLICES && bytes < RangePage.MAX_BYTES);
    int keys = ours.size();
    RangeRequest.Builder range =
        RangeRequest.newBuilder()
            .setKey(behind(after))
            .setRangeEnd(behind(last))
            .setRevision(etcdRevision);
    var found = new Differences();
    int shared =
        etcdRevision == NEWEST
            ? compareWithLater(ours, EtcdRevisions.toEtcd(pinned.revision()), etcd, range, found)
            : compare(ours, etcd, range, found);
    return new KeyPageComparison(keys, shared, bytes, found.lines(), last);
  }

  /** Compares a page with etcd's newest keys, and reports only what later writes cannot explain. */
  static KeyPageComparison withNewest(PinnedRevision pinned, Optional<Key> after, EtcdClient etcd)
      throws IOException, InterruptedException, EtcdFailure {
    return of(pinned, after, etcd, NEWEST);
  }

  private static int compareWithLater(
      Deque<KeyValue> ours,
      long revision,
      EtcdClient etcd,
      RangeRequest.Builder range,
      Differences found)
      throws IOException, InterruptedException {
    int shared = 0;
    RangeResponse page;
    do {
      page = nextPage(etcd, range.setLimit(LIMIT_WITH_NEWER_KEYS));
      for (KeyValue theirs : page.getKvsList()) {
        while (!ours.isEmpty() && ORDER.compare(ours.getFirst().getKey(), theirs.getKey()) < 0) {
          ours.removeFirst();
        }
        if (theirs.getCreateRevision() > revision) {
          continue;
        }
        if (ours.isEmpty() || !ours.getFirst().getKey().equals(theirs.getKey())) {
          found.add(onlyIn(true, theirs));
          continue;
        }
        shared++;
        if (!isLaterVersion(ours.getFirst(), theirs, revision)) {
          difference(ours.getFirst(), theirs).ifPresent(how -> found.add(line(theirs, how)));
        }
      }
    } while (page.getMore() && !ours.isEmpty() && !found.isFull());
    return shared;
  }

  private static boolean isLaterVersion(KeyValue ours, KeyValue theirs, long revision) {
    return theirs.getModRevision() > revision
        && theirs.getCreateRevision() == ours.getCreateRevision()
        && theirs.getVersion() > ours.getVersion();
  }

  /** Reads a page, and moves the start of the range behind it. */
  private static RangeResponse nextPage(EtcdClient etcd, RangeRequest.Builder range)
      throws IOException, InterruptedException {
    RangeResponse page = etcd.range(range.build());
    if (page.getMore() && page.getKvsCount() == 0) {
      throw new IOException("etcd announced more keys, but sent none");
    }
    if (page.getMore()) {
      range.setKey(page.getKvsList().getLast().getKey().concat(ZERO));
    }
    return page;
  }

  private static ByteString behind(Optional<Key> key) {
    return key.map(it -> ByteString.copyFrom(it.next().bytes())).orElse(ZERO);
  }

  private static int compare(
      Deque<KeyValue> ours, EtcdClient etcd, RangeRequest.Builder range, Differences found)
      throws IOException, InterruptedException {
    int shared = 0;
    RangeResponse page;
    do {
      page = nextPage(etcd, range.setLimit(ours.size() + 1L));
      for (KeyValue theirs : page.getKvsList()) {
        while (!ours.isEmpty() && ORDER.compare(ours.getFirst().getKey(), theirs.getKey()) < 0) {
          found.add(onlyIn(false, ours.removeFirst()));
        }
        if (!ours.isEmpty() && ours.getFirst().getKey().equals(theirs.getKey())) {
          shared++;
          difference(ours.removeFirst(), theirs).ifPresent(how -> found.add(line(theirs, how)));
        } else {
          found.add(onlyIn(true, theirs));
        }
      }
    } while (page.getMore() && !found.isFull());
    ours.forEach(left -> found.add(onlyIn(false, left)));
    return shared;
  }

  /** Describes how two versions of a key differ. The text omits values, which may be secrets. */
  private static Optional<String> difference(KeyValue ours, KeyValue theirs) {
    String how;
    if (!ours.getValue().equals(theirs.getValue())) {
      how =
          "has different values, written at revision %d in the cluster and %d in etcd"
              .formatted(ours.getModRevision(), theirs.getModRevision());
    } else if (ours.getModRevision() != theirs.getModRevision()) {
      how = Differences.unequal("mod_revision", ours.getModRevision(), theirs.getModRevision());
    } else if (ours.getCreateRevision() != theirs.getCreateRevision()) {
      how =
          Differences.unequal(
              "create_revision", ours.getCreateRevision(), theirs.getCreateRevision());
    } else if (ours.getVersion() != theirs.getVersion()) {
      how = Differences.unequal("version", ours.getVersion(), theirs.getVersion());
    } else if (ours.getLease() != theirs.getLease()) {
      how =
          Differences.unequal(
              "the lease",
              Differences.lease(ours.getLease()),
              Differences.lease(theirs.getLease()));
    } else {
      return Optional.empty();
    }
    return Optional.of(how);
  }

  private static String onlyIn(boolean etcd, KeyValue item) {
    String lease =
        item.getLease() == 0 ? "" : ", with the lease " + Differences.lease(item.getLease());
    return line(item, Differences.onlyIn(etcd) + lease);
  }

  private static String line(KeyValue item, String how) {
    return "key " + Differences.quoted(item.getKey()) + " " + how;
  }
}
