package sys.storage.raft.engine.store.query;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.state.command.ByteReader;
import sys.storage.raft.engine.state.command.ByteWriter;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.StateReadResult;

/** Encodes the HTTP API's request for a page, and the leader's reply. */
public final class PageCodec {
  private static final int FOUND = 1;
  private static final int COMPACTED = 2;
  private static final int FUTURE = 3;
  private static final int EXPECTED_BYTES = 256;

  private PageCodec() {}

  static void write(RangeQuery query, ByteWriter out) {
    writeKey(query.prefix(), out);
    writeKey(query.after(), out);
    out.number(query.limit()).octet(query.revision().isPresent() ? 1 : 0);
    query.revision().ifPresent(out::number);
  }

  static RangeQuery readQuery(ByteReader in) {
    return new RangeQuery(
        readKey(in),
        readKey(in),
        (int) in.number(),
        in.octet() == 0 ? OptionalLong.empty() : OptionalLong.of(in.number()));
  }

  static ByteString encode(StateReadResult<RangePage> result) {
    var out = new ByteWriter(EXPECTED_BYTES);
    switch (result) {
      case StateReadResult.Found<RangePage>(RangePage page, long revision, long index) -> {
        writePage(page, out.octet(FOUND));
        out.number(revision).number(index);
      }
      case StateReadResult.Compacted<RangePage>(long requested, long oldest) ->
          out.octet(COMPACTED).number(requested).number(oldest);
      case StateReadResult.Future<RangePage>(long requested, long newest) ->
          out.octet(FUTURE).number(requested).number(newest);
    }
    return UnsafeByteOperations.unsafeWrap(out.toBytes());
  }

  /**
   * Decodes the reply to a query for a key or a page.
   *
   * @throws EtcdFailure if the leader has refused the query
   */
  public static StateReadResult<RangePage> decode(byte[] reply) throws EtcdFailure {
    var in = new ByteReader(ByteBuffer.wrap(reply).position(EtcdCommand.responseAt(reply)));
    int type = in.octet();
    return switch (type) {
      case FOUND -> new StateReadResult.Found<>(readPage(in), in.number(), in.number());
      case COMPACTED -> new StateReadResult.Compacted<>(in.number(), in.number());
      case FUTURE -> new StateReadResult.Future<>(in.number(), in.number());
      default -> throw new IllegalArgumentException("result type %d is unknown".formatted(type));
    };
  }

  private static void writePage(RangePage page, ByteWriter out) {
    out.number(page.items().size());
    for (KeyValue item : page.items()) {
      out.block(item.key().bytes()).block(item.value().bytes());
      out.number(item.createRevision()).number(item.modRevision());
      out.number(item.version()).number(item.lease());
    }
    writeKey(page.resumeAfter(), out);
  }

  private static RangePage readPage(ByteReader in) {
    var items = new ArrayList<KeyValue>();
    for (long left = in.number(); left > 0; left--) {
      Key key = Key.of(in.block());
      Value value = Value.of(in.block());
      items.add(new KeyValue(key, value, in.number(), in.number(), in.number(), in.number()));
    }
    return new RangePage(items, readKey(in));
  }

  private static void writeKey(Optional<Key> key, ByteWriter out) {
    out.octet(key.isPresent() ? 1 : 0);
    key.ifPresent(it -> out.block(it.bytes()));
  }

  private static Optional<Key> readKey(ByteReader in) {
    return in.octet() == 0 ? Optional.empty() : Optional.of(Key.of(in.block()));
  }
}
