package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.google.api.AnnotationsProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.ClusterGrpc;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.ElectionGrpc;
import sys.storage.raft.etcd.api.InspectionGrpc;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LockGrpc;
import sys.storage.raft.etcd.api.LockRequest;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.QuotaGrpc;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.Inbox;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/**
 * Every call and route, with each size and depth around its limit, gets an answer or a clear
 * refusal.
 */
class LimitsTest extends SharedCluster {

  private static final List<ServiceDescriptor> OF_ETCD =
      List.of(
          KVGrpc.getServiceDescriptor(),
          WatchGrpc.getServiceDescriptor(),
          LeaseGrpc.getServiceDescriptor(),
          LockGrpc.getServiceDescriptor(),
          ElectionGrpc.getServiceDescriptor(),
          AuthGrpc.getServiceDescriptor());

  /** Their answers differ from etcd's by design, and some would change etcd's membership. */
  private static final List<ServiceDescriptor> OTHERS =
      List.of(
          ClusterGrpc.getServiceDescriptor(),
          MaintenanceGrpc.getServiceDescriptor(),
          InspectionGrpc.getServiceDescriptor(),
          QuotaGrpc.getServiceDescriptor());

  /** These wait for other clients, and have passed their checks by then. */
  private static final Set<String> WAITING = Set.of("Observe", "Watch");

  /** etcd exits when it stores a user or a role with a longer name. */
  private static final int LONGEST_ETCD_NAME = 32 << 10;

  /** The server's README lists these differences. */
  private static final Set<String> RARE_CASES =
      Set.of(
          "Compact, usual",
          "Compact, revision 0",
          "Txn, success request_range revision " + Long.MIN_VALUE,
          "RoleGrantPermission, perm permType 99");

  private static final Duration BRIEFLY = Duration.ofMillis(150);
  private static final Pattern DOCUMENTED =
      Pattern.compile(
          "request is too large|larger than max|a password has 72 bytes|hashedPassword must be|users and roles together");
  private static final String NO_JAVA =
      "(?s).*(java\\.|Exception|internal error|setRecursionLimit).*";

  @Override
  protected TestCluster create(Path directory) throws IOException {
    var cluster = new TestCluster(directory, TestNode.options(256 << 20));
    cluster.growWithEtcd(1);
    cluster.awaitHighestFeatureLevel();
    return cluster;
  }

  private EtcdClient ours() {
    return cluster().etcd(cluster().leader());
  }

  private static Stream<MethodDescriptor<?, ?>> methodsOf(List<ServiceDescriptor> services) {
    return services.stream().flatMap(it -> it.getMethods().stream());
  }

  static Stream<Named<MethodDescriptor<?, ?>>> methods() {
    return Stream.concat(methodsOf(OF_ETCD), methodsOf(OTHERS))
        .map(it -> Named.of(it.getFullMethodName(), it));
  }

  private static Message emptyRequest(MethodDescriptor<?, ?> method) {
    return (Message) method.parseRequest(InputStream.nullInputStream());
  }

  /** Returns the status of a call, or OK at its first response, which is not parsed. */
  private static Status call(EtcdClient server, MethodDescriptor<?, ?> method, Message request) {
    var bytes =
        new MethodDescriptor.Marshaller<byte[]>() {
          @Override
          public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
          }

          @Override
          public byte[] parse(InputStream message) {
            return new byte[0];
          }
        };
    var end = new CompletableFuture<Status>();
    ClientCall<byte[], byte[]> call =
        server
            .channel()
            .newCall(
                method.toBuilder(bytes, bytes).build(),
                CallOptions.DEFAULT
                    .withWaitForReady()
                    .withDeadlineAfter(Patience.stretched(Duration.ofSeconds(10))));
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(byte[] message) {
            end.complete(Status.OK);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            end.complete(status);
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(request.toByteArray());
    call.halfClose();
    try {
      return (WAITING.contains(method.getBareMethodName())
              ? end.completeOnTimeout(Status.OK, BRIEFLY.toMillis(), TimeUnit.MILLISECONDS)
              : end)
          .join();
    } finally {
      call.cancel(null, null);
    }
  }

  private static Optional<String> jsonPath(MethodDescriptor<?, ?> method) {
    return Optional.of(
            ((ProtoMethodDescriptorSupplier) Objects.requireNonNull(method.getSchemaDescriptor()))
                .getMethodDescriptor()
                .getOptions()
                .getExtension(AnnotationsProto.http)
                .getPost())
        .filter(path -> !path.isEmpty() && !WAITING.contains(method.getBareMethodName()));
  }

  /** A lock or a campaign would wait behind the key of an earlier case. */
  private void clearQueue(MethodDescriptor<?, ?> method) {
    if (Set.of("Lock", "Campaign").contains(String.valueOf(method.getBareMethodName()))) {
      ByteString all = ByteString.copyFrom(new byte[1]);
      var _ =
          ours()
              .keys
              .deleteRange(DeleteRangeRequest.newBuilder().setKey(all).setRangeEnd(all).build());
    }
  }

  private HttpResponse<String> post(String path, String json)
      throws IOException, InterruptedException {
    return Http.postJson(URI.create("http://" + cluster().leader().etcd() + path), json);
  }

  @ParameterizedTest
  @MethodSource("methods")
  @Tag("long")
  void noCallMeetsAnInternalError(MethodDescriptor<?, ?> method) throws Exception {
    var cases = new LimitCases();
    var softly = new SoftAssertions();
    for (LimitCases.Case sent :
        (Iterable<LimitCases.Case>) cases.of(emptyRequest(method))::iterator) {
      clearQueue(method);
      Status status = call(ours(), method, sent.request());
      softly
          .assertThat(status.getCode())
          .as("%s: %s", sent.name(), status)
          .isNotIn(Status.Code.INTERNAL, Status.Code.DEADLINE_EXCEEDED);
      softly
          .assertThat(String.valueOf(status.getDescription()))
          .as(sent.name())
          .doesNotMatch(NO_JAVA);
    }
    if (jsonPath(method).isPresent()) {
      for (LimitCases.Case sent :
          (Iterable<LimitCases.Case>) cases.of(emptyRequest(method))::iterator) {

        clearQueue(method);
        HttpResponse<String> answer = post(jsonPath(method).get(), LimitCases.json(sent.request()));
        String start = answer.body().substring(0, Math.min(300, answer.body().length()));
        // etcd's locks and elections report their refusals as UNKNOWN, which becomes 500.
        softly
            .assertThat(
                answer.statusCode() != 500
                    || (start.contains("\"code\":2") && !start.contains("too large")))
            .as("%s as JSON: %s", sent.name(), start)
            .isTrue();
        softly.assertThat(start).as("%s as JSON", sent.name()).doesNotMatch(NO_JAVA);
      }
    }
    softly.assertAll();
  }

  @Test
  @Tag("etcd")
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void eachCallGetsEtcdsAnswerOrADocumentedRefusal(@TempDir Path directory) throws IOException {
    var softly = new SoftAssertions();
    var cases = new LimitCases();
    try (TestCluster fresh = create(directory);
        var etcd = RealEtcd.start(directory);
        var theirs = new EtcdClient(etcd.address())) {
      methodsOf(OF_ETCD)
          .forEach(method ->
              cases
                  .of(emptyRequest(method))
                  .forEach(sent -> {
                    Status status = call(fresh.etcd(fresh.leader()), method, sent.request());
                    boolean endsEtcd =
                        AuthGrpc.SERVICE_NAME.equals(method.getServiceName())
                            && sent.request().getSerializedSize() > LONGEST_ETCD_NAME;
                    if (!endsEtcd
                        && !RARE_CASES.contains(method.getBareMethodName() + ", " + sent.name())
                        && !DOCUMENTED.matcher(String.valueOf(status.getDescription())).find()) {
                      Status expected = call(theirs, method, sent.request());
                      // etcd's limit of 1.5 MiB is on the whole request, and this store's on a
                      // value.
                      if (!String.valueOf(expected.getDescription())
                          .contains("request is too large")) {
                        softly
                            .assertThat(status.getCode())
                            .as(
                                "%s, %s: %s, but etcd: %s",
                                method.getBareMethodName(),
                                sent.name(),
                                status.getDescription(),
                                expected.getDescription())
                            .isEqualTo(expected.getCode());
                      }
                    }
                  }));
    }
    softly.assertAll();
  }

  static Stream<Named<String>> oddJson() {
    return Stream.of(999, 1_001, 100_000)
        .flatMap(size ->
            Stream.of(
                Named.of(
                    size + " arrays", "{\"x\":%s%s}".formatted("[".repeat(size), "]".repeat(size))),
                Named.of(size + " digits", "{\"x\":%s}".formatted("9".repeat(size))),
                Named.of(size + " letters in a name", "{\"%s\":1}".formatted("x".repeat(size))),
                Named.of(
                    size + " digits of an enum",
                    "{\"sort_order\":%s}".formatted("9".repeat(size / 50)))));
  }

  @ParameterizedTest
  @MethodSource("oddJson")
  void oddJsonIsABadRequest(String json) throws Exception {
    assertThat(post("/v3/kv/range", json).statusCode()).isEqualTo(400);
    for (String path : List.of("/kv", "/operate_data")) {
      assertThat(Http.postJson(cluster().leader().api().resolve(path), json).statusCode())
          .isEqualTo(400);
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = HttpRoute.class,
      mode = EnumSource.Mode.EXCLUDE,
      names = {"WATCH", "EVENTS", "USAGE", "STANDBY_SNAPSHOT"})
  void noRouteMeetsAnInternalError(HttpRoute route) throws Exception {
    for (int size : List.of(20, 4_095, 4_096, 4_097, 13_000)) {
      String digits = "9".repeat(size);
      for (String query : List.of("", "?prefix=", "?after=", "?limit=", "?revision=", "?from=")) {
        URI uri =
            cluster()
                .leader()
                .api()
                .resolve(
                    route.path().replace("<key>", query.isEmpty() ? digits : "k")
                        + query
                        + (query.isEmpty() ? "" : digits));
        for (String method : List.of("GET", "PUT")) {
          HttpResponse<String> answer = Http.send(uri, method, "");
          assertThat(answer.statusCode())
              .as("%s %s%s with %d digits", method, route, query, size)
              .isLessThan(500);
        }
      }
    }
  }

  @Test
  void aWatchOfTooLongAKeyHarmsNoOther() throws InterruptedException {
    var inbox = new Inbox<WatchResponse>();
    StreamObserver<WatchRequest> stream = WatchGrpc.newStub(ours().channel()).watch(inbox);
    for (String key : List.of("good", "x".repeat(4_097), "x".repeat(13_000))) {
      stream.onNext(
          WatchRequest.newBuilder()
              .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes(key)))
              .build());
      assertThat(inbox.next().getCancelReason())
          .isEqualTo(key.equals("good") ? "" : "etcdserver: request is too large");
    }
    ours().put("good", "v");
    assertThat(inbox.next().getEventsCount()).isEqualTo(1);
    stream.onCompleted();
  }

  @Test
  void pagingGoesOnAfterTheLongestKey() {
    String longest = "page/" + "a".repeat(4_091);
    ours().put(longest, "");
    ours().put("page/b", "");
    var rest =
        RangeRequest.newBuilder().setKey(bytes(longest + "\0")).setRangeEnd(bytes("page0")).build();
    assertThat(ours().keys.range(rest).getKvsList())
        .extracting(KeyValue::getKey)
        .containsExactly(bytes("page/b"));
    assertThat(ours().streamed(rest).toString()).contains("page/b");
    var first = DeleteRangeRequest.newBuilder().setKey(bytes("page/")).setRangeEnd(rest.getKey());
    assertThat(ours().keys.deleteRange(first.build()).getDeleted()).isEqualTo(1);
  }

  @Test
  void aLongLockNameIsTooLarge() {
    var request = LockRequest.newBuilder().setName(bytes("x".repeat(4_090))).build();
    assertThatThrownBy(() -> LockGrpc.newBlockingStub(ours().channel()).lock(request))
        .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
  }

  @Test
  void aLimitAppliesAfterSorting() {
    List.of("s5", "s4", "s3", "s2", "s1").forEach(key -> ours().put(key, ""));
    for (var target : List.of(RangeRequest.SortTarget.CREATE, RangeRequest.SortTarget.MOD)) {
      var oldest =
          RangeRequest.newBuilder()
              .setKey(bytes("s1"))
              .setRangeEnd(bytes("s6"))
              .setSortTarget(target)
              .setLimit(1);
      assertThat(ours().keys.range(oldest.build()).getKvs(0).getKey()).isEqualTo(bytes("s5"));
    }
  }

  @Test
  void aKeyThatIsWrittenTwiceIsRefusedInBothOrders() {
    List<RequestOp> nested =
        Stream.of(
                RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(bytes("k"))),
                RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("k"))))
            .map(it ->
                RequestOp.newBuilder()
                    .setRequestTxn(TxnRequest.newBuilder().addSuccess(it))
                    .build())
            .toList();
    for (List<RequestOp> order : List.of(nested, nested.reversed())) {
      assertThatThrownBy(
              () -> ours().keys.txn(TxnRequest.newBuilder().addAllSuccess(order).build()))
          .hasMessageContaining("duplicate key");
    }
  }
}
