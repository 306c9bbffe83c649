package sys.storage.raft.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class PlacesTest {

  private static final InetAddress GREEDY = InetAddress.ofLiteral("10.0.0.1");
  private static final InetAddress OTHER = InetAddress.ofLiteral("10.0.0.2");

  @Test
  void oneClientLeavesAnEighthToOthers() {
    Places places = Places.divided("test", 16, 0);
    for (int i = 0; i < 14; i++) {
      assertThat(places.take(GREEDY)).isEmpty();
    }
    assertThat(places.take(GREEDY)).contains(Places.Limit.CLIENT);
    assertThat(places.take(OTHER)).isEmpty();
    assertThat(places.take(OTHER)).isEmpty();
    assertThat(places.take(OTHER)).contains(Places.Limit.PORT);
  }

  @Test
  void oneClientDoesNotTakeAllWatches() {
    Places places = Places.ofWatches("test", 8);
    for (int i = 0; i < 7; i++) {
      assertThat(places.take(GREEDY)).isEmpty();
    }
    assertThat(places.take(GREEDY).map(places::text))
        .contains("7 watches are open from one address, which is the limit per client");
    assertThat(places.take(OTHER)).isEmpty();
  }

  @Test
  void aPlaceThatIsGivenBackIsFreeForTheNext() {
    Places places = Places.divided("test", 16, 1);
    assertThat(places.take(GREEDY)).isEmpty();
    assertThat(places.take(GREEDY)).isPresent();
    places.giveBack(GREEDY);
    assertThat(places.take(GREEDY)).isEmpty();
  }

  @Test
  void refusalsAreCountedByTheLimitThatWasReached() {
    var registry = new SimpleMeterRegistry();
    Places places = Places.divided("test", 2, 1).showIn(registry);
    for (int i = 0; i < 3; i++) {
      var unused = places.take(GREEDY);
    }
    assertThat(registry.get("raft.connections").gauge().value()).isEqualTo(1);
    assertThat(refused(registry, "client")).isEqualTo(2);
    assertThat(refused(registry, "port")).isZero();
  }

  private static double refused(SimpleMeterRegistry registry, String limit) {
    return registry.get("raft.refused.connections").tag("limit", limit).functionCounter().count();
  }
}
