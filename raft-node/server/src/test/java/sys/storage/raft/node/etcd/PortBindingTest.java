package sys.storage.raft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class PortBindingTest {
  @Test
  void aPortIsAProblemUntilAnAttemptHasSucceeded() {
    var binding = new PortBinding(new InetSocketAddress(2379), false);
    assertThat(binding.problem()).isPresent();
    binding.succeeded();
    assertThat(binding.problem()).isEmpty();
  }

  @Test
  void aDisabledPortIsNoProblem() {
    assertThat(new PortBinding(new InetSocketAddress(0), true).problem()).isEmpty();
  }
}
