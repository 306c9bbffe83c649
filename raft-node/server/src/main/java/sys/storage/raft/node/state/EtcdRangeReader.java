package sys.storage.raft.node.state;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntConsumer;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeRequest.SortOrder;
import sys.storage.raft.etcd.api.RangeRequest.SortTarget;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.EtcdFailure.Reason;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;

/** Answers range requests of the etcd API. */
public final class EtcdRangeReader {

  /**
   * The offset from internal revisions to etcd's. An empty store is at revision 0 internally, but
   * at revision 1 in etcd.
   */
  public static final long FIRST_REVISION = 1;

  /**
   * An upper bound on the encoding overhead of one key-value pair in a response, including a share
   * of the response's other fields.
   */
  private static final int MESSAGE_BYTES = 64;

  private static final ByteString TO_THE_END = ByteString.copyFrom(new byte[1]);

  private EtcdRangeReader() {}

  /** Reads or counts a range one slice at a time, starting after a key, all at one revision. */
  interface Slices {

    Keyspace.Slice read(KeyRange range, Optional<Key> after) throws EtcdFailure;

    Keyspace.Count count(KeyRange range, Optional<Key> after) throws EtcdFailure;
  }

  /** Converts a request's key and range end to a range. An inverted range contains no keys. */
  public static KeyRange range(ByteString key, ByteString end) throws EtcdFailure {
    if (end.isEmpty()) {
      return KeyRange.of(Key.of(key.toByteArray()));
    }
    if (end.size() > Key.MAX_BYTES) {
      throw new EtcdFailure(Reason.KEY_TOO_LONG);
    }
    return new KeyRange(
        Optional.of(Key.of(key.toByteArray())),
        end.equals(TO_THE_END) ? Optional.empty() : Optional.of(Key.of(end.toByteArray())));
  }

  /**
   * Reads a range while the state keeps changing. The range is read in slices, so that no write is
   * blocked for long.
   *
   * @param enough a size limit in bytes for the response, which applies only if the request limits
   *     the number of keys. The first key is always returned, whatever its size. Ignored if the
   *     request has a filter, or a sort order other than ascending keys
   * @param bytes called with the size of each key-value pair that is collected for the response;
   *     may throw to abort the read
   */
  public static RangeResponse read(
      KeyValueState state, RangeRequest request, int enough, IntConsumer bytes) throws EtcdFailure {
    long newest = state.revision();
    long revision = request.getRevision() > 0 ? request.getRevision() - FIRST_REVISION : newest;
    RangeResponse response =
        answer(
            request,
            new Slices() {
              @Override
              public Keyspace.Slice read(KeyRange range, Optional<Key> after) throws EtcdFailure {
                return found(
                    state.slice(range, after, OptionalLong.of(revision), Integer.MAX_VALUE));
              }

              @Override
              public Keyspace.Count count(KeyRange range, Optional<Key> after) throws EtcdFailure {
                return found(state.count(range, after, revision));
              }
            },
            enough,
            bytes);
    // Reports the revision from before the read, so that a watch from there misses no write.
    return response.toBuilder().setHeader(header(newest + FIRST_REVISION)).build();
  }

  /**
   * Finds the key at which to split a range so that the first part has about {@code bytes} bytes.
   *
   * @return the first key after that part; empty if the whole range fits into the part
   */
  public static Optional<ByteString> keyBehind(
      KeyValueState state, ByteString key, ByteString end, int bytes) throws EtcdFailure {
    KeyRange range = range(key, end);
    long left = bytes;
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice =
          found(state.slice(range, after, OptionalLong.empty(), Integer.MAX_VALUE));
      for (KeyValue item : slice.items()) {
        if (left <= 0) {
          return Optional.of(ByteString.copyFrom(item.key().bytes()));
        }
        left -= item.bytes();
      }
      after = slice.resumeAfter();
    } while (after.isPresent());
    return Optional.empty();
  }

  static <T> T found(StateReadResult<T> read) throws EtcdFailure {
    return switch (read) {
      case StateReadResult.Found<T>(T value, long _, long _) -> value;
      case StateReadResult.Compacted<T> _ -> throw new EtcdFailure(Reason.COMPACTED);
      case StateReadResult.Future<T> _ -> throw new EtcdFailure(Reason.FUTURE_REVISION);
    };
  }

  static ResponseHeader header(long etcdRevision) {
    return ResponseHeader.newBuilder().setRevision(etcdRevision).build();
  }

  /**
   * Returns the response to a range request within a transaction, without a header. No size limit
   * applies, so all members compute the same complete response.
   */
  static RangeResponse answer(RangeRequest request, Slices slices) throws EtcdFailure {
    return answer(request, slices, Integer.MAX_VALUE, _ -> {});
  }

  private static RangeResponse answer(
      RangeRequest request, Slices slices, int enough, IntConsumer bytes) throws EtcdFailure {
    KeyRange range = range(request.getKey(), request.getRangeEnd());
    long limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
    boolean whole = loadsWholeRange(request);
    long count = 0;
    long held = 0;
    List<KeyValue> found = new ArrayList<>();
    Optional<Key> after = Optional.empty();
    do {
      if (request.getCountOnly() || (!whole && found.size() > limit)) {
        Keyspace.Count counted = slices.count(range, after);
        count += counted.keys();
        after = counted.resumeAfter();
        continue;
      }
      Keyspace.Slice slice = slices.read(range, after);
      count += slice.items().size();
      for (KeyValue item : slice.items()) {
        if (whole || found.size() <= limit) {
          KeyValue kept =
              request.getKeysOnly() && !sortsByValue(request) ? item.withoutValue() : item;
          bytes.accept(kept.bytes());
          held += kept.bytes() + MESSAGE_BYTES;
          if (!whole && request.getLimit() > 0 && !found.isEmpty() && held > enough) {
            limit = Math.min(limit, found.size());
          }
          found.add(kept);
        }
      }
      after = slice.resumeAfter();
    } while (after.isPresent());
    found.removeIf(item -> !passes(request, item));
    sort(request, found);
    boolean more = found.size() > limit;
    var response = RangeResponse.newBuilder().setCount(count).setMore(more);
    for (KeyValue item : more ? found.subList(0, (int) limit) : found) {
      response.addKvs(message(request.getKeysOnly() ? item.withoutValue() : item));
    }
    return response.build();
  }

  /**
   * Whether the whole range must be loaded before the limit can be applied. That is the case if the
   * request has a filter, or a sort order other than ascending keys.
   */
  static boolean loadsWholeRange(RangeRequest request) {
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
   * Returns etcd's error message if a range cannot be read in {@linkplain EtcdRangePartReader
   * parts}, or empty if it can.
   */
  public static Optional<String> whyNotInParts(RangeRequest request) {
    if (request.getSortTarget() != SortTarget.KEY || !comesInOrder(request)) {
      return Optional.of("RangeStream does not support custom sort orders");
    }
    return isFiltered(request)
        ? Optional.of("RangeStream does not support revision filters")
        : Optional.empty();
  }

  private static boolean sortsByValue(RangeRequest request) {
    return request.getSortTarget() == SortTarget.VALUE;
  }

  private static boolean isFiltered(RangeRequest request) {
    return request.getMinModRevision() != 0
        || request.getMaxModRevision() != 0
        || request.getMinCreateRevision() != 0
        || request.getMaxCreateRevision() != 0;
  }

  private static boolean passes(RangeRequest request, KeyValue item) {
    return isWithin(
            item.modRevision() + FIRST_REVISION,
            request.getMinModRevision(),
            request.getMaxModRevision())
        && isWithin(
            item.createRevision() + FIRST_REVISION,
            request.getMinCreateRevision(),
            request.getMaxCreateRevision());
  }

  /** A bound of 0 means unbounded. */
  private static boolean isWithin(long revision, long least, long most) {
    return (least == 0 || revision >= least) && (most == 0 || revision <= most);
  }

  private static void sort(RangeRequest request, List<KeyValue> found) {
    Comparator<KeyValue> order =
        switch (request.getSortTarget()) {
          case KEY -> Comparator.comparing(KeyValue::key);
          case VERSION -> Comparator.comparingLong(KeyValue::version);
          case CREATE -> Comparator.comparingLong(KeyValue::createRevision);
          case MOD -> Comparator.comparingLong(KeyValue::modRevision);
          case VALUE ->
              Comparator.comparing(
                  item -> ByteString.copyFrom(item.value().bytes()),
                  ByteString.unsignedLexicographicalComparator());
          case UNRECOGNIZED ->
              throw new IllegalArgumentException("an unknown sort order passed validation");
        };
    if (request.getSortOrder() == SortOrder.DESCEND) {
      found.sort(Collections.reverseOrder(order));
    } else if (request.getSortTarget() != SortTarget.KEY) {
      found.sort(order);
    }
  }

  /** Converts a key-value pair to its etcd API message. */
  public static sys.storage.raft.etcd.api.KeyValue message(KeyValue item) {
    return sys.storage.raft.etcd.api.KeyValue.newBuilder()
        .setKey(ByteString.copyFrom(item.key().bytes()))
        .setValue(ByteString.copyFrom(item.value().bytes()))
        .setCreateRevision(item.createRevision() + FIRST_REVISION)
        .setModRevision(item.modRevision() + FIRST_REVISION)
        .setVersion(item.version())
        .setLease(item.lease())
        .build();
  }
}
