package sys.storage.raft.tools.move;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** Turns the leader's reports into the reasons for which a command waits or gives up. */
final class CopyProgress {
  private static final Duration LINE_INTERVAL = Duration.ofSeconds(2);

  /**
   * How long a refusal must last to end the command. A refusal may date from before the command's
   * own change.
   */
  private static final Duration REFUSAL_PATIENCE = Duration.ofSeconds(5);

  private final LongSupplier nanos;
  private String state = "";
  private String line = "";
  private long stateNanos;
  private long lineNanos;

  CopyProgress(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Returns the reason to wait, or fails if a person must act. */
  NotYet obstacle(Leader leader) throws Failure {
    NotYet reason = describe(leader);
    if (state.equals(Copying.REFUSED)
        && nanos.getAsLong() - stateNanos >= REFUSAL_PATIENCE.toNanos()) {
      throw new Failure(line);
    }
    return reason;
  }

  NotYet describe(Leader leader) {
    Optional<Copying> reported = leader.standby().copying();
    if (reported.isEmpty()) {
      state = "";
      return new NotYet("the leader has not called etcd yet");
    }
    Copying copying = reported.get();
    long now = nanos.getAsLong();
    boolean isNew = !copying.state().equals(state);
    if (isNew) {
      state = copying.state();
      stateNanos = now;
    }
    String previous = line;
    if (isNew || now - lineNanos >= LINE_INTERVAL.toNanos()) {
      line = copying.message();
      lineNanos = now;
    }
    boolean works = state.equals(Copying.LOADING) || state.equals(Copying.FOLLOWING);
    return new NotYet(line, works && !line.equals(previous));
  }
}
