package sys.storage.raft.client.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Exchange;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;

/**
 * Implements {@link AdminApi} over HTTP. Each instance talks to one member. Thread-safe. The time
 * limit of a request is the timeout passed to the constructor, plus any waiting time that the
 * request itself specifies.
 */
public final class AdminClient implements AdminApi, AuthApi, StandbyApi, EtcdMoveApi, UsersApi {

  private static final int MAX_SHOWN_BODY_CHARS = 200;
  private static final long MAX_ANSWER_BYTES = 4 << 20;

  /** The longest waiting time that a member accepts in a request. */
  private static final long MAX_EXTRA_WAIT_MILLIS = 60_000;

  private final HttpClient http;
  private final URI base;
  private final Duration timeout;
  private final List<String> secrets;

  /**
   * Creates a client for one member.
   *
   * @param http an HTTP client that does not follow redirects; many instances may share it
   * @param base the member's admin address, {@code http://host:9090}
   * @param timeout the time limit for a response, not counting the waiting time that a request
   *     specifies
   * @param secrets the secrets to try, in order, until the member accepts one
   * @throws IllegalArgumentException if {@code base} lacks a scheme or a host, or the timeout is
   *     not positive
   */
  public AdminClient(HttpClient http, URI base, Duration timeout, AdminSecrets secrets) {
    if (base.getScheme() == null || base.getHost() == null) {
      throw new IllegalArgumentException("base '%s' must be http://host:port".formatted(base));
    }
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException("timeout %s must be positive".formatted(timeout));
    }
    this.http = http;
    this.base = base;
    this.timeout = timeout;
    this.secrets = secrets.values();
  }

  @Override
  public Answer<NodeStatus> status(boolean linearizable) {
    String path = linearizable ? "/admin/status?linearizable=true" : "/admin/status";
    return send(request(path).GET().build(), timeout, NodeStatus.class);
  }

  @Override
  public Answer<AdminResult.Changed> bootstrap(AdminRequest.Bootstrap request) {
    return post("bootstrap", request, AdminResult.Changed.class, 0);
  }

  @Override
  public Answer<AdminResult.Changed> addLearner(AdminRequest.AddLearner request) {
    return post("add-learner", request, AdminResult.Changed.class, 0);
  }

  @Override
  public Answer<AdminResult.Changed> removeLearner(AdminRequest.RemoveLearner request) {
    return post("remove-learner", request, AdminResult.Changed.class, 0);
  }

  @Override
  public Answer<AdminResult.CatchUpProgress> catchUp(AdminRequest.CatchUp request) {
    return post("catch-up", request, AdminResult.CatchUpProgress.class, request.timeoutMillis());
  }

  @Override
  public Answer<AdminResult.Changed> enterJoint(AdminRequest.EnterJoint request) {
    return post("enter-joint", request, AdminResult.Changed.class, 0);
  }

  @Override
  public Answer<AdminResult.Changed> commitNew(AdminRequest.CommitNew request) {
    return post("commit-new", request, AdminResult.Changed.class, 0);
  }

  @Override
  public Answer<AdminResult.LeaveProgress> leaveJoint(AdminRequest.LeaveJoint request) {
    return post("leave-joint", request, AdminResult.LeaveProgress.class, request.timeoutMillis());
  }

  @Override
  public Answer<AdminResult.Transferred> transferLeader(AdminRequest.TransferLeader request) {
    return post("transfer-leader", request, AdminResult.Transferred.class, 0);
  }

  @Override
  public Answer<AdminResult.SnapshotTaken> snapshot(AdminRequest.Snapshot request) {
    return post("snapshot", request, AdminResult.SnapshotTaken.class, 0);
  }

  @Override
  public Answer<AdminResult.Standby> setPrimaryAccess(AdminRequest.SetPrimaryAccess request) {
    return post("primary-access", request, AdminResult.Standby.class, 0);
  }

  @Override
  public Answer<AdminResult.Standby> follow(AdminRequest.Follow request) {
    return post("follow", request, AdminResult.Standby.class, 0);
  }

  @Override
  public Answer<AdminResult.Standby> promote(AdminRequest.Promote request) {
    return post("promote", request, AdminResult.Standby.class, 0);
  }

  @Override
  public Answer<ComparisonStatus> compare(AdminRequest.Compare request) {
    return post("compare", request, ComparisonStatus.class, 0);
  }

  @Override
  public Answer<AdminResult.Standby> sharePrimaryAccess(AdminRequest.SharePrimaryAccess request) {
    return post("share-primary-access", request, AdminResult.Standby.class, 0);
  }

  @Override
  public Answer<EtcdAlarms> etcdAlarms() {
    // The member may have to wait for silent endpoints before it reaches one that answers.
    return send(
        request("/admin/etcd-alarms").GET().build(),
        timeout.plusMillis(MAX_EXTRA_WAIT_MILLIS),
        EtcdAlarms.class);
  }

  @Override
  public Answer<EtcdCheckResult> checkEtcd() {
    return send(
        request("/admin/etcd-check").GET().build(),
        timeout.plusMillis(MAX_EXTRA_WAIT_MILLIS),
        EtcdCheckResult.class);
  }

  @Override
  public Answer<AdminResult.Standby> confirm(AdminRequest.Confirm request) {
    return post("confirm", request, AdminResult.Standby.class, 0);
  }

  @Override
  public Answer<AdminResult.RootPasswordSet> setRootPassword(AdminRequest.SetRootPassword request) {
    return post("root-password", request, AdminResult.RootPasswordSet.class, 0);
  }

  @Override
  public Answer<UsersApi.Declared> declareUser(AdminRequest.DeclareUser request) {
    return post("declare-user", request, UsersApi.Declared.class, 0);
  }

  @Override
  public Answer<UsersApi.Owners> removeUser(AdminRequest.RemoveUser request) {
    return post("remove-user", request, UsersApi.Owners.class, 0);
  }

  @Override
  public Answer<UsersApi.Owners> declaredUsers() {
    return send(request("/admin/declared-users").GET().build(), timeout, UsersApi.Owners.class);
  }

  @Override
  public Answer<UsersApi.ClientTrust> clientTrust() {
    return send(request("/admin/client-trust").GET().build(), timeout, UsersApi.ClientTrust.class);
  }

  @Override
  public Answer<AdminResult.NewCluster> forceNewCluster(AdminRequest.ForceNewCluster request) {
    return post("force-new-cluster", request, AdminResult.NewCluster.class, 0);
  }

  @Override
  public Answer<AdminResult.Changed> fence(AdminRequest.Fence request) {
    return post("fence", request, AdminResult.Changed.class, 0);
  }

  @Override
  public Answer<AdminResult.Changed> unsafePeers(AdminRequest.UnsafePeers request) {
    return post("unsafe/peers", request, AdminResult.Changed.class, 0);
  }

  @Override
  public Answer<AdminResult.Changed> unsafeConfiguration(AdminRequest.UnsafeConfiguration request) {
    return post("unsafe/configuration", request, AdminResult.Changed.class, 0);
  }

  /**
   * Returns the faults that are active on the member. The member refuses this call and all other
   * fault injection calls unless it was started with {@code RAFT_FAULT_INJECTION=true}.
   */
  public Answer<FaultReport> faults() {
    return send(request("/admin/faults").GET().build(), timeout, FaultReport.class);
  }

  /** Injects faults. They are active when this method returns. */
  public Answer<FaultReport> inject(FaultRequest.Inject request) {
    return post("faults", request, FaultReport.class, 0);
  }

  /** Removes all faults. */
  public Answer<FaultReport> removeAllFaults() {
    return send(request("/admin/faults").DELETE().build(), timeout, FaultReport.class);
  }

  /** See {@link FaultRequest.Probe}. */
  public Answer<FaultReport> probe(FaultRequest.Probe request) {
    return post("faults/probe", request, FaultReport.class, 0);
  }

  /** Lists the latest vote requests and responses that the member sent, received or dropped. */
  public Answer<ElectionTrace> elections() {
    return send(request("/admin/faults/elections").GET().build(), timeout, ElectionTrace.class);
  }

  /** Has the member perform one fsync, and returns its duration. */
  public Answer<FsyncProbe> probeFsync() {
    HttpRequest post =
        request("/admin/faults/probe-fsync").POST(HttpRequest.BodyPublishers.noBody()).build();
    return send(post, timeout.plusMillis(MAX_EXTRA_WAIT_MILLIS), FsyncProbe.class);
  }

  private <T> Answer<T> post(String call, Object request, Class<T> result, long extraWaitMillis) {
    byte[] body;
    try {
      body = Json.MAPPER.writeValueAsBytes(request);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("cannot write " + request + " as JSON", e);
    }
    HttpRequest post =
        request("/admin/" + call)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build();
    return send(
        post, timeout.plusMillis(Math.clamp(extraWaitMillis, 0, MAX_EXTRA_WAIT_MILLIS)), result);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(base.resolve(path));
  }

  private <T> Answer<T> send(HttpRequest request, Duration limit, Class<T> result) {
    if (secrets.isEmpty()) {
      return exchange(request, limit, result);
    }
    int next = 0;
    while (true) {
      Answer<T> answer = exchange(with(secrets.get(next), request), limit, result);
      next++;
      if (next == secrets.size() || !isUnauthorized(answer)) {
        return answer;
      }
    }
  }

  private static HttpRequest with(String secret, HttpRequest request) {
    return HttpRequest.newBuilder(request, (unusedName, unusedValue) -> true)
        .header(AdminSecrets.HEADER, AdminSecrets.SCHEME + " " + secret)
        .build();
  }

  private static boolean isUnauthorized(Answer<?> answer) {
    return answer instanceof Answer.Refused<?>(Problem problem)
        && problem.type().equals(Problem.UNAUTHORIZED);
  }

  private <T> Answer<T> exchange(HttpRequest request, Duration limit, Class<T> result) {
    try {
      return read(request, Exchange.send(http, request, limit, MAX_ANSWER_BYTES), result);
    } catch (IOException e) {
      return new Answer.Unreachable<>(request.uri() + ": " + describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer.Unreachable<>(request.uri() + ": interrupted");
    }
  }

  private static <T> Answer<T> read(
      HttpRequest request, HttpResponse<byte[]> response, Class<T> result) {
    try {
      if (response.statusCode() == 200) {
        return new Answer.Ok<>(Json.read(response.body(), result));
      }
      Problem problem = Json.read(response.body(), Problem.class);
      if (problem.type().equals(Problem.OUTCOME_UNKNOWN)
          || problem.type().equals(Problem.INTERNAL)) {
        // A refusal guarantees that nothing has changed. These two problem types do not.
        return new Answer.Unreachable<>(request.uri() + ": " + problem.detail());
      }
      return new Answer.Refused<>(problem);
    } catch (IOException e) {
      String text = new String(response.body(), StandardCharsets.UTF_8);
      return new Answer.Unreachable<>(
          "%s: HTTP %d with a body that is not an admin API response: %s"
              .formatted(
                  request.uri(),
                  response.statusCode(),
                  text.substring(0, Math.min(text.length(), MAX_SHOWN_BODY_CHARS))));
    }
  }

  private static String describe(IOException e) {
    String message = e.getMessage();
    String kind = e.getClass().getSimpleName();
    return message == null ? kind : kind + ": " + message;
  }
}
