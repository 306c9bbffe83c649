package sys.storage.raft.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class ClientQuotaTest {

  private static final InetAddress GREEDY = InetAddress.ofLiteral("10.0.0.1");
  private static final InetAddress OTHER = InetAddress.ofLiteral("10.0.0.2");

  @Test
  void oneClientLeavesAnEighthToOthers() {
    ClientQuota quota = ClientQuota.divided("test", 16, 0);
    for (int i = 0; i < 14; i++) {
      assertThat(quota.take(GREEDY)).isEmpty();
    }
    assertThat(quota.take(GREEDY)).contains(ClientQuota.Limit.CLIENT);
    assertThat(quota.take(OTHER)).isEmpty();
    assertThat(quota.take(OTHER)).isEmpty();
    assertThat(quota.take(OTHER)).contains(ClientQuota.Limit.PORT);
  }

  @Test
  void oneClientDoesNotTakeAllWatches() {
    ClientQuota quota = ClientQuota.ofWatches("test", 8);
    for (int i = 0; i < 7; i++) {
      assertThat(quota.take(GREEDY)).isEmpty();
    }
    assertThat(quota.take(GREEDY).map(quota::text))
        .contains("7 watches are open from one address, which is the limit per client");
    assertThat(quota.take(OTHER)).isEmpty();
  }

  @Test
  void aPlaceThatIsGivenBackIsFreeForTheNext() {
    ClientQuota quota = ClientQuota.divided("test", 16, 1);
    assertThat(quota.take(GREEDY)).isEmpty();
    assertThat(quota.take(GREEDY)).isPresent();
    quota.giveBack(GREEDY);
    assertThat(quota.take(GREEDY)).isEmpty();
  }

  @Test
  void refusalsAreCountedByTheLimitThatWasReached() {
    var registry = new SimpleMeterRegistry();
    ClientQuota quota = ClientQuota.divided("test", 2, 1).showIn(registry);
    for (int i = 0; i < 3; i++) {
      var unused = quota.take(GREEDY);
    }
    assertThat(registry.get("raft.connections").gauge().value()).isEqualTo(1);
    assertThat(refused(registry, "client")).isEqualTo(2);
    assertThat(refused(registry, "port")).isZero();
  }

  private static double refused(SimpleMeterRegistry registry, String limit) {
    return registry.get("raft.refused.connections").tag("limit", limit).functionCounter().count();
  }
}
