package sys.storage.raft.engine.store.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.TxnRequest;

class QueryRequestTest {
  private static final Key KEY = Key.of(new byte[] {'k', 0, -1});
  private static final List<LeaderQuery> QUERIES =
      List.of(
          new LeaderQuery.OneKey(KEY),
          new LeaderQuery.KeyRevision(KEY),
          new LeaderQuery.Page(RangeQuery.all()),
          new LeaderQuery.Page(
              new RangeQuery(Optional.of(KEY), Optional.empty(), 7, OptionalLong.of(0))),
          new LeaderQuery.Range(RangeRequest.newBuilder().setLimit(3).build()),
          new LeaderQuery.Txn(TxnRequest.getDefaultInstance()),
          new LeaderQuery.LeaseTimeToLive(-5, true),
          new LeaderQuery.LeaseList(),
          new LeaderQuery.SameUsersAndMembers(4, true, 9));

  @Test
  void everyTypeOfQueryArrivesUnchanged() throws EtcdFailure {
    assertThat(QUERIES.stream().map(Object::getClass).distinct())
        .hasSameSizeAs(LeaderQuery.class.getPermittedSubclasses());
    for (LeaderQuery query : QUERIES) {
      var request = new QueryRequest(new Caller("alice", 3), query, 1 << 20);
      assertThat(QueryRequest.decode(request.encode())).isEqualTo(request);
    }
  }

  @Test
  void aTruncatedQueryIsRefused() {
    for (LeaderQuery query : QUERIES) {
      byte[] whole = new QueryRequest(Caller.ANONYMOUS, query, 0).encode();
      for (int length = 0; length < whole.length; length++) {
        byte[] part = Arrays.copyOf(whole, length);
        assertThatThrownBy(() -> QueryRequest.decode(part)).isInstanceOf(EtcdFailure.class);
      }
    }
  }

  @Test
  void everyResultOfAPageArrivesUnchanged() throws EtcdFailure {
    var page =
        new RangePage(
            List.of(new KeyValue(KEY, Value.of(new byte[] {1}), 2, 3, 4, 5)), Optional.of(KEY));
    for (StateReadResult<RangePage> result :
        List.<StateReadResult<RangePage>>of(
            new StateReadResult.Found<>(page, 6, 7),
            new StateReadResult.Compacted<>(1, 2),
            new StateReadResult.Future<>(9, 8))) {
      assertThat(PageCodec.decode(EtcdCommand.reply(PageCodec.encode(result)))).isEqualTo(result);
    }
  }
}
