package sys.storage.raft.engine.state.etcd;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.read.ReadableKeys;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;

/**
 * Estimates how much stored data an etcd command will read, before the command is proposed. A small
 * request can have a large reply and take long to execute. A member uses the estimate to let such
 * commands take turns. The estimate may be wrong, because the state can change in the meantime.
 */
public final class EtcdCommandCost {

  private static final int MOST = EtcdCommandDataBudget.MAX_BYTES;

  /** The most single keys that {@link #bytesAtOnce} looks up. */
  private static final int FEW_KEYS = 8;

  private final List<Read> reads = new ArrayList<>();

  private record Read(ByteString key, ByteString end, OptionalLong revision) {}

  /**
   * @param request a request that has passed validation
   */
  public EtcdCommandCost(MessageLite request) {
    add(request);
  }

  private void add(MessageLite request) {
    switch (request) {
      case PutRequest put when put.getPrevKv() -> add(put.getKey(), ByteString.EMPTY);
      case DeleteRangeRequest deletion
          when deletion.getPrevKv() || !deletion.getRangeEnd().isEmpty() ->
          add(deletion.getKey(), deletion.getRangeEnd());
      case RangeRequest range ->
          reads.add(new Read(range.getKey(), range.getRangeEnd(), EtcdRangeReader.revision(range)));
      case TxnRequest txn -> {
        for (Compare compare : txn.getCompareList()) {
          if (!compare.getRangeEnd().isEmpty()) {
            add(compare.getKey(), compare.getRangeEnd());
          }
        }
        txn.getSuccessList().forEach(this::add);
        txn.getFailureList().forEach(this::add);
      }
      case RequestOp operation -> {
        switch (operation.getRequestCase()) {
          case REQUEST_RANGE -> add(operation.getRequestRange());
          case REQUEST_PUT -> add(operation.getRequestPut());
          case REQUEST_DELETE_RANGE -> add(operation.getRequestDeleteRange());
          case REQUEST_TXN -> add(operation.getRequestTxn());
          case REQUEST_NOT_SET -> {}
        }
      }
      default -> {}
    }
  }

  private void add(ByteString key, ByteString end) {
    reads.add(new Read(key, end, OptionalLong.empty()));
  }

  /** Whether the command reads at most a few single keys. */
  private boolean readsLittle() {
    return reads.size() <= FEW_KEYS && Iterables.all(reads, read -> read.end().isEmpty());
  }

  /**
   * Returns whether an encoded command may take long, because it can touch any number of keys.
   * Never looks at the state.
   */
  public static boolean isUnbounded(ByteBuffer payload) {
    try {
      ByteBuffer command = CommandWithCaller.decode(payload).command();
      if (!EtcdCommand.isOne(command) || EtcdCommand.isPut(command)) {
        return false;
      }
      MessageLite request = EtcdCommand.decode(command);
      return request instanceof LeaseRevokeRequest || !new EtcdCommandCost(request).readsLittle();
    } catch (EtcdFailure | IllegalArgumentException _) {
      return false; // A malformed command is refused at once.
    }
  }

  /** Returns the estimate if that is possible quickly and without blocking. */
  public Optional<Long> bytesAtOnce(ReadableKeys state) {
    if (reads.isEmpty()) {
      return Optional.of(0L);
    }
    return readsLittle() ? state.readAtOnce(() -> Optional.of(bytes(state))) : Optional.empty();
  }

  /** Returns the estimate, which is at most the limit for one command. May block. */
  public long bytes(ReadableKeys state) {
    long bytes = 0;
    for (int i = 0; i < reads.size() && bytes < MOST; i++) {
      bytes += bytes(state, reads.get(i));
    }
    return Math.min(bytes, MOST);
  }

  /** Looks at one slice only. A range that is longer counts as the largest possible. */
  private static long bytes(ReadableKeys state, Read read) {
    try {
      KeyRange range = EtcdRangeReader.range(read.key(), read.end());
      Keyspace.Slice slice =
          EtcdRangeReader.found(
              state.slice(range, Optional.empty(), read.revision(), Integer.MAX_VALUE));
      return slice.resumeAfter().filter(last -> range.endsBehind(last.next())).isPresent()
          ? MOST
          : slice.items().stream().mapToLong(EtcdCommandCost::bytes).sum();
    } catch (EtcdFailure _) {
      return 0; // The command will be refused before it reads anything.
    }
  }

  private static long bytes(KeyValue item) {
    return Math.max(item.bytes(), EtcdCommandDataBudget.MIN_RETURNED_BYTES);
  }
}
