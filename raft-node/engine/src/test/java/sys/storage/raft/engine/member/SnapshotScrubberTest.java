package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.SnapshotMetadata;

class SnapshotScrubberTest {
  @ParameterizedTest
  @CsvSource({"50, true, 2048", "0, false, 2048", "0, true, 32"})
  void aSnapshotIsVerifiedSoonerWhileAPeerNeedsIt(long match, boolean active, long seconds) {
    var member = new MemberId("n1", new UUID(0, 1));
    var snapshot =
        new SnapshotMetadata(50, 1, 0, 1, 0, Configuration.of(List.of(member)), 2L << 30);
    var peer =
        new CoreStatus.PeerStatus(
            member,
            CoreStatus.Replication.PROBE,
            match,
            0,
            active,
            false,
            0,
            OptionalLong.empty(),
            Optional.empty());

    assertThat(SnapshotScrubber.intervalSeconds(snapshot, List.of(peer))).isEqualTo(seconds);
  }
}
