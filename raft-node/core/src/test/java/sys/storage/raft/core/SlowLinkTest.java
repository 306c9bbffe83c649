package sys.storage.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.core.driver.CoreDriver.A;
import static sys.storage.raft.core.driver.CoreDriver.B;
import static sys.storage.raft.core.driver.CoreDriver.C;
import static sys.storage.raft.core.driver.CoreDriver.command;
import static sys.storage.raft.core.driver.CoreDriver.sent;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.driver.CoreDriver;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.core.message.Message.AppendRequest;
import sys.storage.raft.core.message.Message.SnapshotChunk;

/** Rule 40. A leads, B answers at once, and C is behind a slow link. */
class SlowLinkTest {

  private static final Configuration VOTERS = Configuration.of(List.of(A, B, C));

  private final CoreDriver core = CoreDriver.withVoters(A, B, C);
  private long round;

  private void beginTransfer() {
    byte[] file = new byte[1_000];
    var snapshot = new SnapshotMetadata(50, 3, 0, 1, 0, VOTERS, file.length);
    int crc = PersistBatch.SnapshotChunkWrite.crc32c(file);
    core.receive(new SnapshotChunk(core.from(B, 3), snapshot, 0, file, crc, true));
    core.sync();
    Entry[] entries =
        LongStream.rangeClosed(51, 90_000).mapToObj(it -> command(it, 3)).toArray(Entry[]::new);
    core.receive(core.append(B, 3, 50, 3, 90_000, entries));
    core.sync();
    core.step(new Event.Applied(50));
    core.lead(B).receive(core.accepted(B, 90_001));
    Effects begun = core.receive(new Message.AppendResponse(core.from(C), false, 0, 90_000, 1, 1));
    assertThat(sent(begun, SnapshotChunk.class)).hasSize(1);
  }

  /** Lets so many heartbeats pass, and returns the number of chunks that were sent meanwhile. */
  private int chunksDuring(int heartbeats) {
    int chunks = 0;
    for (int i = 0; i < heartbeats; i++) {
      Effects effects = core.elapse(100);
      chunks += sent(effects, SnapshotChunk.class).size();
      round = sent(effects, Message.Heartbeat.class, B).getLast().readRound();
      core.receive(core.heartbeatResponse(B, round));
    }
    return chunks;
  }

  private long firstIndexAfterASnapshot() {
    core.step(new Event.SnapshotSaved(new SnapshotMetadata(90_000, 3, 0, 1, 0, VOTERS, 1_000)));
    return core.status().firstIndex();
  }

  @Test
  void aChunkIsRepeatedOnlyAfterALaterHeartbeatIsAnswered() {
    beginTransfer();
    assertThat(chunksDuring(1_000)).isZero();
    core.receive(core.heartbeatResponse(C, round));
    assertThat(chunksDuring(1)).as("the answer may wait for the disk").isZero();
    assertThat(chunksDuring(10)).isOne();
  }

  @Test
  void theLogIsKeptHoweverLongAChunkTakes() {
    beginTransfer();
    chunksDuring(1_000);
    assertThat(firstIndexAfterASnapshot()).isEqualTo(51);
  }

  @Test
  void theLogIsKeptWhileHeartbeatsOvertakeASlowChunk() {
    beginTransfer();
    chunksDuring(1_000);
    core.receive(core.heartbeatResponse(C, round));

    assertThat(firstIndexAfterASnapshot()).isEqualTo(51);
  }

  @Test
  void theLogIsNotKeptForeverForAReceiverThatOnlyAnswersHeartbeats() {
    beginTransfer();
    chunksDuring(2_000);
    core.receive(core.heartbeatResponse(C, round));

    assertThat(firstIndexAfterASnapshot()).isGreaterThan(51);
  }

  @Test
  void theLogIsKeptAcrossAReconnectAndAfterTheInstallation() {
    beginTransfer();
    core.receive(new Message.SnapshotChunkResponse(core.from(C), 50, 1_000, true));
    chunksDuring(10);
    core.step(new Event.PeerUnreachable(C));
    assertThat(firstIndexAfterASnapshot()).isEqualTo(51);
  }

  @Test
  void theLogIsNotKeptForAReceiverThatIsGone() {
    beginTransfer();
    chunksDuring(200);
    core.step(new Event.PeerUnreachable(C));
    assertThat(firstIndexAfterASnapshot()).isEqualTo(70_001);
  }

  @Test
  void aLargeEntryIsNotRepeatedWithEachProbe() {
    core.lead(B).receive(core.accepted(C, 2));
    core.step(new Event.PeerUnreachable(C));
    core.propose(1_400_000);
    assertThat(sent(core.receive(core.heartbeatResponse(C, 1)), AppendRequest.class, C))
        .extracting(it -> it.entries().size())
        .containsExactly(0);
    assertThat(sent(core.receive(core.accepted(C, 2)), AppendRequest.class, C))
        .extracting(it -> it.entries().size())
        .containsExactly(1);
  }

  @Test
  void aPeerThatLacksAFewLargeEntriesHasNotCaughtUp() {
    Entry large = Entry.create(2, 1, 0, Entry.Kind.COMMAND, new byte[1_400_000]);
    core.receive(core.append(B, 1, 1, 1, 2, large));
    core.sync();
    core.lead(B).receive(core.accepted(C, 1));
    assertThat(core.status().peers().getLast().caughtUp()).isFalse();
    core.receive(core.accepted(C, 2));
    assertThat(core.status().peers().getLast().caughtUp()).isTrue();
  }

  @Test
  void aPeerThatHasOnlyAcceptedAProbeWithoutItsEntriesHasNotCaughtUp() {
    Entry entry = Entry.create(2, 1, 0, Entry.Kind.COMMAND, new byte[10_000]);
    core.receive(core.append(B, 1, 1, 1, 2, entry));
    core.sync();
    core.lead(B).receive(new Message.AppendResponse(core.from(C), false, 0, 2, 0, 0));
    core.receive(core.accepted(C, 0));
    assertThat(core.status().peers().getLast().caughtUp()).isFalse();

    core.receive(core.accepted(C, 3));
    assertThat(core.status().peers().getLast().caughtUp()).isTrue();
  }

  @Test
  void readsDoNotFloodALinkThatIsBusy() {
    core.lead(B).receive(core.accepted(B, 2));
    int heartbeats = 0;
    for (int i = 0; i < 3_000; i++) {
      Effects effects = core.stepAfter(1, new Event.Read(core.nextRequest(), false));
      heartbeats += sent(effects, Message.Heartbeat.class, C).size();
      round = sent(effects, Message.Heartbeat.class, B).getLast().readRound();
      core.receive(core.heartbeatResponse(B, round));
    }
    assertThat(heartbeats).isBetween(300, 400);
  }
}
