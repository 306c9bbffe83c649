package sys.storage.harness.lab.members.overload;

import com.google.protobuf.ByteString;
import java.util.Random;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;

/** Numbered keys below a prefix, whose values have one size. */
record DataSet(String prefix, int keys, int valueBytes) {

  /** The largest value that all protocols take, also as JSON. */
  static final int LARGE_VALUE_BYTES = 1_000_000;

  private static final ByteString FILLING = ByteString.copyFromUtf8("v".repeat(LARGE_VALUE_BYTES));
  private static final int MAX_OPERATIONS = 128;
  private static final int BATCH_BYTES = 500_000;

  /** Large values go to so few keys that a load cannot fill the store, which would refuse puts. */
  private static final int KEYS_FOR_LARGE_VALUES = 8;

  /** A key and a value that a request may put. */
  record Write(String key, ByteString value) {}

  static ByteString value(int bytes) {
    return FILLING.substring(0, bytes);
  }

  String key(int number) {
    return prefix + Integer.toString(10_000_000 + number).substring(1);
  }

  String anyKey(Random random) {
    return key(random.nextInt(keys));
  }

  /** A value of the usual size, or now and then a large one. */
  Write anyWrite(Random random) {
    return random.nextInt(3) == 0
        ? new Write(key(random.nextInt(KEYS_FOR_LARGE_VALUES)), FILLING)
        : new Write(anyKey(random), value(valueBytes));
  }

  ByteString start() {
    return ByteString.copyFromUtf8(prefix);
  }

  ByteString end() {
    return ByteString.copyFromUtf8(prefix + ":"); // The character after the digits.
  }

  long bytes() {
    return (long) keys * valueBytes;
  }

  RangeRequest.Builder range() {
    return RangeRequest.newBuilder().setKey(start()).setRangeEnd(end());
  }

  DeleteRangeRequest.Builder delete() {
    return DeleteRangeRequest.newBuilder().setKey(start()).setRangeEnd(end());
  }

  WatchCreateRequest.Builder watch() {
    return WatchCreateRequest.newBuilder().setKey(start()).setRangeEnd(end());
  }

  int keysPerBatch() {
    return Math.clamp(BATCH_BYTES / valueBytes, 1, MAX_OPERATIONS);
  }

  int batches() {
    return Math.ceilDiv(keys, keysPerBatch());
  }

  /** One of the transactions that together put all keys. */
  TxnRequest batch(int number) {
    TxnRequest.Builder batch = TxnRequest.newBuilder();
    for (int key = number * keysPerBatch();
        key < Math.min(keys, (number + 1) * keysPerBatch());
        key++) {
      batch
          .addSuccessBuilder()
          .getRequestPutBuilder()
          .setKey(ByteString.copyFromUtf8(key(key)))
          .setValue(value(valueBytes));
    }
    return batch.build();
  }

  @Override
  public String toString() {
    return "%d values of %d bytes".formatted(keys, valueBytes);
  }
}
