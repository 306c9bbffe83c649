package sys.storage.raft.tools.past;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.KeyChange;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;
import sys.storage.raft.etcdlink.StoreCalls;

/** Writes the batches of a rewind as transactions, and notes the revisions that they get. */
public final class BatchWriter {

  private final StoreCalls store;
  private final Past past;
  private final Consumer<ByteString> conflicts;
  private final Revisions written = new Revisions();
  private long lastSeen;

  /**
   * @param present the revision with which the past was compared
   * @param conflicts is told of each key that a client has changed since then
   */
  public BatchWriter(StoreCalls store, Past past, long present, Consumer<ByteString> conflicts) {
    this.store = store;
    this.past = past;
    this.lastSeen = present;
    this.conflicts = conflicts;
  }

  /** The revisions so far, which hold no write of any other client. */
  public Revisions written() {
    return written;
  }

  void write(List<Event> batch) throws IOException, InterruptedException {
    ByteString first = batch.getFirst().getKv().getKey();
    try {
      if (commit(batch)) {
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
      write(batch.subList(0, batch.size() / 2));
      write(batch.subList(batch.size() / 2, batch.size()));
    } else if (!isDone(batch.getFirst())) {
      conflicts.accept(first);
    }
  }

  private boolean commit(List<Event> batch) throws IOException, InterruptedException {
    long repetitions = store.repetitions();
    TxnResponse response = store.call(KVGrpc.getTxnMethod(), transaction(batch));
    long before = lastSeen;
    lastSeen = response.getHeader().getRevision();
    OptionalLong revision = OptionalLong.empty();
    if (response.getSucceeded()) {
      revision = OptionalLong.of(lastSeen);
    } else if (store.repetitions() > repetitions) {
      revision = lostAttempt(batch, before);
    }
    revision.ifPresent(written::add);
    return revision.isPresent();
  }

  /** Finds the revision of an attempt whose answer was lost, which has exactly the batch. */
  private OptionalLong lostAttempt(List<Event> batch, long after) throws InterruptedException {
    Map<ByteString, Event> byKey =
        batch.stream().collect(Collectors.toMap(it -> it.getKv().getKey(), it -> it));
    var matches = new TreeMap<Long, Long>();
    try {
      past.replay(
          ByteString.EMPTY,
          after,
          lastSeen,
          change ->
              matches.merge(
                  change.getRevision(),
                  isOf(change, Optional.ofNullable(byKey.get(change.getKey())))
                      ? 1L
                      : -batch.size(),
                  Long::sum));
    } catch (IOException _) {
      // The keys are then checked one by one, and the undo leaves them out.
      return OptionalLong.empty();
    }
    return matches.entrySet().stream()
        .filter(it -> it.getValue() == batch.size())
        .mapToLong(Map.Entry::getKey)
        .findFirst();
  }

  private static boolean isOf(KeyChange change, Optional<Event> write) {
    boolean puts =
        change.getKind() == KeyChange.Kind.CREATED || change.getKind() == KeyChange.Kind.UPDATED;
    return write
        .filter(it -> puts == (it.getType() == Event.EventType.PUT))
        .filter(it -> !puts || it.getKv().getValue().equals(change.getValue()))
        .isPresent();
  }

  /** A key that already has the wanted value is no conflict, whoever has written it. */
  private boolean isDone(Event write) throws IOException, InterruptedException {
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
}
