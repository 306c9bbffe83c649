package sys.storage.harness.lab.members.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.ByteString;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;

/**
 * Ordinary uses of the etcd API that need much memory. Each test expects what etcd 3.7 answers. The
 * tests share a cluster and its data for as long as no member ends.
 */
@Tag("crowd")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LargeRequestsTest {

  private static final DataSet TINY_KEYS = new DataSet("t/", 500_000, 8);
  private static final DataSet TEN_MEGABYTES = new DataSet("ten/", 100, 100_000);
  private static final String RANGE = KVGrpc.getRangeMethod().getFullMethodName();

  /** A member cuts off a client that does not read after 30 s. */
  private static final Duration CUT_OFF_LIMIT = Duration.ofSeconds(90);

  private final List<AutoCloseable> opened = new ArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private Optional<Cluster> shared = Optional.empty();
  private Path root = Path.of("");

  @BeforeAll
  void useDirectory(@TempDir Path directory) {
    root = directory;
  }

  @BeforeEach
  void startClusterUnlessOneRuns() throws Exception {
    if (shared.isEmpty()) {
      shared = Optional.of(Cluster.start(Files.createTempDirectory(root, "cluster"), false));
    }
  }

  @AfterEach
  void noMemberHasEnded() throws Exception {
    for (AutoCloseable client : opened) {
      client.close();
    }
    opened.clear();
    try {
      cluster().assertAllSurvived();
      cluster().assertNoElection();
    } catch (AssertionError failure) {
      stopCluster();
      throw failure;
    }
  }

  @AfterAll
  void stopEverything() {
    threads.shutdownNow();
    stopCluster();
  }

  private void stopCluster() {
    shared.ifPresent(Cluster::close);
    shared = Optional.empty();
  }

  /** Only a transaction that writes is executed by the leader. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void fortyTransactionsWithLargeRepliesAreAnsweredThroughAFollowerThatPauses(boolean writes)
      throws Exception {
    DataSet value = cluster().fill(new DataSet("one/", 1, 1_000_000));
    var read =
        RequestOp.newBuilder()
            .setRequestRange(
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(value.key(0))))
            .build();
    var request = TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(15, read));
    if (writes) {
      request.addSuccessBuilder().getRequestPutBuilder().setKey(ByteString.copyFromUtf8("written"));
    }
    var txn = List.of(request.build());
    String method = KVGrpc.getTxnMethod().getFullMethodName();
    // A follower that still has to load the code would be paused before it forwards anything.
    client(Pace.Reader.FAST, 1).grpc(method, txn);
    Client client = client(Pace.Reader.FAST, 40);

    Future<List<Reply>> replies = threads.submit(() -> client.grpc(method, txn));
    Thread.sleep(250); // The fault begins while the replies are under way.
    cluster().node(Role.FOLLOWER).pause();
    cluster().anyEndsWithin(Duration.ofSeconds(6));
    cluster().node(Role.FOLLOWER).resume();

    assertWhole(result(replies), 40, 15 * value.bytes());
  }

  @Test
  @Order(1) // Before the test that deletes these keys, so that they are put only once.
  void threeConcurrentRangesOverHalfAMillionKeysAreAnswered() throws Exception {
    cluster().fill(TINY_KEYS);
    Client client = client(Pace.Reader.FAST, 3);

    List<Reply> replies =
        result(threads.submit(() -> client.grpc(RANGE, List.of(TINY_KEYS.range().build()))));

    // With its revisions, version and tags, a key takes at least 29 bytes.
    assertWhole(replies, 3, 29L * TINY_KEYS.keys());
  }

  @Test
  @Order(2)
  void threeWatchersGetAllEventsOfADeleteOfHalfAMillionKeys() throws Exception {
    cluster().fill(TINY_KEYS);
    List<Watcher> watchers = watchers(3, TINY_KEYS.watch(), TINY_KEYS.keys());

    assertDeletesAll(TINY_KEYS);

    assertGetAllEvents(watchers);
  }

  @Test
  void fortyWatchersGetThePreviousValuesOfADeleteOfTenMegabytes() throws Exception {
    cluster().fill(TEN_MEGABYTES);
    List<Watcher> watchers =
        watchers(40, TEN_MEGABYTES.watch().setPrevKv(true).setFragment(true), TEN_MEGABYTES.keys());

    assertDeletesAll(TEN_MEGABYTES);

    assertGetAllEvents(watchers);
    assertThat(watchers).map(Watcher::previousValueBytes).containsOnly(TEN_MEGABYTES.bytes());
  }

  @Test
  void fortySlowReadersOfTenMegabytesAreServedAtTheSameTime() throws Exception {
    cluster().fill(TEN_MEGABYTES);
    int readers = 40;
    Set<Integer> served = ConcurrentHashMap.newKeySet();
    var replies = new ArrayList<Future<Reply>>();
    for (int i = 0; i < readers; i++) {
      int reader = i;
      // They hurry once all are being served, to keep the test short.
      Client client =
          client(
              bytes -> {
                served.add(reader);
                if (served.size() < readers) {
                  Pace.Reader.SLOW.afterReading(bytes);
                }
              },
              1);
      Future<Reply> reply =
          threads.submit(
              () -> client.gateway("/v3/kv/range", List.of(TEN_MEGABYTES.range().build())));
      replies.add(reply);
      await("the first bytes for reader " + reader)
          .pollInterval(Duration.ofMillis(10))
          .until(() -> served.contains(reader) || reply.isDone());
    }

    assertWhole(results(replies), readers, TEN_MEGABYTES.bytes() * 4 / 3);
  }

  @Test
  void aDeleteOfSixteenMegabytesDoesNotCancelTheWatchOfAnotherKey() throws Exception {
    DataSet data = cluster().fill(new DataSet("sixteen/", 16_000, 1_000));
    ByteString unrelated = ByteString.copyFromUtf8("unrelated");
    List<Watcher> watchers = watchers(1, WatchCreateRequest.newBuilder().setKey(unrelated), 1);
    // These revisions are compacted with the delete, perhaps before the watch has passed them.
    List<Future<PutResponse>> others =
        Stream.generate(() -> threads.submit(() -> put(ByteString.copyFromUtf8("busy"), 1)))
            .limit(20)
            .toList();

    assertDeletesAll(data);
    results(others);
    // A compaction follows the delete by itself, a moment later.
    assertThat(watchers.getFirst().outcomeWithin(Duration.ofSeconds(3)))
        .as("the end of the watch")
        .isEmpty();
    put(unrelated, 1);

    assertGetAllEvents(watchers);
  }

  @Test
  void aPageHasAllKeysUpToItsLimit() throws Exception {
    DataSet data = cluster().fill(new DataSet("page/", 120, 50_000));

    assertWhole(cluster().kv(Role.FOLLOWER).range(data.range().setLimit(1_000).build()), data);
  }

  @Test
  void aPageOfSixtyMegabytesIsReturnedWhole() throws Exception {
    DataSet data = cluster().fill(new DataSet("sixty/", 600, 100_000));

    assertWhole(cluster().kv(Role.FOLLOWER).range(data.range().setLimit(1_000).build()), data);
  }

  @ParameterizedTest
  @EnumSource(names = {"KEY", "MOD"})
  void theLastKeyOfALargePrefixIsReturned(RangeRequest.SortTarget target) throws Exception {
    DataSet data = cluster().fill(new DataSet("last/", 240, 100_000));
    ByteString last = ByteString.copyFromUtf8(data.key(data.keys() - 1));
    put(last, data.valueBytes()); // Makes it the last by modification too.

    RangeResponse response =
        cluster()
            .kv(Role.FOLLOWER)
            .range(
                data.range()
                    .setLimit(1)
                    .setSortOrder(RangeRequest.SortOrder.DESCEND)
                    .setSortTarget(target)
                    .build());

    assertThat(response.getKvsList())
        .map(found -> found.getKey().toStringUtf8())
        .containsExactly(last.toStringUtf8());
  }

  @Test
  void thirtyConcurrentPutsOfOneMegabyteAreAllTaken() throws Exception {
    var data = new DataSet("puts/", 30, 1_000_000);

    results(
        IntStream.range(0, data.keys())
            .mapToObj(number ->
                threads.submit(
                    () -> put(ByteString.copyFromUtf8(data.key(number)), data.valueBytes())))
            .toList());

    assertThat(
            cluster().kv(Role.FOLLOWER).range(data.range().setCountOnly(true).build()).getCount())
        .isEqualTo(data.keys());
  }

  @Test
  void clientsThatNeverReadAreCutOffWhileOthersGetLargeResponses() throws Exception {
    cluster().fill(TEN_MEGABYTES);
    RangeRequest range = TEN_MEGABYTES.range().build();
    var begun = new AtomicBoolean();
    Client grpc =
        cluster()
            .client(
                Role.FOLLOWER,
                new Client.Manner(_ -> begun.set(true), GrpcConnection.Window.NEVER_RENEWED, 4));
    opened.add(grpc);
    // It cannot succeed, so any end is the member's doing: of the streams, or of the connection.
    Future<List<Reply>> stalledGrpc = threads.submit(() -> grpc.grpc(RANGE, List.of(range)));
    var stalledJson =
        new StalledPost(
            cluster().node(Role.FOLLOWER).etcd().resolve("/v3/kv/range"), GatewayJson.of(range));
    opened.add(stalledJson);
    await("the start of both responses").until(() -> begun.get() && stalledJson.hasBegun());

    Client other = client(Pace.Reader.FAST, 1);
    assertWhole(
        result(threads.submit(() -> other.grpc(RANGE, List.of(range)))), 1, TEN_MEGABYTES.bytes());
    assertWhole(
        List.of(result(threads.submit(() -> other.gateway("/v3/kv/range", List.of(range))))),
        1,
        TEN_MEGABYTES.bytes());
    assertThat(stalledGrpc.isDone() || stalledJson.isCutOff())
        .as("the others had to wait for the end of a stalled reader")
        .isFalse();

    await("the end of the stalled gRPC calls").atMost(CUT_OFF_LIMIT).until(stalledGrpc::isDone);
    await("the end of the stalled JSON call").atMost(CUT_OFF_LIMIT).until(stalledJson::isCutOff);
  }

  private Cluster cluster() {
    return shared.orElseThrow();
  }

  private Client client(Pace pace, int streams) {
    Client client =
        cluster()
            .client(Role.FOLLOWER, new Client.Manner(pace, GrpcConnection.Window.HUGE, streams));
    opened.add(client);
    return client;
  }

  private List<Watcher> watchers(int count, WatchCreateRequest.Builder request, int events) {
    var watchers = new ArrayList<Watcher>();
    for (int i = 0; i < count; i++) {
      watchers.add(Watcher.start(cluster().connect(Role.FOLLOWER), request.build(), events));
      opened.add(watchers.getLast());
    }
    return watchers;
  }

  private PutResponse put(ByteString key, int valueBytes) {
    return cluster()
        .kv(Role.FOLLOWER)
        .put(PutRequest.newBuilder().setKey(key).setValue(DataSet.value(valueBytes)).build());
  }

  private void assertDeletesAll(DataSet data) {
    assertThat(cluster().kv(Role.FOLLOWER).deleteRange(data.delete().build()).getDeleted())
        .isEqualTo(data.keys());
  }

  private static void assertGetAllEvents(List<Watcher> watchers) {
    assertThat(watchers.stream().map(Watcher::awaitOutcome).distinct())
        .containsExactly(Watcher.COMPLETE);
  }

  private static void assertWhole(List<Reply> replies, int count, long leastBytes) {
    assertThat(replies).hasSize(count);
    assertThat(replies)
        .filteredOn(reply -> !reply.isSuccess() || reply.bytes() < leastBytes)
        .as("the replies that failed or have fewer than %d bytes", leastBytes)
        .isEmpty();
  }

  private static void assertWhole(RangeResponse page, DataSet data) {
    assertThat(page.getKvsCount()).as("the keys of the page").isEqualTo(data.keys());
    assertThat(page.getKvsList().stream().mapToLong(found -> found.getValue().size()).sum())
        .isEqualTo(data.bytes());
    assertThat(page.getMore()).as("more").isFalse();
  }

  private static <T> T result(Future<T> request) throws InterruptedException, ExecutionException {
    await("an answer").atMost(Cluster.LIMIT).until(request::isDone);
    return request.get();
  }

  private static <T> List<T> results(List<Future<T>> requests)
      throws InterruptedException, ExecutionException {
    var results = new ArrayList<T>();
    for (Future<T> request : requests) {
      results.add(result(request));
    }
    return results;
  }
}
