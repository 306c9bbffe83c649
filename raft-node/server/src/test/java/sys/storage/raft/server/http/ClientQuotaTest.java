package sys.storage.raft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.fairness.Limit;

class ClientQuotaTest {
  private static final InetAddress GREEDY = InetAddress.ofLiteral("10.0.0.1");
  private static final InetAddress OTHER = InetAddress.ofLiteral("10.0.0.2");
  private static final Holder SHOP = Holder.ofUser("shop");

  private final ClientQuota quota = ClientQuota.divided(Limit.ETCD_CONNECTIONS, 100, 0);

  private ClientQuota.Slot connect(InetAddress client) {
    return quota.accept(client).orElseThrow();
  }

  @Test
  void theConnectionsOfAUserCountTogetherWhateverTheirAddress() {
    for (int i = 0; i < 91; i++) {
      assertThat(connect(i % 2 == 0 ? GREEDY : OTHER).claim(SHOP)).isEmpty();
    }

    assertThat(connect(OTHER).claim(SHOP).orElseThrow())
        .startsWith("user shop holds 91 of the 100 connections to the etcd API");
    assertThat(connect(GREEDY).claim(Holder.ofUser("billing"))).isEmpty();
  }

  @Test
  void aUserGetsInFromAnAddressThatHasLeakedConnectionsWithoutALogin() {
    ClientQuota.Slot slot = connect(GREEDY);
    while (!slot.isRefused()) {
      slot = connect(GREEDY);
    }

    assertThat(slot.claim(Holder.ofAddress("10.0.0.1"))).isPresent();
    assertThat(slot.claim(SHOP)).isEmpty();
    assertThat(slot.isRefused()).isFalse();
  }

  @Test
  void onlyAFewRefusedConnectionsStayOpenAndAllAreGivenBack() {
    List<ClientQuota.Slot> slots =
        IntStream.range(0, 500)
            .mapToObj(_ -> quota.accept(GREEDY))
            .flatMap(Optional::stream)
            .toList();

    assertThat(slots).hasSize(91 + 64);
    assertThat(connect(OTHER).isRefused()).isFalse();
    slots.forEach(ClientQuota.Slot::close);
    assertThat(quota.allowance().ledger().byHolder())
        .isEqualTo(Map.of(Holder.ofAddress("10.0.0.2"), 1L));
  }

  @Test
  void refusalsAreCountedByTheLimitThatWasReached() {
    var registry = new SimpleMeterRegistry();
    ClientQuota one = ClientQuota.divided(Limit.HTTP_CONNECTIONS, 9, 1).showIn(registry, "test");

    assertThat(one.accept(GREEDY).orElseThrow().isRefused()).isFalse();
    one.accept(GREEDY).orElseThrow().close();
    one.accept(GREEDY).orElseThrow().close();

    assertThat(registry.get("raft.connections").gauge().value()).isEqualTo(1);
    assertThat(refused(registry, "client")).isEqualTo(2);
    assertThat(refused(registry, "port")).isZero();
  }

  private static double refused(SimpleMeterRegistry registry, String limit) {
    return registry.get("raft.refused.connections").tag("limit", limit).functionCounter().count();
  }
}
