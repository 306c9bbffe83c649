package sys.storage.raft.engine.standby.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.admin.ComparisonStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;

/** A second state machine plays etcd, and the clock advances only by the comparison's pauses. */
class EtcdComparisonTest {
  private static final int KEYS = 5_000;

  private final StateDriver ours = StateDriver.keepingAll();
  private final StateDriver theirs = StateDriver.keepingAll();
  private final EtcdClient etcd =
      (EtcdClient)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {EtcdClient.class},
              (_, method, arguments) ->
                  switch (method.getName()) {
                    case "head" -> head();
                    case "range" -> range((RangeRequest) arguments[0]);
                    case "leaseIds" -> theirs.state.leases().keySet();
                    case "leases" -> leases((Collection<?>) arguments[0]);
                    case "authState" ->
                        new EtcdClient.AuthState(
                            accounts().enabled(), OptionalLong.of(accounts().revision()));
                    case "users" -> users();
                    default -> throw new AssertionError("a comparison must not call " + method);
                  });

  private UnaryOperator<KeyValue.Builder> damage = UnaryOperator.identity();
  private int largestPage = Integer.MAX_VALUE;
  private long clusterId = 1;
  private long bump;
  private long compacted;
  private long walkedKeys;
  private long nanos;
  private int pages;
  private int failingPage = -1;

  EtcdComparisonTest() {
    both(it -> append(it, Entry.Kind.FEATURE_LEVEL, new byte[] {(byte) FeatureLevel.HIGHEST}));
  }

  @AfterEach
  void close() {
    both(StateDriver::close);
  }

  @Test
  void equalStoresAreCountedAndEtcdWalksEachKeyOnce() throws Exception {
    fill();
    both(it -> grant(it, 7, 100));
    both(it -> addUser(it, "alice"));

    assertThat(compare(true, () -> {}))
        .isEqualTo(
            new ComparisonStatus(
                "equal",
                "5000 keys (35000 bytes), 1 leases, 1 users and 0 roles, at revision 51",
                List.of()));
    assertThat(pages).isEqualTo(3);
    assertThat(walkedKeys).isEqualTo(KEYS);
  }

  @Test
  void shortenedAndFailedPagesLoseNoKey() throws Exception {
    fill();
    largestPage = 700;
    failingPage = 5;

    assertThat(compare(true, () -> {}).message()).startsWith("5000 keys");
  }

  @Test
  void keysOfOneStoreAreFoundBeforeBetweenAndBehindThePages() throws Exception {
    fill();
    ours.apply(StateDriver.put("k13000x", ""));
    theirs.apply(
        StateDriver.put("\0", ""),
        StateDriver.put("k12047\0", ""),
        StateDriver.delete("k14999"),
        StateDriver.put("é\n\"", ""));

    assertThat(differences(true))
        .containsExactly(
            "key \"\\x00\" is only in etcd",
            "key \"k12047\\x00\" is only in etcd",
            "key \"k13000x\" is only in the cluster",
            "key \"k14999\" is only in the cluster",
            "key \"\\xc3\\xa9\\x0a\\\"\" is only in etcd");
  }

  @Test
  void everyFieldOfAKeyIsComparedAndNoValueIsShown() throws Exception {
    both(it -> it.apply(StateDriver.put("k", "secret")));
    Map<String, UnaryOperator<KeyValue.Builder>> damages =
        Map.of(
            "different values", it -> it.setValue(ByteString.copyFromUtf8("secret2")),
            "mod_revision 2", it -> it.setModRevision(9),
            "create_revision 2", it -> it.setCreateRevision(9),
            "version 1", it -> it.setVersion(9),
            "the lease none", it -> it.setLease(9));
    for (var entry : damages.entrySet()) {
      damage = entry.getValue();
      assertThat(differences(true))
          .singleElement()
          .asString()
          .contains(entry.getKey())
          .doesNotContain("secret");
    }
  }

  @Test
  void manyDifferencesEndTheComparisonEarly() throws Exception {
    fill();
    damage = it -> it.setVersion(9);

    assertThat(differences(true)).hasSize(10);
    assertThat(pages).isOne();
  }

  @Test
  void writesAndTheClustersCompactionsDoNotMoveTheRevision() throws Exception {
    fill();
    ComparisonStatus status =
        compare(
            true,
            () -> {
              if (pages > 0) {
                both(it -> it.apply(StateDriver.put("k14999", "new" + pages)));
                execute(
                    ours,
                    Kind.COMPACT,
                    CompactionRequest.newBuilder().setRevision(head().revision()));
              }
            });

    assertThat(status.message()).startsWith("5000 keys").endsWith("at revision 51");
  }

  @Test
  void aCompactionOfEtcdRepeatsThePassAtOneNewerRevision() throws Exception {
    fill();

    assertThat(compare(true, () -> compactIf(pages == 1)).message())
        .startsWith("5000 keys")
        .endsWith("at revision 52");
  }

  @Test
  void compactionsAfterEveryPageStillLetItEnd() throws Exception {
    fill();

    assertThat(compare(true, () -> compactIf(true)).message())
        .startsWith("5000 keys")
        .contains("in parts at revisions");
  }

  @Test
  void aRevisionThatIsNeverReadableGivesNoVerdict() throws Exception {
    compacted = Long.MAX_VALUE;

    assertThat(compare(true, () -> {}).state()).isEqualTo(ComparisonStatus.FAILED);
  }

  @Test
  void aStalledCopyIsNotCalledEqual() throws Exception {
    theirs.apply(StateDriver.put("k", "v"));

    assertThat(compare(true, () -> {}).state()).isEqualTo(ComparisonStatus.FAILED);
  }

  @Test
  void answersOfTwoEtcdClustersGiveNoVerdict() throws Exception {
    assertThat(compare(true, () -> clusterId++).state()).isEqualTo(ComparisonStatus.FAILED);
  }

  @Test
  void leasesThatTheCopyAlwaysLearnsLateAreNoDifference() throws Exception {
    var newest = new AtomicLong(2);
    grant(ours, 1, 100);
    grant(theirs, 2, 100);
    ComparisonStatus status =
        compare(
            true,
            () -> {
              long id = newest.incrementAndGet();
              revoke(ours, id - 2);
              grant(ours, id - 1, 100);
              revoke(theirs, id - 1);
              grant(theirs, id, 100);
            });

    assertThat(status.state()).isEqualTo(ComparisonStatus.EQUAL);
  }

  @Test
  void leasesThatStayDifferentAreReported() throws Exception {
    LongStream.range(10, 600).forEach(id -> both(it -> grant(it, id, 100)));
    grant(ours, 1, 100);
    grant(theirs, 2, 100);
    grant(ours, 0xfff, 100);
    grant(theirs, 0xfff, 200);

    assertThat(differences(true))
        .containsExactlyInAnyOrder(
            "lease 0000000000000001 is only in the cluster",
            "lease 0000000000000002 is only in etcd",
            "lease 0000000000000fff has the TTL 100 in the cluster, but 200 in etcd");
    assertThat(LeaseComparison.differences(ours.state, etcd)).hasSize(2);
  }

  @Test
  void usersRolesAndPermissionsAreCompared() throws Exception {
    both(it -> addUser(it, "alice"));
    both(it -> execute(it, Kind.ROLE_ADD, AuthRoleAddRequest.newBuilder().setName("r")));
    addUser(ours, "bob");
    execute(
        theirs,
        Kind.USER_GRANT_ROLE,
        AuthUserGrantRoleRequest.newBuilder().setUser("alice").setRole("r"));
    var permission = Permission.newBuilder().setKey(ByteString.copyFromUtf8("k"));
    execute(
        theirs,
        Kind.ROLE_GRANT_PERMISSION,
        AuthRoleGrantPermissionRequest.newBuilder().setName("r").setPerm(permission));

    assertThat(differences(true))
        .containsExactly(
            "user \"alice\" has other roles in etcd",
            "user \"bob\" is only in the cluster",
            "role \"r\" has other permissions in etcd");
  }

  @Test
  void aPasswordThatChangedAfterTheCopyIsNoticed() throws Exception {
    both(it -> addUser(it, "alice"));
    execute(
        theirs,
        Kind.USER_CHANGE_PASSWORD,
        AuthUserChangePasswordRequest.newBuilder().setName("alice").setHashedPassword("new"));

    assertThat(differences(true)).singleElement().asString().startsWith("a password may differ");
  }

  @Test
  void aRestoredEtcdMayHaveARaisedRevision() throws Exception {
    both(it -> it.apply(StateDriver.put("k", "v")));
    bump = 1000;
    compacted = head().revision();

    assertThat(compare(false, () -> {}).message())
        .startsWith("1 keys")
        .endsWith("2 of the cluster and 1002 of etcd");
  }

  @Test
  void aRestoredEtcdMayNotHaveALowerRevision() throws Exception {
    ours.apply(StateDriver.put("k", "v"));
    ours.apply(StateDriver.delete("k"));

    assertThat(differences(false))
        .containsExactly("etcd is at revision 1, behind the cluster at 3");
  }

  @Test
  void aShortLeaseMayExpireLaterInARestoredEtcd() throws Exception {
    both(it -> grant(it, 1, 15));
    both(it ->
        execute(
            it,
            Kind.PUT,
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("lock")).setLease(1)));
    revoke(ours, 1);
    ComparisonStatus status =
        compare(
            false,
            () -> {
              if (nanos >= Duration.ofSeconds(15).toNanos() && theirs.state.leaseCount() > 0) {
                revoke(theirs, 1);
              }
            });

    assertThat(status.state()).isEqualTo(ComparisonStatus.EQUAL);
  }

  private List<String> differences(boolean isCopy) throws InterruptedException {
    ComparisonStatus status = compare(isCopy, () -> {});
    assertThat(status.state()).isEqualTo(ComparisonStatus.DIFFERENT);
    return status.examples();
  }

  private ComparisonStatus compare(boolean isCopy, Runnable afterEachStep)
      throws InterruptedException {
    try (var comparison = new EtcdComparison(ours.state, () -> nanos, isCopy)) {
      for (int step = 0; comparison.status().state().equals(ComparisonStatus.RUNNING); step++) {
        assertThat(step).isLessThan(1_000);
        try {
          nanos += comparison.step(etcd).toNanos();
        } catch (IOException e) {
          assertThat(pages).isEqualTo(failingPage);
        }
        afterEachStep.run();
      }
      return comparison.status();
    }
  }

  private void fill() {
    for (int first = 10_000; first < 10_000 + KEYS; first += 100) {
      Operation[] puts =
          IntStream.range(first, first + 100)
              .mapToObj(i -> StateDriver.put("k" + i, "v"))
              .toArray(Operation[]::new);
      both(it -> it.apply(puts));
    }
  }

  private void compactIf(boolean now) {
    if (now) {
      both(it -> it.apply(StateDriver.put("k10000", "w")));
      compacted = head().revision();
    }
  }

  private void both(Consumer<StateDriver> change) {
    List.of(ours, theirs).forEach(change);
  }

  private static void grant(StateDriver store, long id, long seconds) {
    execute(store, Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds));
  }

  private static void revoke(StateDriver store, long id) {
    execute(store, Kind.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(id));
  }

  private static void addUser(StateDriver store, String name) {
    execute(
        store,
        Kind.USER_ADD,
        AuthUserAddRequest.newBuilder().setName(name).setHashedPassword("hash"));
  }

  private static void execute(StateDriver store, Kind kind, MessageLite.Builder request) {
    assertThat(
            EtcdCommand.isDone(
                append(store, Entry.Kind.COMMAND, EtcdCommand.encode(kind, request.build()))))
        .isTrue();
  }

  private static byte[] append(StateDriver store, Entry.Kind kind, byte[] payload) {
    long index = store.state.appliedIndex() + 1;
    return store
        .state
        .apply(List.of(Entry.create(index, 1, index, kind, payload)))
        .getFirst()
        .reply();
  }

  private EtcdClient.Head head() {
    return new EtcdClient.Head(clusterId, EtcdRevisions.toEtcd(theirs.state.revision()) + bump);
  }

  private Accounts accounts() {
    return theirs.state.rights().accounts();
  }

  private EtcdClient.Users users() {
    var users = new TreeMap<String, SortedSet<String>>();
    accounts().users().forEach((name, user) -> users.put(name, user.roles()));
    return new EtcdClient.Users(users, accounts().roles());
  }

  private List<EtcdClient.Lease> leases(Collection<?> ids) {
    return theirs.state.leases().entrySet().stream()
        .filter(it -> ids.contains(it.getKey()))
        .map(it -> new EtcdClient.Lease(it.getKey(), it.getValue(), 1))
        .toList();
  }

  private RangeResponse range(RangeRequest request) throws IOException, EtcdFailure {
    pages++;
    if (pages == failingPage) {
      throw new IOException("connection lost");
    }
    if (request.getRevision() < compacted) {
      throw new EtcdClient.Compacted("compacted");
    }
    var at = OptionalLong.of(EtcdRevisions.fromEtcd(request.getRevision() - bump));
    KeyRange range = EtcdRangeReader.range(request.getKey(), request.getRangeEnd());
    var all = new RangeQuery(Optional.empty(), Optional.empty(), Integer.MAX_VALUE, at);
    var items =
        EtcdRangeReader.found(theirs.state.range(all)).items().stream()
            .filter(it -> range.contains(it.key()))
            .toList();
    walkedKeys += items.size();
    var page = RangeResponse.newBuilder();
    items.stream()
        .limit(Math.min(largestPage, request.getLimit()))
        .forEach(it -> page.addKvs(damage.apply(EtcdRangeReader.message(it).toBuilder())));
    return page.setMore(page.getKvsCount() < items.size()).build();
  }
}
