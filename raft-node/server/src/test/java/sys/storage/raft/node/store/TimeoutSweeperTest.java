package sys.storage.raft.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class TimeoutSweeperTest {

  @Test
  void anAnswerThatDoesNotComeFailsAndTheOthersStay() throws Exception {
    var answered = new CompletableFuture<String>();
    var late = new CompletableFuture<String>();
    try (var limit = new TimeoutSweeper(300)) {
      limit.watch(answered);
      limit.watch(late);
      answered.complete("in time");
      assertThatThrownBy(() -> late.get()).hasCauseInstanceOf(TimeoutException.class);
    }
    assertThat(answered.get()).isEqualTo("in time");
  }
}
