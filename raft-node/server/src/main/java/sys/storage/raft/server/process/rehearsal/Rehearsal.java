package sys.storage.raft.server.process.rehearsal;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.resources.fallback.ThreadFallback;
import sys.storage.raft.engine.store.scratch.ScratchStore;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.etcd.PrivateEtcdServer;

/** Sends typical requests to a throwaway store, beside the start of the member. Thread-safe. */
public final class Rehearsal {

  private static final Logger log = LoggerFactory.getLogger(Rehearsal.class);

  /** A member does not wait longer than this to report ready, however busy its machine is. */
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** Most of the delay is in the first round. More rounds would only postpone readiness. */
  static final int ROUNDS = 16;

  private static final ByteString KEY = ByteString.copyFromUtf8("rehearsal");
  private static final ByteString VALUE = ByteString.copyFromUtf8("value".repeat(20));

  private final long beganNanos = System.nanoTime();
  private volatile boolean ended;

  private Rehearsal() {}

  public static Rehearsal start() {
    var rehearsal = new Rehearsal();
    ThreadFallback.PROCESS.start("rehearsal", rehearsal::attempt);
    return rehearsal;
  }

  public boolean isRunning() {
    return !ended && System.nanoTime() - beganNanos < LIMIT.toNanos();
  }

  private void attempt() {
    try {
      int events = run();
      log.debug(
          "rehearsed {} writes in {} ms", events, (System.nanoTime() - beganNanos) / 1_000_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException
        | ExecutionException
        | TimeoutException
        | RuntimeException
        | OutOfMemoryError e) {
      // The last of these means that the system has refused a thread.
      log.info("the first requests may be slow, because their rehearsal failed: {}", e.toString());
    } finally {
      ended = true;
    }
  }

  /** Returns the number of events that the watch has delivered. */
  static int run() throws IOException, InterruptedException, ExecutionException, TimeoutException {
    try (var scratch = new ScratchStore()) {
      scratch.start();
      try (var server = new PrivateEtcdServer(scratch.state(), scratch.store());
          var client = new SerialGrpcClient(server.connect(), LIMIT)) {
        return play(client);
      }
    }
  }

  private static int play(SerialGrpcClient client) throws IOException {
    SerialGrpcClient.Call<WatchRequest, WatchResponse> watch =
        client.open(WatchGrpc.getWatchMethod());
    watch.send(
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY).setPrevKv(true))
            .build(),
        false);
    var _ = watch.receive();
    LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setTTL(60).build();
    long lease = client.call(LeaseGrpc.getLeaseGrantMethod(), grant).getID();
    var _ =
        client.call(
            LeaseGrpc.getLeaseKeepAliveMethod(),
            LeaseKeepAliveRequest.newBuilder().setID(lease).build());
    int events = 0;
    for (int round = 0; round < ROUNDS; round++) {
      RangeRequest read = RangeRequest.newBuilder().setKey(KEY).build();
      long revision = client.call(KVGrpc.getRangeMethod(), read).getHeader().getRevision();
      PutRequest put = PutRequest.newBuilder().setKey(KEY).setValue(VALUE).build();
      if (round % 4 == 3) {
        var _ = client.call(KVGrpc.getTxnMethod(), update(put, lease, revision));
      } else {
        var _ = client.call(KVGrpc.getPutMethod(), put);
      }
      events += watch.receive().getEventsCount();
    }
    return events;
  }

  /** The transaction with which Kubernetes updates an object, and with which locks are taken. */
  private static TxnRequest update(PutRequest put, long lease, long revision) {
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(KEY)
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(revision))
        .addSuccess(RequestOp.newBuilder().setRequestPut(put.toBuilder().setLease(lease)))
        .build();
  }
}
