package sys.storage.raft.engine.state.etcd;

import java.util.Arrays;
import java.util.Optional;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.Values;
import sys.storage.raft.engine.state.read.RangeSource;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.TxnRequest;

/** Evaluates the comparisons of an etcd transaction. */
final class EtcdComparisons {

  private EtcdComparisons() {}

  static boolean allHold(TxnRequest txn, RangeSource source, int featureLevel) throws EtcdFailure {
    for (Compare compare : txn.getCompareList()) {
      if (!holds(
          compare,
          EtcdRangeReader.range(compare.getKey(), compare.getRangeEnd(), featureLevel),
          source)) {
        return false;
      }
    }
    return true;
  }

  private static boolean holds(Compare compare, KeyRange range, RangeSource source)
      throws EtcdFailure {
    boolean any = false;
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice =
          source.read(
              range, after, Values.neededIf(compare.getTarget() == Compare.CompareTarget.VALUE));
      for (KeyValue item : slice.items()) {
        any = true;
        if (!holds(compare, Optional.of(item))) {
          return false;
        }
      }
      after = slice.resumeAfter();
    } while (after.isPresent());
    // A value comparison always fails for a missing key.
    return any
        || (compare.getTarget() != Compare.CompareTarget.VALUE && holds(compare, Optional.empty()));
  }

  private static boolean holds(Compare compare, Optional<KeyValue> item) {
    int order =
        switch (compare.getTarget()) {
          case VERSION ->
              Long.compare(item.map(KeyValue::version).orElse(0L), compare.getVersion());
          case CREATE ->
              Long.compare(
                  item.map(it -> EtcdRevisions.toEtcd(it.createRevision())).orElse(0L),
                  compare.getCreateRevision());
          case MOD ->
              Long.compare(
                  item.map(it -> EtcdRevisions.toEtcd(it.modRevision())).orElse(0L),
                  compare.getModRevision());
          case LEASE -> Long.compare(item.map(KeyValue::lease).orElse(0L), compare.getLease());
          case VALUE ->
              Arrays.compareUnsigned(
                  item.orElseThrow().value().bytes(), compare.getValue().toByteArray());
          case UNRECOGNIZED -> 0;
        };
    return switch (compare.getResult()) {
      case EQUAL -> order == 0;
      case NOT_EQUAL -> order != 0;
      case GREATER -> order > 0;
      case LESS -> order < 0;
      case UNRECOGNIZED -> true;
    };
  }
}
