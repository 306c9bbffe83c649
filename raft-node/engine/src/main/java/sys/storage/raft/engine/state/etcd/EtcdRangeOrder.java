package sys.storage.raft.engine.state.etcd;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Values;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeRequest.SortOrder;
import sys.storage.raft.etcd.api.RangeRequest.SortTarget;
import sys.storage.raft.etcd.api.RangeResponse;

/** Interprets the sort order and the revision filters of an etcd range request. */
public final class EtcdRangeOrder {

  public static final String NO_SORTED_PARTS = "RangeStream does not support custom sort orders";

  private EtcdRangeOrder() {}

  /**
   * Whether all keys of the range must be looked at before the limit can be applied. That is the
   * case if the request has a filter, or a sort order other than ascending keys.
   */
  static boolean needsWholeRange(RangeRequest request) {
    return !comesInOrder(request) || isFiltered(request);
  }

  /** Whether the request has no sort order, or asks for ascending keys, as many clients do. */
  private static boolean comesInOrder(RangeRequest request) {
    return switch (request.getSortOrder()) {
      case NONE -> true;
      case ASCEND -> request.getSortTarget() == SortTarget.KEY;
      case DESCEND, UNRECOGNIZED -> false;
    };
  }

  /**
   * Whether a part is out of order. A sort target without an order sorts each part by itself, which
   * is right only if the part is the whole range.
   */
  public static boolean isMisordered(RangeRequest request, RangeResponse part) {
    return needsSorting(request) && (!part.hasHeader() || part.getMore());
  }

  /** A response needs the values to return them, or to be sorted by them. */
  static Values values(RangeRequest request) {
    return Values.neededIf(!request.getKeysOnly() || request.getSortTarget() == SortTarget.VALUE);
  }

  /** Whether the response lists its keys in another order than the store does. */
  static boolean needsSorting(RangeRequest request) {
    return request.getSortTarget() != SortTarget.KEY || !comesInOrder(request);
  }

  /**
   * Returns etcd's error message if a range cannot be read in {@linkplain EtcdRangePartReader
   * parts}, or empty if it can.
   */
  public static Optional<String> whyNotInParts(RangeRequest request) {
    if (!comesInOrder(request)) {
      return Optional.of(NO_SORTED_PARTS);
    }
    return isFiltered(request)
        ? Optional.of("RangeStream does not support revision filters")
        : Optional.empty();
  }

  private static boolean isFiltered(RangeRequest request) {
    return request.getMinModRevision() != 0
        || request.getMaxModRevision() != 0
        || request.getMinCreateRevision() != 0
        || request.getMaxCreateRevision() != 0;
  }

  static boolean passes(RangeRequest request, KeyValue item) {
    return isWithin(
            EtcdRevisions.toEtcd(item.modRevision()),
            request.getMinModRevision(),
            request.getMaxModRevision())
        && isWithin(
            EtcdRevisions.toEtcd(item.createRevision()),
            request.getMinCreateRevision(),
            request.getMaxCreateRevision());
  }

  /** A bound of 0 means unbounded. */
  private static boolean isWithin(long revision, long least, long most) {
    return (least == 0 || revision >= least) && (most == 0 || revision <= most);
  }

  /** Returns the order of the response. Ties are in ascending key order, in both directions. */
  static Comparator<KeyValue> of(RangeRequest request) {
    Comparator<KeyValue> order =
        switch (request.getSortTarget()) {
          case KEY -> Comparator.comparing(KeyValue::key);
          case VERSION -> Comparator.comparingLong(KeyValue::version);
          case CREATE -> Comparator.comparingLong(KeyValue::createRevision);
          case MOD -> Comparator.comparingLong(KeyValue::modRevision);
          case VALUE -> Comparator.comparing(item -> item.value().bytes(), Arrays::compareUnsigned);
          case UNRECOGNIZED ->
              throw new IllegalArgumentException("an unknown sort order passed validation");
        };
    return (request.getSortOrder() == SortOrder.DESCEND ? order.reversed() : order)
        .thenComparing(KeyValue::key);
  }
}
