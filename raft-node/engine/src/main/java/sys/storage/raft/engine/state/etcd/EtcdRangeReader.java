package sys.storage.raft.engine.state.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.ResponseBuilder;
import sys.storage.raft.engine.state.command.EtcdChecks;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.read.LoadedRange;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.read.ReadableKeys;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.ResponseHeader;

/** Answers range requests of the etcd API. */
public final class EtcdRangeReader {

  /** A response may use half of the temporary files. {@link Reason#RESPONSE_TOO_LARGE} names it. */
  public static final int MAX_RESPONSE_BYTES = 500 << 20;

  static final EtcdRangeEncoder.Limits LIMITS =
      new EtcdRangeEncoder.Limits(MAX_RESPONSE_BYTES, 8 << 20);

  /** The memory for one slice, whose last key may have the largest value. */
  static final int SLICE_BYTES = 2 << 20;

  static final int BUFFER_BYTES = 64 << 10;

  private static final ByteString TO_THE_END = ByteString.copyFrom(new byte[1]);

  private EtcdRangeReader() {}

  /**
   * An encoded range response. The receiver must close {@code body}.
   *
   * @param etcdRevision the revision for the header. A watch from there misses no write
   * @param body all fields of the response except for the header
   */
  public record Encoded(long etcdRevision, Payload body) {}

  /** Converts a request's key and range end to a range. An inverted range contains no keys. */
  public static KeyRange range(ByteString key, ByteString end) throws EtcdFailure {
    return range(key, end, FeatureLevel.HIGHEST);
  }

  /** Converts the range of a command, with the limits of the feature level at which it runs. */
  static KeyRange range(ByteString key, ByteString end, int featureLevel) throws EtcdFailure {
    EtcdChecks.checkRange(key, end, featureLevel);
    Key from = Key.bound(key.toByteArray());
    return end.isEmpty()
        ? KeyRange.of(from)
        : new KeyRange(
            Optional.of(from),
            end.equals(TO_THE_END) ? Optional.empty() : Optional.of(Key.bound(end.toByteArray())));
  }

  /** Returns the internal revision that a request asks for, or empty for the newest. */
  static OptionalLong revision(RangeRequest request) {
    return request.getRevision() > 0
        ? OptionalLong.of(EtcdRevisions.fromEtcd(request.getRevision()))
        : OptionalLong.empty();
  }

  /**
   * Reads a range while the state keeps changing. A range of more than one slice may have to wait
   * for memory.
   *
   * @throws MemoryExhaustedException if that wait takes too long
   */
  public static Encoded read(ReadableKeys state, RangeRequest request, ResponseBuilder responses)
      throws EtcdFailure {
    Optional<Encoded> small = readOneSlice(state, request, responses.account());
    if (small.isPresent()) {
      return small.get();
    }
    int working = SLICE_BYTES + (EtcdRangeOrder.needsSorting(request) ? LIMITS.sortBytes() : 0);
    try (PinnedRevision source = found(state.pin(revision(request)))) {
      long newest = revision(request).isPresent() ? state.revision() : source.revision();
      Payload body =
          responses.<EtcdFailure>build(
              working,
              out ->
                  EtcdRangeEncoder.encode(
                      request, source, LIMITS, CodedOutputStream.newInstance(out, BUFFER_BYTES)));
      return new Encoded(EtcdRevisions.toEtcd(newest), body);
    }
  }

  /** Reads one key without ever waiting, or returns empty. An event loop may call this. */
  public static Optional<Encoded> readAtOnce(
      ReadableKeys state, RangeRequest request, MemoryAccount account) throws EtcdFailure {
    return isOneLookup(request)
        ? state.readAtOnce(() -> readOneSlice(state, request, account))
        : Optional.empty();
  }

  /** An older revision of a key may be at the end of a long chain of versions. */
  static boolean isOneLookup(RangeRequest request) {
    return request.getRangeEnd().isEmpty() && request.getRevision() <= 0;
  }

  /**
   * Answers without a reservation if one slice holds the whole range, as it does for most requests.
   * This is safe because the thread never waits while it holds the slice.
   */
  private static Optional<Encoded> readOneSlice(
      ReadableKeys state, RangeRequest request, MemoryAccount account) throws EtcdFailure {
    KeyRange range = range(request.getKey(), request.getRangeEnd());
    StateReadResult.Found<Keyspace.Slice> read =
        requireFound(state.slice(range, Optional.empty(), revision(request), Integer.MAX_VALUE));
    Optional<LoadedRange> whole = LoadedRange.of(range, read.value());
    if (whole.isEmpty()) {
      return Optional.empty();
    }
    long newest = revision(request).isPresent() ? state.revision() : read.revision();
    return encodeLoaded(
            whole.get().encodedBytes(),
            account,
            out -> EtcdRangeEncoder.encode(request, whole.get(), LIMITS, out))
        .map(body -> new Encoded(EtcdRevisions.toEtcd(newest), body));
  }

  @FunctionalInterface
  interface Encoding {
    void writeTo(CodedOutputStream out) throws IOException, EtcdFailure;
  }

  /** Encodes keys that are in memory, or returns empty if the account has no room for them. */
  static Optional<Payload> encodeLoaded(int mostBytes, MemoryAccount account, Encoding encoding)
      throws EtcdFailure {
    var bytes = new byte[mostBytes];
    var out = CodedOutputStream.newInstance(bytes);
    try {
      encoding.writeTo(out);
      return Optional.of(account.hold(bytes, 0, out.getTotalBytesWritten()));
    } catch (MemoryExhaustedException _) {
      return Optional.empty();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  public static <T> T found(StateReadResult<T> read) throws EtcdFailure {
    return requireFound(read).value();
  }

  private static <T> StateReadResult.Found<T> requireFound(StateReadResult<T> read)
      throws EtcdFailure {
    return switch (read) {
      case StateReadResult.Found<T> found -> found;
      case StateReadResult.Compacted<T> _ -> throw new EtcdFailure(Reason.COMPACTED);
      case StateReadResult.Future<T> _ -> throw new EtcdFailure(Reason.FUTURE_REVISION);
    };
  }

  static ResponseHeader header(long etcdRevision) {
    return ResponseHeader.newBuilder().setRevision(etcdRevision).build();
  }

  /** Converts a key-value pair to its etcd API message, which shares the immutable bytes. */
  public static sys.storage.raft.etcd.api.KeyValue message(KeyValue item) {
    return sys.storage.raft.etcd.api.KeyValue.newBuilder()
        .setKey(UnsafeByteOperations.unsafeWrap(item.key().bytes()))
        .setValue(UnsafeByteOperations.unsafeWrap(item.value().bytes()))
        .setCreateRevision(EtcdRevisions.toEtcd(item.createRevision()))
        .setModRevision(EtcdRevisions.toEtcd(item.modRevision()))
        .setVersion(item.version())
        .setLease(item.lease())
        .build();
  }
}
