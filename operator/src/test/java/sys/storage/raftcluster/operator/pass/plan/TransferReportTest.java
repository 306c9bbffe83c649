package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.TransferStatus;
import sys.storage.raftcluster.api.MemberStatus;

class TransferReportTest {

  @Test
  void aMemberShowsTheBytesTheRateAndTheTimeLeftOfItsSnapshot() {
    var transfer =
        new TransferStatus(
            Member.of(SceneObjects.member(2)), 7_000_000, 20_000_000, 250_000, Optional.of(52L), 1);

    assertThat(new PlacedScene(new Scene().sends(transfer), 1, 2, 3).status().members())
        .extracting(MemberStatus::transfer)
        .containsExactly("", "", "35%: 7.0 MB of 20.0 MB at 250.0 kB/s, 52 s left");
  }
}
