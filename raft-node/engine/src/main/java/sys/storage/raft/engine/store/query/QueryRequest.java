package sys.storage.raft.engine.store.query;

import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.ByteBuffer;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.state.command.ByteReader;
import sys.storage.raft.engine.state.command.ByteWriter;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.TxnRequest;

/**
 * A query with its caller. The binary form is that of {@link CommandWithCaller}, whose command is
 * {@code roomBytes} (8 bytes), the type of the query (1) and its fields.
 *
 * @param roomBytes the memory that the sender has reserved for the reply. With 0, a reply with more
 *     than {@link MemoryPool#SMALL_BYTES} of keys and values is refused as too large
 */
public record QueryRequest(Caller caller, LeaderQuery query, long roomBytes) {
  private static final int ONE_KEY = 1;
  private static final int KEY_REVISION = 2;
  private static final int PAGE = 3;
  private static final int RANGE = 4;
  private static final int TXN = 5;
  private static final int LEASE_TIME_TO_LIVE = 6;
  private static final int LEASE_LIST = 7;
  private static final int SAME_USERS_AND_MEMBERS = 8;
  private static final int EXPECTED_BYTES = 64;

  public byte[] encode() {
    var out = new ByteWriter(EXPECTED_BYTES).number(roomBytes);
    switch (query) {
      case LeaderQuery.OneKey(Key key) -> out.octet(ONE_KEY).block(key.bytes());
      case LeaderQuery.KeyRevision(Key key) -> out.octet(KEY_REVISION).block(key.bytes());
      case LeaderQuery.Page(RangeQuery range) -> PageCodec.write(range, out.octet(PAGE));
      case LeaderQuery.Range(RangeRequest request) -> out.octet(RANGE).block(request.toByteArray());
      case LeaderQuery.Txn(TxnRequest request) -> out.octet(TXN).block(request.toByteArray());
      case LeaderQuery.LeaseTimeToLive(long id, boolean withKeys) ->
          out.octet(LEASE_TIME_TO_LIVE).number(id).octet(withKeys ? 1 : 0);
      case LeaderQuery.LeaseList() -> out.octet(LEASE_LIST);
      case LeaderQuery.SameUsersAndMembers(long revision, boolean enabled, long index) ->
          out.octet(SAME_USERS_AND_MEMBERS).number(revision).octet(enabled ? 1 : 0).number(index);
    }
    return CommandWithCaller.encode(caller, out.toBytes());
  }

  /**
   * @throws EtcdFailure if the bytes are malformed
   */
  static QueryRequest decode(byte[] bytes) throws EtcdFailure {
    try {
      var named = CommandWithCaller.decode(ByteBuffer.wrap(bytes));
      var in = new ByteReader(named.command());
      long roomBytes = in.number();
      return new QueryRequest(named.caller(), readQuery(in), roomBytes);
    } catch (IllegalArgumentException | InvalidProtocolBufferException _) {
      throw new EtcdFailure(EtcdFailure.Reason.MALFORMED);
    }
  }

  private static LeaderQuery readQuery(ByteReader in) throws InvalidProtocolBufferException {
    int type = in.octet();
    return switch (type) {
      case ONE_KEY -> new LeaderQuery.OneKey(Key.of(in.block()));
      case KEY_REVISION -> new LeaderQuery.KeyRevision(Key.of(in.block()));
      case PAGE -> new LeaderQuery.Page(PageCodec.readQuery(in));
      case RANGE -> new LeaderQuery.Range(RangeRequest.parseFrom(in.block()));
      case TXN -> new LeaderQuery.Txn(TxnRequest.parseFrom(in.block()));
      case LEASE_TIME_TO_LIVE -> new LeaderQuery.LeaseTimeToLive(in.number(), in.octet() == 1);
      case LEASE_LIST -> new LeaderQuery.LeaseList();
      case SAME_USERS_AND_MEMBERS ->
          new LeaderQuery.SameUsersAndMembers(in.number(), in.octet() == 1, in.number());
      default -> throw new IllegalArgumentException("query type %d is unknown".formatted(type));
    };
  }
}
