package sys.storage.raft.tools.move;

import static sys.storage.raft.server.testing.EtcdClient.bytes;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.harness.linearizability.Checker;
import sys.storage.harness.linearizability.command.Story;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.HistoryBuilder;
import sys.storage.harness.linearizability.verdict.Verdict;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;

/** Sends the calls of {@link GroupModel}, and keeps one history of them for all stores. */
final class RecordedCalls {
  private final HistoryBuilder<GroupModel.Call, Map<String, String>> history = History.builder();
  private final AtomicLong values = new AtomicLong();
  private final AtomicLong writes = new AtomicLong();
  private final EventLog events;

  RecordedCalls(EventLog events) {
    this.events = events;
  }

  long acknowledgedWrites() {
    return writes.get();
  }

  /** Reads before it writes, so that a dead server leaves few writes with an unknown outcome. */
  Map<String, String> readAndWrite(Channel channel, String client, Random random) {
    String group = "group-" + random.nextInt(4) + "/";
    Map<String, String> seen = send(channel, client, new GroupModel.Read(group));
    int index = random.nextInt(4);
    String key = group + index;
    String value = "v" + values.incrementAndGet();
    return send(
        channel,
        client,
        random.nextInt(5) == 0
            ? new GroupModel.DeleteFrom(group, key)
            : new GroupModel.PutEither(
                group,
                key,
                seen.getOrDefault(key, "absent"),
                Map.of(key, value, group + (index + 1), value),
                Map.of(key, value)));
  }

  private Map<String, String> send(Channel channel, String client, GroupModel.Call call) {
    boolean reads = call instanceof GroupModel.Read;
    synchronized (history) {
      history.invoke(client, call, System.nanoTime());
    }
    TxnResponse response;
    try {
      response = KVGrpc.newBlockingStub(channel).txn(transaction(call));
    } catch (StatusRuntimeException e) {
      synchronized (history) {
        if (reads || Endpoints.says(e, "corrupt cluster")) {
          history.fail(client, e.toString(), System.nanoTime());
        } else {
          history.info(client, e.toString(), System.nanoTime());
        }
      }
      throw e;
    }
    var before = new TreeMap<String, String>();
    for (KeyValue entry : response.getResponses(0).getResponseRange().getKvsList()) {
      before.put(entry.getKey().toStringUtf8(), entry.getValue().toStringUtf8());
    }
    synchronized (history) {
      history.ok(client, before, System.nanoTime());
    }
    List<KeyValue> after = response.getResponsesList().getLast().getResponseRange().getKvsList();
    events.expect(call.group(), response.getHeader().getRevision(), after);
    if (!reads) {
      writes.incrementAndGet();
    }
    return before;
  }

  /** Each branch reads the group before and after its writes. */
  private static TxnRequest transaction(GroupModel.Call call) {
    RangeRequest group = EventLog.range(call.group());
    RequestOp read = RequestOp.newBuilder().setRequestRange(group).build();
    var txn = TxnRequest.newBuilder().addSuccess(read).addFailure(read);
    switch (call) {
      case GroupModel.Read _ -> {}
      case GroupModel.DeleteFrom deletion ->
          txn.addSuccessBuilder()
              .getRequestDeleteRangeBuilder()
              .setKey(bytes(deletion.key()))
              .setRangeEnd(group.getRangeEnd());
      case GroupModel.PutEither put -> {
        txn.addCompareBuilder()
            .setKey(bytes(put.key()))
            .setTarget(Compare.CompareTarget.VALUE)
            .setValue(bytes(put.expected()));
        put.then().forEach((key, value) -> txn.addSuccess(put(key, value)));
        put.otherwise().forEach((key, value) -> txn.addFailure(put(key, value)));
      }
    }
    return txn.addSuccess(read).addFailure(read).build();
  }

  private static RequestOp put(String key, String value) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)))
        .build();
  }

  void requireLinearizable() {
    synchronized (history) {
      requireLinearizable(history.build());
    }
  }

  static void requireLinearizable(History<GroupModel.Call, Map<String, String>> calls) {
    var model = new GroupModel();
    switch (new Checker<>(model).check(calls)) {
      case Verdict.Linearizable<?, ?> _ -> {}
      case Verdict.Violation<GroupModel.Call, Map<String, String>> violation ->
          throw new AssertionError(
              "the history is not linearizable:\n" + Story.of(model, violation));
      case Verdict.Unknown<?, ?> unknown ->
          throw new AssertionError("the checker could not decide: " + unknown.reason());
    }
  }
}
