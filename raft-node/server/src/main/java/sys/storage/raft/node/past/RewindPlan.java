package sys.storage.raft.node.past;

import com.google.protobuf.ByteString;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.node.etcdlink.StoreCalls;
import sys.storage.raft.node.inspection.PastKeys;
import sys.storage.raft.node.standby.etcd.EtcdClient;
import sys.storage.raft.node.state.command.KeyText;

/**
 * The writes that make a prefix as it was. They wait in a file, because a rewind's own writes can
 * push the past out of the history. The file has no name, so a killed command leaves no values
 * behind.
 *
 * <p>Each write is stored as an {@link Event} whose modification revision is the one that the key
 * must still have.
 */
public final class RewindPlan implements AutoCloseable {
  private static final int BATCH_WRITES = 128;
  private static final int BATCH_BYTES = 256 << 10;

  private final FileChannel file;
  private long size;

  public RewindPlan() throws IOException {
    file =
        FileChannel.open(
            Files.createTempFile("rewind", ""),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
  }

  /** Plans the writes, and reports each key that differs. */
  public void compare(
      ByteString prefix,
      PastKeys past,
      PastKeys present,
      boolean overwrite,
      Difference.Listener listener)
      throws IOException, InterruptedException {
    var out = new BufferedOutputStream(Channels.newOutputStream(file));
    var oldKeys = new KeyCursor(past, prefix);
    var newKeys = new KeyCursor(present, prefix);
    while (oldKeys.peek().isPresent() || newKeys.peek().isPresent()) {
      ByteString key =
          Stream.concat(oldKeys.peek().stream(), newKeys.peek().stream())
              .min(ByteString.unsignedLexicographicalComparator())
              .orElseThrow();
      Optional<KeyValue> then = oldKeys.take(key);
      Optional<KeyValue> now = newKeys.take(key);
      Optional<Difference> difference = Difference.between(then, now, overwrite);
      if (difference.isPresent()) {
        listener.found(difference.get(), key);
      }
      if (difference.filter(Difference::writes).isPresent()) {
        Event.newBuilder()
            .setType(then.isPresent() ? Event.EventType.PUT : Event.EventType.DELETE)
            .setKv(
                KeyValue.newBuilder()
                    .setKey(key)
                    .setValue(then.map(KeyValue::getValue).orElse(ByteString.EMPTY))
                    .setModRevision(now.map(KeyValue::getModRevision).orElse(0L)))
            .build()
            .writeDelimitedTo(out);
        size++;
      }
    }
    out.flush();
  }

  /** The number of planned writes. */
  public long size() {
    return size;
  }

  /** Writes in transactions, and reports the keys that have changed since the comparison. */
  public void apply(StoreCalls store, Difference.Listener conflicts, LongConsumer progress)
      throws IOException, InterruptedException {
    var in = new BufferedInputStream(Channels.newInputStream(file.position(0)));
    var batch = new ArrayList<Event>();
    int bytes = 0;
    for (long read = 1; read <= size; read++) {
      batch.add(Event.parseDelimitedFrom(in));
      bytes += batch.getLast().getSerializedSize();
      if (batch.size() == BATCH_WRITES || bytes >= BATCH_BYTES || read == size) {
        write(store, batch, conflicts);
        progress.accept(read);
        batch.clear();
        bytes = 0;
      }
    }
  }

  private static void write(StoreCalls store, List<Event> batch, Difference.Listener conflicts)
      throws IOException, InterruptedException {
    ByteString first = batch.getFirst().getKv().getKey();
    try {
      if (store.call(KVGrpc.getTxnMethod(), transaction(batch)).getSucceeded()) {
        return;
      }
    } catch (EtcdClient.TooLarge e) {
      if (batch.size() == 1) {
        throw new IOException(
            "%s is too large for a transaction: restore it with etcdctl put"
                .formatted(KeyText.of(first)),
            e);
      }
    }
    if (batch.size() > 1) {
      write(store, batch.subList(0, batch.size() / 2), conflicts);
      write(store, batch.subList(batch.size() / 2, batch.size()), conflicts);
    } else if (!isDone(store, batch.getFirst())) {
      conflicts.found(Difference.CONFLICT, first);
    }
  }

  /** A comparison also fails if an earlier attempt has succeeded, and its answer was lost. */
  private static boolean isDone(StoreCalls store, Event write)
      throws IOException, InterruptedException {
    Optional<KeyValue> wanted =
        Optional.of(write.getKv()).filter(_ -> write.getType() == Event.EventType.PUT);
    RangeResponse found =
        store.call(
            KVGrpc.getRangeMethod(),
            RangeRequest.newBuilder().setKey(write.getKv().getKey()).build());
    return Difference.between(wanted, found.getKvsList().stream().findFirst(), false).isEmpty();
  }

  private static TxnRequest transaction(List<Event> batch) {
    var transaction = TxnRequest.newBuilder();
    for (Event write : batch) {
      KeyValue key = write.getKv();
      transaction
          .addCompareBuilder()
          .setKey(key.getKey())
          .setTarget(Compare.CompareTarget.MOD)
          .setModRevision(key.getModRevision());
      if (write.getType() == Event.EventType.PUT) {
        transaction
            .addSuccessBuilder()
            .getRequestPutBuilder()
            .setKey(key.getKey())
            .setValue(key.getValue());
      } else {
        transaction.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(key.getKey());
      }
    }
    return transaction.build();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
