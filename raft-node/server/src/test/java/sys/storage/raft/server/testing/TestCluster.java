package sys.storage.raft.server.testing;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.storage.directory.MemberLocation;
import sys.storage.raft.server.TestNode;

/** Nodes of one cluster, and the operator's steps. */
public final class TestCluster implements AutoCloseable {

  public static final UUID ID = UUID.fromString("11111111-2222-3333-4444-555555555555");
  public static final Duration PATIENCE = Duration.ofSeconds(20);

  /** The most that a node takes. */
  private static final long LONGEST_CALL_MILLIS = 60_000;

  private final Path root;
  private final MemberOptions options;
  private final TestNode.Addresses addresses = new TestNode.Addresses();
  private final Map<String, TestNode> nodes = new LinkedHashMap<>();

  private final Map<TestNode, EtcdClient> etcdClients = new HashMap<>();

  private UUID id = ID;
  private boolean faults;
  private MemberLocation place = MemberLocation.UNKNOWN;

  public TestCluster(Path root) {
    this(root, TestNode.options());
  }

  public TestCluster(Path root, MemberOptions options) {
    this.root = root;
    this.options = options;
  }

  /** A cluster of {@code n0}, {@code n1} … that was born with one voter and has grown. */
  public static TestCluster of(Path root, int voters) throws IOException {
    return of(root, voters, TestNode.options());
  }

  public static TestCluster of(Path root, int voters, MemberOptions options) throws IOException {
    var cluster = new TestCluster(root, options);
    cluster.grow(voters);
    return cluster;
  }

  public void grow(int voters) throws IOException {
    for (int i = 0; i < voters; i++) {
      start("n" + i);
    }
    ok(node("n0").admin().bootstrap(new AdminRequest.Bootstrap(id, 1, member("n0"))));
    var all = new ArrayList<Member>();
    for (String name : nodes.keySet()) {
      all.add(member(name));
      if (!name.equals("n0")) {
        addLearner(name);
      }
    }
    if (voters > 1) {
      reconfigure(all, List.of());
    }
  }

  /** As {@link #of}, of nodes that know where they run. */
  public static TestCluster at(MemberLocation place, Path root, int voters) throws IOException {
    var cluster = new TestCluster(root);
    cluster.place = place;
    cluster.grow(voters);
    return cluster;
  }

  /** As {@link #of}, of nodes into which faults may be injected. */
  public static TestCluster withFaults(Path root, int voters) throws IOException {
    var cluster = new TestCluster(root).injectingFaults();
    cluster.grow(voters);
    return cluster;
  }

  /** A cluster that serves the etcd API, and accepts injected faults. */
  public static TestCluster withEtcdAndFaults(Path root, int voters, MemberOptions options)
      throws IOException {
    var cluster = new TestCluster(root, options);
    cluster.faults = true;
    cluster.growWithEtcd(voters);
    return cluster;
  }

  /** A cluster whose nodes speak the protocol of etcd, which is in force already. */
  public static TestCluster withEtcd(Path root, int voters) throws IOException {
    var cluster = new TestCluster(root);
    cluster.growWithEtcd(voters);
    return cluster;
  }

  /** Gives the cluster another id than {@link #ID}. Call this before the cluster grows. */
  public TestCluster distinct() {
    id = UUID.randomUUID();
    return this;
  }

  /** Lets nodes that start from now on accept injected faults. */
  TestCluster injectingFaults() {
    faults = true;
    return this;
  }

  public UUID id() {
    return id;
  }

  public void growWithEtcd(int voters) throws IOException {
    addresses.serveEtcd();
    grow(voters);
    awaitHighestFeatureLevel();
    // A node opens its etcd port a moment after it has become a member.
    await().atMost(PATIENCE).until(() -> nodes().stream().allMatch(TestNode::listensForEtcd));
  }

  /** The leader of a new cluster raises the level in the background, with an entry in the log. */
  public void awaitHighestFeatureLevel() {
    await()
        .atMost(PATIENCE)
        .until(() ->
            nodes().stream()
                .allMatch(node ->
                    ok(node.admin().status(false)).featureLevel().orElseThrow().present()
                        >= FeatureLevel.HIGHEST));
  }

  public TestNode start(String name) throws IOException {
    return start(name, options);
  }

  /** Starts a node that is set differently. */
  public TestNode start(String name, MemberOptions options) throws IOException {
    Path directory = root.resolve(name);
    TestNode node =
        faults
            ? TestNode.startWithFaults(name, directory, options, addresses)
            : TestNode.start(name, directory, place, options, addresses);
    nodes.put(name, node);
    return node;
  }

  public void stop(String name) throws IOException {
    requireNonNull(nodes.remove(name)).close();
  }

  public TestNode node(String name) {
    return Optional.ofNullable(nodes.get(name)).orElseThrow();
  }

  public TestNode.Addresses addresses() {
    return addresses;
  }

  public List<TestNode> nodes() {
    return List.copyOf(nodes.values());
  }

  public Member member(String name) {
    return Member.of(node(name).id());
  }

  /** The node that confirms that it leads, by a quorum round. */
  public TestNode leader() {
    return await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(10))
        .until(
            () ->
                nodes.values().stream()
                    .filter(node -> node.admin().status(true) instanceof Answer.Ok<NodeStatus> _)
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  public TestNode follower() {
    TestNode leader = leader();
    return nodes.values().stream().filter(node -> node != leader).findFirst().orElseThrow();
  }

  public NodeStatus status() {
    return ok(leader().admin().status(false));
  }

  public void addLearner(String name) {
    ok(
        leader()
            .admin()
            .addLearner(
                new AdminRequest.AddLearner(
                    id, 1, status().configuration().index(), member(name))));
  }

  public AdminResult.CatchUpProgress catchUp() {
    return ok(leader().admin().catchUp(new AdminRequest.CatchUp(id, 1, LONGEST_CALL_MILLIS)));
  }

  /** All steps of a change to these voters, as an operator makes them. */
  public AdminResult.LeaveProgress reconfigure(List<Member> voters, List<Member> removed) {
    assertThat(catchUp().caughtUp()).isTrue();
    long index = status().configuration().index();
    var joint = ok(leader().admin().enterJoint(new AdminRequest.EnterJoint(id, 1, index, voters)));
    var left =
        ok(
            leader()
                .admin()
                .commitNew(new AdminRequest.CommitNew(id, 1, joint.configuration().index())));
    return ok(
        leader()
            .admin()
            .leaveJoint(
                new AdminRequest.LeaveJoint(
                    id, 1, left.configuration().index(), removed, LONGEST_CALL_MILLIS)));
  }

  /** A client of the etcd API at one node. */
  public EtcdClient etcd(TestNode node) {
    return etcdClients.computeIfAbsent(node, it -> new EtcdClient(it.etcd()));
  }

  public KvClient client() {
    return new KvClient(clientOptions());
  }

  /** Finds all nodes that run now. */
  public KvClientOptions clientOptions() {
    List<URI> endpoints = nodes.values().stream().map(TestNode::api).toList();
    return new KvClientOptions(
        endpoints, Duration.ofMinutes(2), Patience.stretched(Duration.ofSeconds(3)));
  }

  public static <T> T ok(Answer<T> answer) {
    return switch (answer) {
      case Answer.Ok<T>(T value) -> value;
      case Answer.Refused<T> refused -> throw new AssertionError(refused);
      case Answer.Unreachable<T> unreachable -> throw new AssertionError(unreachable);
    };
  }

  @Override
  public void close() throws IOException {
    etcdClients.values().forEach(EtcdClient::close);
    for (TestNode node : nodes.values()) {
      node.close();
    }
  }
}
