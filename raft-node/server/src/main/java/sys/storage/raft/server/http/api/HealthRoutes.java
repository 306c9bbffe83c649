package sys.storage.raft.server.http.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.StartupGate;
import sys.storage.raft.server.http.page.LogEntrySummary;
import sys.storage.raft.server.http.page.MemberFeed;

/**
 * Serves the health checks {@code /health}, {@code /health/live} and {@code /health/ready}, and the
 * node's status at {@code /status}.
 */
final class HealthRoutes {

  /**
   * An event loop that makes no progress for this long is stuck, and the process should be
   * restarted.
   */
  private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** A restarted node is ready once at most this many committed entries remain to be applied. */
  private static final long READY_LAG_ENTRIES = 10_000;

  /** A few entries, or one snapshot, can also take many seconds to apply. */
  private static final long READY_LAG_BYTES = 32 << 20;

  private final Store store;
  private final NodeView node;
  private final MemberFeed member;
  private final StartupGate gate;
  private final ShutdownDrain drain;
  private final Optional<ReadReplicaSyncCheck> copy;

  /**
   * The status and the latest log entries. The entries omit their keys, because any client may read
   * the status.
   */
  private record StatusAndLog(@JsonUnwrapped NodeStatus status, List<LogEntrySummary> log) {}

  /**
   * @param copy tracks whether a read replica has received its initial data; empty for a member
   *     that is meant to vote
   */
  HealthRoutes(
      Store store,
      MemberFeed member,
      StartupGate gate,
      ShutdownDrain drain,
      Optional<ReadReplicaSyncCheck> copy) {
    this.store = store;
    this.node = store.node();
    this.member = member;
    this.gate = gate;
    this.drain = drain;
    this.copy = copy;
  }

  void addTo(RoutesConfig routes) {
    drain.addTo(routes);
    routes.get(HttpRoute.LIVE.path(), ctx -> answer(ctx, problemOfLife()));
    for (HttpRoute path : List.of(HttpRoute.READY, HttpRoute.HEALTH)) {
      routes.get(path.path(), ctx -> answer(ctx, readinessProblem()));
    }
    routes.get(
        HttpRoute.STATUS.path(),
        ctx -> KvResponseWriter.json(ctx, new StatusAndLog(member.status(), member.log())));
  }

  Optional<String> readinessProblem() {
    return problemOfLife()
        .or(node::distrust)
        .or(this::problemOfService)
        .or(this::problemOfPorts)
        .or(this::closed);
  }

  private Optional<String> closed() {
    return member
        .status()
        .auth()
        .filter(auth -> auth.required() && !auth.enabled())
        .map(_ -> PermissionChecker.CLOSED);
  }

  /** A port that is taken does not fail the liveness check, because a restart would not free it. */
  private Optional<String> problemOfPorts() {
    return member.status().portProblem();
  }

  private static void answer(Context ctx, Optional<String> problem) {
    ctx.status(problem.isPresent() ? 503 : 200);
    KvResponseWriter.json(
        ctx,
        problem
            .map(reason -> Map.of("status", "unavailable", "reason", reason))
            .orElse(Map.of("status", "ok")));
  }

  /**
   * Returns why the liveness check fails, or empty if it passes. A node counts as live even if it
   * belongs to no cluster yet, was removed or fenced, or has a data directory that was copied from
   * another namespace, because a restart would not help in those cases.
   */
  Optional<String> problemOfLife() {
    return node.view()
        .map(member -> member.load().loopSilenceNanos())
        .filter(silence -> silence > STUCK_NANOS)
        .map(silence ->
            "the event loop has made no progress for %d ms"
                .formatted(TimeUnit.NANOSECONDS.toMillis(silence)));
  }

  /**
   * Returns why the readiness check fails, or empty if it passes. A node is ready if it is a voter
   * or a read replica, knows a leader and has caught up.
   */
  private Optional<String> problemOfService() {
    if (drain.hasBegun()) {
      return Optional.of("shutting down");
    }
    Optional<MemberView> member = node.view();
    if (member.isEmpty()) {
      return Optional.of(
          node.inactive()
              .map(data -> data.text(node.self()))
              .orElse("blank: belongs to no cluster yet"));
    }
    CoreStatus core = member.get().status();
    if (core.role() == Role.RETIRED) {
      return Optional.of("removed from the cluster");
    }
    if (copy.isEmpty() && !core.configuration().isVoter(node.self())) {
      return Optional.of("learner: not a voter yet");
    }
    if (core.diskStalled()) {
      return Optional.of("a disk write is stalled: check the volume");
    }
    if (core.leader().isEmpty()) {
      return Optional.of("no known leader");
    }
    // Such a leader's heartbeats arrive, but this member can neither answer nor forward to it.
    if (member.get().featureLevel() < FeatureLevel.LOWEST && !store.route().isOpen()) {
      return Optional.of(
          "no connection to the leader, which may run a release before "
              + FeatureLevel.OLDEST_RELEASE);
    }
    long lag = core.commitIndex() - core.appliedIndex();
    return lag > READY_LAG_ENTRIES || member.get().load().unappliedBytes() > READY_LAG_BYTES
        ? Optional.of("%d committed entries are not applied yet".formatted(lag))
        : copy.flatMap(ReadReplicaSyncCheck::missing).or(this::problemOfStart);
  }

  private Optional<String> problemOfStart() {
    if (gate.isRecovering()) {
      return Optional.of("catching up after a restart");
    }
    return gate.isCold() ? Optional.of("warming up") : Optional.empty();
  }
}
