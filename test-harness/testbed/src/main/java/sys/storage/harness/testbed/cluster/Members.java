package sys.storage.harness.testbed.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.NodeStatus;

/** Queries the status of all members of a cluster in parallel. Thread-safe. */
public final class Members implements AutoCloseable {

  private static final Duration QUICK = Duration.ofSeconds(1);

  /** A timeout that is long enough for any responsive member, even on a very busy machine. */
  public static final Duration PATIENT = Duration.ofSeconds(20);

  private final Cluster cluster;
  private final NodeReach reach;
  private final PodProcesses processes;
  private final RecentSecrets secrets;
  private final SSLContext tls;
  private final HttpClient http;
  private final Duration timeout;
  private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();

  /** Uses a timeout of one second for each request to a member. */
  public Members(Cluster cluster, NodeReach reach, PodProcesses processes) {
    this(cluster, reach, processes, QUICK);
  }

  /**
   * Uses a custom timeout.
   *
   * @param timeout how long to wait for a member's response
   */
  public Members(Cluster cluster, NodeReach reach, PodProcesses processes, Duration timeout) {
    this.timeout = timeout;
    this.cluster = cluster;
    this.reach = reach;
    this.processes = processes;
    this.secrets = new RecentSecrets(cluster::adminSecrets);
    this.tls = MemberTrust.context(cluster);
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(QUICK)
            .sslContext(tls)
            .build();
  }

  /** Returns every member's pod and status, sorted by ordinal. May block for the whole timeout. */
  public List<MemberView> observe() {
    List<Pod> pods = cluster.pods();
    List<Future<Answer<NodeStatus>>> answers =
        pods.stream().map(pod -> calls.submit(() -> ask(pod))).toList();
    var statuses = new ArrayList<Answer<NodeStatus>>();
    for (Future<Answer<NodeStatus>> answer : answers) {
      statuses.add(await(answer));
    }
    Optional<NodeStatus> leader = leaderOf(statuses);
    var members = new ArrayList<MemberView>();
    for (int i = 0; i < pods.size(); i++) {
      Pod pod = pods.get(i);
      members.add(
          new MemberView(
              pod,
              statuses.get(i),
              lag(statuses.get(i), leader),
              processes.of(pod).flatMap(Members::residentBytes).stream()
                  .mapToLong(Long::longValue)
                  .findFirst()));
    }
    return members;
  }

  /** Returns the leader with the highest term, or empty if no member claims to be the leader. */
  public Optional<MemberView> leader() {
    return observe().stream()
        .filter(MemberView::leads)
        .max((a, b) -> Long.compare(term(a.node()), term(b.node())));
  }

  /**
   * Waits until a killed leader has rejoined. Waiting for a ready cluster is not enough, because
   * its status may still be from before the kill.
   */
  public void awaitReturnOf(MemberView killed, Duration limit) {
    Await.until(
        "the return of " + killed.name(),
        limit,
        () ->
            observe().stream()
                .anyMatch(it -> it.name().equals(killed.name()) && it.term() > killed.term()),
        () -> "it reports no term later than " + killed.term());
  }

  /** Returns whether the leader's configuration is joint, or empty if there is no leader. */
  public Optional<Boolean> joint() {
    return leader()
        .flatMap(leader -> configuration(leader.pod()))
        .map(now -> !now.outgoing().isEmpty());
  }

  /** Returns the configuration that a member uses, or empty if the member does not respond. */
  public Optional<ConfigurationView> configuration(Pod pod) {
    return ask(pod) instanceof Answer.Ok<NodeStatus>(NodeStatus status)
        ? Optional.of(status.configuration())
        : Optional.empty();
  }

  /** Returns the key-value API address of every pod that has an address. */
  public List<URI> apiAddresses() {
    return cluster.pods().stream()
        .flatMap(pod -> reach.reach(pod, NodeReach.API_PORT).stream())
        .toList();
  }

  public Optional<URI> apiAddress(MemberView member) {
    return reach.reach(member.pod(), NodeReach.API_PORT);
  }

  /** Returns a TLS context that trusts the members and presents no client certificate. */
  public SSLContext tls() {
    return tls;
  }

  /** Returns root's way in, as it is now. */
  public ClientAccess access() {
    return new ClientAccess(tls, cluster.rootLogin());
  }

  @Override
  public void close() {
    calls.shutdownNow();
    http.shutdownNow();
    http.close();
    reach.close();
  }

  /** Returns a client for a member's admin API, or empty if the pod has no address yet. */
  public Optional<AdminClient> admin(Pod pod) {
    return admin(pod, timeout);
  }

  /** Returns an admin client with a custom timeout, for slow calls. */
  public Optional<AdminClient> admin(Pod pod, Duration timeout) {
    return reach
        .reach(pod, NodeReach.ADMIN_PORT)
        .map(address -> new AdminClient(http, address, timeout, secrets.get()));
  }

  private Answer<NodeStatus> ask(Pod pod) {
    return admin(pod)
        .map(admin -> admin.status(false))
        .orElseGet(() -> new Answer.Unreachable<>("the pod has no address yet"));
  }

  private static Optional<Long> residentBytes(ProcessHandle process) {
    return ResidentMemory.bytesOf(process.pid()).stream().boxed().findFirst();
  }

  private static Answer<NodeStatus> await(Future<Answer<NodeStatus>> answer) {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the status request to a member failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer.Unreachable<>("interrupted");
    }
  }

  private static Optional<NodeStatus> leaderOf(List<Answer<NodeStatus>> answers) {
    NodeStatus leader = null;
    for (Answer<NodeStatus> answer : answers) {
      if (answer instanceof Answer.Ok<NodeStatus>(NodeStatus status)
          && status.isLeader()
          && (leader == null || status.term() > leader.term())) {
        leader = status;
      }
    }
    return Optional.ofNullable(leader);
  }

  private static OptionalLong lag(Answer<NodeStatus> own, Optional<NodeStatus> leader) {
    if (leader.isEmpty() || !(own instanceof Answer.Ok<NodeStatus>(NodeStatus status))) {
      return OptionalLong.empty();
    }
    if (status.member().equals(leader.get().member())) {
      return OptionalLong.of(0);
    }
    return leader.get().peers().stream()
        .filter(peer -> peer.member().equals(status.member()))
        .mapToLong(NodeStatus.Peer::lag)
        .findFirst();
  }

  private static long term(Answer<NodeStatus> answer) {
    return answer instanceof Answer.Ok<NodeStatus>(NodeStatus status) ? status.term() : -1;
  }
}
