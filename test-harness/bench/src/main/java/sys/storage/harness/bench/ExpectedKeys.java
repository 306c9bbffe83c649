package sys.storage.harness.bench;

import com.google.protobuf.ByteString;
import java.util.BitSet;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.PutRequest;

/** Remembers the last acknowledged write of each key of a large data set. Thread-safe. */
final class ExpectedKeys {

  static final ByteString FIRST = ByteString.copyFromUtf8("/registry/pods/");
  static final ByteString END = ByteString.copyFromUtf8("/registry/pods0");

  /** Gives all numbers nine digits, which is cheaper than formatting them. */
  private static final int NUMBER_OFFSET = 100_000_000;

  private final long[] revisions;
  private final int[] checksums;
  private final BitSet inDoubt = new BitSet();

  ExpectedKeys(int count) {
    this.revisions = new long[count];
    this.checksums = new int[count];
  }

  int count() {
    return revisions.length;
  }

  /** Consecutive numbers fall into different namespaces, so the keys do not arrive in order. */
  static ByteString key(int number) {
    return ByteString.copyFromUtf8(
        "/registry/pods/ns-" + (100 + number % 100) + "/pod-" + (NUMBER_OFFSET + number));
  }

  private static int number(ByteString key) {
    String text = key.toStringUtf8();
    return Integer.parseInt(text.substring(text.lastIndexOf('-') + 1)) - NUMBER_OFFSET;
  }

  synchronized void acknowledged(PutRequest put, long revision) {
    int number = number(put.getKey());
    if (revision > revisions[number]) {
      revisions[number] = revision;
      checksums[number] = checksum(put.getValue());
    }
  }

  /** A put that failed may still take effect, even after a later put of its key. */
  synchronized void failed(PutRequest put) {
    inDoubt.set(number(put.getKey()));
  }

  /**
   * Checks the whole content of a member. No write may be in progress.
   *
   * @throws LaboratoryException if a key is missing, or differs from its last acknowledged write
   */
  void verify(String member, Stream<KeyValue> content) {
    var seen = new BitSet();
    content.forEach(stored -> {
      int number = number(stored.getKey());
      seen.set(number);
      if (!matches(number, stored)) {
        throw new LaboratoryException(
            "%s holds %s at revision %d, which is not the write acknowledged at revision %d"
                .formatted(
                    member,
                    stored.getKey().toStringUtf8(),
                    stored.getModRevision(),
                    revisions[number]));
      }
    });
    if (seen.cardinality() < count()) {
      throw new LaboratoryException(
          "%s lacks %,d of %,d keys, such as %s"
              .formatted(
                  member,
                  count() - seen.cardinality(),
                  count(),
                  key(seen.nextClearBit(0)).toStringUtf8()));
    }
  }

  private synchronized boolean matches(int number, KeyValue stored) {
    return stored.getModRevision() == revisions[number]
        ? checksum(stored.getValue()) == checksums[number]
        : stored.getModRevision() > revisions[number] && inDoubt.get(number);
  }

  private static int checksum(ByteString value) {
    var checksum = new CRC32C();
    checksum.update(value.toByteArray());
    return (int) checksum.getValue();
  }
}
