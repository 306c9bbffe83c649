package sys.storage.harness.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import sys.storage.harness.bench.compare.StoreStarter.Kind;

class LargeTableTest {

  @Test
  void aBorrowedFigureIsMarkedAndAMissingOneStaysEmpty() {
    var table = new LargeTable();
    table.add(Kind.ETCD, LargeRow.P99, 8);
    table.add(Kind.RAFTCLUSTER, LargeRow.SNAPSHOT_P99, 12);
    table.add(Kind.RAFTCLUSTER, LargeRow.SCALE_OUT, 40);

    assertThat(table.lines(2_000))
        .containsExactly(
            "| 2,000 MB | RaftCluster | etcd | times etcd's |",
            "|---|---|---|---|",
            "| p99 of a put |  | 8.0 ms |  |",
            "| p99 of a put during the leader's snapshot | 12.0 ms | (8.0 ms) | 1.50 |",
            "| 3 -> 5 | 40.0 s |  |  |");
  }
}
