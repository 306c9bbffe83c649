package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.api.RaftCluster;

/** How much the next pass reads, after one that has read everything. */
class PaceTest {

  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  private final Pace pace = new Pace();

  private static RaftCluster version(String version) {
    var cluster = new RaftCluster();
    cluster.setMetadata(new ObjectMetaBuilder().withUid("a").withResourceVersion(version).build());
    return cluster;
  }

  private void fullPass(String cached, String fresh) {
    pace.compare(version(cached), version(fresh));
    pace.reads(version(fresh), Pace.Depth.EVERYTHING, NOW);
  }

  private Pace.Depth depthWith(String cached) {
    return pace.depth(version(cached), List.of(cached), NOW);
  }

  @Test
  void aCacheThatWasCurrentIsTrusted() {
    fullPass("1", "1");

    assertThat(depthWith("1")).isEqualTo(Pace.Depth.MEMBERS);
  }

  @Test
  void aCacheThatWasBehindIsNotTrustedUntilItMovesOn() {
    fullPass("1", "2");

    assertThat(depthWith("1")).isEqualTo(Pace.Depth.EVERYTHING);
    assertThat(depthWith("2")).isEqualTo(Pace.Depth.MEMBERS);
  }
}
