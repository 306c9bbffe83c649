package sys.storage.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RefusalTest {

  @Test
  void anOperatorOfAnEarlierReleaseFindsTheCurrentEpochInTheText() {
    assertThat(new Refusal.StaleOperator(1, 7).text()).contains("is older than 7");
  }
}
