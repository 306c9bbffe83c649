package sys.storage.raft.engine.state.etcd;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.ResponseBuilder;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader.Encoded;
import sys.storage.raft.engine.state.read.LoadedRange;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.read.RangeSource;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.ResponseOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;

/**
 * Answers an etcd transaction that only reads, without the log. All comparisons and ranges see one
 * pinned revision, so the state can keep changing meanwhile.
 */
public final class EtcdTxnReader implements AutoCloseable {

  /** A response up to this size is built without a reservation, as for a range of one slice. */
  private static final int SMALL_BYTES = 256 << 10;

  /** To look up so many keys takes less time than to parse their request. */
  private static final int FEW_LOOKUPS = 128;

  private static final int COUNTER_BYTES = 256;

  private final ReadableState state;
  private final PinnedRevision newest;
  private final List<PinnedRevision> older = new ArrayList<>(0);
  private final ResponseHeader header;

  private record Read(RangeRequest request, RangeSource source) {}

  private record Loaded(List<Read> reads, int encodedBytes) {}

  private EtcdTxnReader(ReadableState state) throws EtcdFailure {
    this.state = state;
    this.newest = EtcdRangeReader.found(state.pin(OptionalLong.empty()));
    this.header = EtcdRangeReader.header(EtcdRevisions.toEtcd(newest.revision()));
  }

  /**
   * Whether both branches consist of ranges. As in etcd, a nested transaction counts as a write.
   */
  public static boolean onlyReads(TxnRequest txn) {
    return allMatch(txn, RequestOp::hasRequestRange);
  }

  /**
   * Whether a member may answer from stale data. Unlike etcd, a transaction without ranges is
   * linearizable, because its client has not asked for less.
   */
  public static boolean isSerializable(TxnRequest txn) {
    return txn.getSuccessCount() + txn.getFailureCount() > 0
        && allMatch(txn, it -> it.getRequestRange().getSerializable());
  }

  /** Returns the key of a transaction's first range, or no bytes if it has no range. */
  public static ByteString firstKey(TxnRequest txn) {
    List<RequestOp> branch =
        txn.getSuccessCount() > 0 ? txn.getSuccessList() : txn.getFailureList();
    return branch.isEmpty() ? ByteString.EMPTY : branch.getFirst().getRequestRange().getKey();
  }

  private static boolean allMatch(TxnRequest txn, Predicate<RequestOp> condition) {
    return Iterables.all(txn.getSuccessList(), condition::test)
        && Iterables.all(txn.getFailureList(), condition::test);
  }

  /**
   * Checks the caller's permissions, and answers. A large response may have to wait for memory.
   *
   * @throws MemoryExhaustedException if that wait takes too long
   */
  public static Encoded read(
      ReadableState state, TxnRequest txn, Caller caller, ResponseBuilder responses)
      throws EtcdFailure {
    CommandAuthorizer.checkReads(txn, caller, state.rights());
    try (var reader = new EtcdTxnReader(state)) {
      return new Encoded(reader.header.getRevision(), reader.read(txn, responses));
    }
  }

  /** Reads a few small keys without ever waiting, or returns empty. An event loop may call this. */
  public static Optional<Encoded> readAtOnce(
      ReadableState state, TxnRequest txn, Caller caller, MemoryAccount account)
      throws EtcdFailure {
    if (!isFewLookups(txn)) {
      return Optional.empty();
    }
    CommandAuthorizer.checkReads(txn, caller, state.rights());
    return state.readAtOnce(() -> {
      try (var reader = new EtcdTxnReader(state)) {
        boolean succeeded = EtcdComparisons.allHold(txn, reader.newest, FeatureLevel.HIGHEST);
        return reader
            .readSmall(succeeded, reader.reads(txn, succeeded), account)
            .map(body -> new Encoded(reader.header.getRevision(), body));
      }
    });
  }

  private static boolean isFewLookups(TxnRequest txn) {
    return txn.getCompareCount() + txn.getSuccessCount() + txn.getFailureCount() <= FEW_LOOKUPS
        && Iterables.all(txn.getCompareList(), compare -> compare.getRangeEnd().isEmpty())
        && allMatch(txn, it -> EtcdRangeReader.isOneLookup(it.getRequestRange()));
  }

  private List<Read> reads(TxnRequest txn, boolean succeeded) throws EtcdFailure {
    var reads = new ArrayList<Read>();
    for (RequestOp operation : succeeded ? txn.getSuccessList() : txn.getFailureList()) {
      reads.add(new Read(operation.getRequestRange(), source(operation.getRequestRange())));
    }
    return reads;
  }

  private Payload read(TxnRequest txn, ResponseBuilder responses) throws EtcdFailure {
    boolean succeeded = EtcdComparisons.allHold(txn, newest, FeatureLevel.HIGHEST);
    List<Read> reads = reads(txn, succeeded);
    Optional<Payload> small = readSmall(succeeded, reads, responses.account());
    if (small.isPresent()) {
      return small.get();
    }
    boolean sorts = reads.stream().anyMatch(read -> EtcdRangeOrder.needsSorting(read.request()));
    return responses.<EtcdFailure>build(
        EtcdRangeReader.SLICE_BYTES + (sorts ? EtcdRangeReader.LIMITS.sortBytes() : 0),
        out ->
            encode(
                succeeded,
                reads,
                CodedOutputStream.newInstance(out, EtcdRangeReader.BUFFER_BYTES)));
  }

  private RangeSource source(RangeRequest request) throws EtcdFailure {
    long revision = EtcdRangeReader.revision(request).orElse(newest.revision());
    if (revision > newest.revision()) {
      throw new EtcdFailure(EtcdFailure.Reason.FUTURE_REVISION);
    }
    if (revision == newest.revision()) {
      return newest;
    }
    older.add(EtcdRangeReader.found(state.pin(OptionalLong.of(revision))));
    return older.getLast();
  }

  private Optional<Payload> readSmall(boolean succeeded, List<Read> reads, MemoryAccount account)
      throws EtcdFailure {
    // No reservation covers the loaded keys, so the thread must not wait for the lock between
    // reads.
    Optional<Loaded> loaded = state.read(() -> load(reads));
    if (loaded.isEmpty()) {
      return Optional.empty();
    }
    return EtcdRangeReader.encodeLoaded(
        loaded.get().encodedBytes(), account, out -> encode(succeeded, loaded.get().reads(), out));
  }

  /** Returns empty if the ranges are too large, or if a read fails. */
  private static Optional<Loaded> load(List<Read> reads) {
    var loaded = new ArrayList<Read>(reads.size());
    int size = Short.BYTES; // for the field "succeeded"
    try {
      for (Read read : reads) {
        KeyRange range =
            EtcdRangeReader.range(read.request().getKey(), read.request().getRangeEnd());
        Optional<LoadedRange> whole =
            LoadedRange.of(
                range,
                read.source().read(range, Optional.empty(), EtcdRangeOrder.values(read.request())));
        size += whole.map(LoadedRange::encodedBytes).orElse(0);
        if (whole.isEmpty() || size > SMALL_BYTES) {
          return Optional.empty();
        }
        loaded.add(new Read(read.request(), whole.get()));
      }
      return Optional.of(new Loaded(loaded, size));
    } catch (EtcdFailure _) {
      return Optional.empty();
    }
  }

  /** Encodes each range twice, because the size of a nested message precedes its bytes. */
  private void encode(boolean succeeded, List<Read> reads, CodedOutputStream out)
      throws IOException, EtcdFailure {

    var counter = CodedOutputStream.newInstance(OutputStream.nullOutputStream(), COUNTER_BYTES);
    TxnResponse.newBuilder().setSucceeded(succeeded).build().writeTo(out);
    for (Read read : reads) {
      int before = counter.getTotalBytesWritten();
      encode(read, counter);
      if (counter.getTotalBytesWritten() >= EtcdRangeReader.LIMITS.responseBytes()) {
        throw new EtcdFailure(EtcdFailure.Reason.RESPONSE_TOO_LARGE);
      }
      int size = counter.getTotalBytesWritten() - before;
      int field = ResponseOp.RESPONSE_RANGE_FIELD_NUMBER;
      int prefix =
          CodedOutputStream.computeTagSize(field) + CodedOutputStream.computeUInt32SizeNoTag(size);
      begin(TxnResponse.RESPONSES_FIELD_NUMBER, prefix + size, out);
      begin(field, size, out);
      encode(read, out);
    }
    out.flush();
  }

  private void encode(Read read, CodedOutputStream out) throws IOException, EtcdFailure {
    out.writeMessage(RangeResponse.HEADER_FIELD_NUMBER, header);
    EtcdRangeEncoder.encode(read.request(), read.source(), EtcdRangeReader.LIMITS, out);
  }

  private static void begin(int field, int size, CodedOutputStream out) throws IOException {
    out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    out.writeUInt32NoTag(size);
  }

  @Override
  public void close() {
    newest.close();
    older.forEach(PinnedRevision::close);
  }
}
