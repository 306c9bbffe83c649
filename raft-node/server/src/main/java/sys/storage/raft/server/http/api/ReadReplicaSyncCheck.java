package sys.storage.raft.server.http.api;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.store.Store;

/**
 * Tracks whether a read replica has received all data that the leader had when the replica joined.
 * Until then, local reads would see an empty or very stale store. A voter needs no such check,
 * because a learner is promoted to voter only after it has the data.
 */
final class ReadReplicaSyncCheck {

  private final Store store;
  private CompletableFuture<ReadResult> question =
      CompletableFuture.failedFuture(new IllegalStateException("not asked yet"));

  ReadReplicaSyncCheck(Store store) {
    this.store = store;
  }

  /**
   * Returns why the replica cannot serve reads yet, or empty if it can. If the last attempt to
   * confirm that the replica is up to date failed, this call asks the leader again.
   */
  synchronized Optional<String> missing() {
    if (question.isDone() && !isHere()) {
      question = store.current(false);
    }
    return isHere()
        ? Optional.empty()
        : Optional.of("read replica: does not have the leader's data yet");
  }

  private boolean isHere() {
    return question.state() == CompletableFuture.State.SUCCESS
        && question.resultNow() instanceof ReadResult.Ready;
  }
}
