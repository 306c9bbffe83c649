package sys.storage.raft.engine.store;

import java.util.concurrent.TimeUnit;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.Scheduler;

/**
 * Asks a remote leader whether it executes a long command. A follower cannot infer the answer from
 * its own work, because the leader may need much longer for the same command. Thread-safe.
 */
final class LeaderActivity {
  /** How long a report is trusted, and awaited. A leader that has died sends no newer one. */
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final byte[] NOTHING = {};

  private final RouteFinder routes;
  private final Scheduler clock;
  private volatile long nextRequestNanos;
  private volatile long executingUntilNanos;

  LeaderActivity(RouteFinder routes, Scheduler clock) {
    this.routes = routes;
    this.clock = clock;
    this.nextRequestNanos = clock.nanos();
    this.executingUntilNanos = clock.nanos();
  }

  /** Returns the leader's last report. */
  boolean executesLong() {
    return clock.nanos() - executingUntilNanos < 0;
  }

  /**
   * Asks for a new report, unless a request is under way. Starts connecting if there is no link.
   */
  void poll(MemberView member) {
    if (member.status().role() != Role.RETIRED
        && routes.find(member) instanceof Route.Linked route
        && clock.nanos() - nextRequestNanos >= 0) {
      nextRequestNanos = clock.nanos() + REPORT_NANOS;
      var _ =
          route
              .link()
              .ask(ForwardedRequest.Kind.ACTIVITY, NOTHING, Runnable::run)
              .thenAccept(this::reported);
    }
  }

  private void reported(ForwardedResponse report) {
    boolean executing = report.status() == ForwardedResponse.Status.EXECUTING_LONG;
    executingUntilNanos = clock.nanos() + (executing ? REPORT_NANOS : 0);
    nextRequestNanos = clock.nanos();
  }
}
