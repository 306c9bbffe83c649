package sys.storage.raft.engine.member;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.configuration.MemberId;

/** What an API may know about its member. Thread-safe, and no method blocks. */
public interface MemberView {

  UUID clusterId();

  MemberId self();

  /** The last published status, which is at most a few milliseconds old. */
  CoreStatus status();

  /**
   * Completes with the first status that satisfies the predicate, or the current one on timeout.
   *
   * @param wait the timeout
   */
  CompletableFuture<CoreStatus> awaitStatus(Predicate<CoreStatus> wanted, Duration wait);

  /** The revision of the last applied entry. */
  long revision();

  /** The feature level as of the last applied entry. */
  int featureLevel();

  /** Why this member refuses new data, and what to do; empty while there is space. */
  Optional<String> full();

  /** The size of the state at which this member refuses new data. */
  long memoryQuota();

  /** The current queue lengths, for metrics. */
  MemberLoad load();

  Admission admission();

  /**
   * Runs the action after all commands of the current batch are answered, so that their responses
   * can be sent together. The action must be quick.
   *
   * @return false, without running the action, if the calling thread is not answering commands
   */
  boolean afterAnswers(Runnable action);

  /**
   * Whether the calling thread is answering a command that was executed alone. If so, doing the
   * follow-up work on this thread is faster than waking another. That work must be quick.
   */
  boolean answersOne();
}
