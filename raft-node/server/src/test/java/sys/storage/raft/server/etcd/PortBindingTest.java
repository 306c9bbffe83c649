package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PortBindingTest {
  @Test
  void aPortIsAProblemUntilAnAttemptHasSucceeded() {
    var binding = new PortBinding(new InetSocketAddress(2379), false);
    assertThat(binding.problem()).isPresent();
    binding.succeeded(() -> false);
    assertThat(binding.problem()).isEmpty();
  }

  @Test
  void aFreePortIsAProblemWhileANewMemberHasNotOpenedIt() {
    var binding = new PortBinding(new InetSocketAddress(2379), false);
    var joined = new AtomicBoolean();
    binding.succeeded(joined::get);
    assertThat(binding.problem()).isEmpty();

    joined.set(true);

    assertThat(binding.problem()).contains("the etcd API is still starting");
  }

  @Test
  void aDisabledPortIsNoProblem() {
    assertThat(new PortBinding(new InetSocketAddress(0), true).problem()).isEmpty();
  }
}
