package sys.storage.raft.engine.state.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.engine.state.StateDriver.put;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Command.ClientSequence;
import sys.storage.raft.engine.state.command.Condition;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;

/** Commands of clients that repeat them, and the feature levels that say who is remembered. */
class DeduplicatingExecutorTest {

  private static final int WRITERS = 5_000;
  private static final UUID CLIENT = new UUID(7, 8);

  /**
   * Body of a snapshot that the first release wrote: {@code a=1} and {@code a=2} by {@link #CLIENT}
   * as 1 and 2, {@code b=3} by another client.
   */
  private static final String OF_FIRST_RELEASE =
      """
      00000001000000000000000300000000000000000000009501000000020000000000000007000000
      0000000008000000000000000200000000000000000000000200000000000000010000000c000000
      00000000000101000100000000000000020000000c00000000000000000201000000000000000000
      00000000000000000900000000000000030000000000000000000000010000000000000005000000
      0c000000000000000003010001010000000000000001000000000161000100000000000000020000
      00000161010000000000000001000000000000000100000000000000010000000131010000000000
      00000300000000016200020000000161000000000000000100000000000000020000000000000002
      00000001320200000001620000000000000003000000000000000300000000000000010000000133
      00
      """;

  @Test
  void writesOfThousandsOfClientsAreRepeatedWithoutEffect() {
    try (var driver = StateDriver.keepingAll()) {
      raise(driver, 2);
      List<Outcome> first = writeOfEach(driver);
      assertThat(writeOfEach(driver)).isEqualTo(first);
      assertThat(driver.state.revision()).isEqualTo(WRITERS);
    }
  }

  @Test
  void beforeTheLevelIsRaisedAThousandClientsAreRememberedAsByOlderMembers() {
    try (var driver = StateDriver.keepingAll()) {
      writeOfEach(driver);
      assertThat(driver.applyOnce(client(WRITERS - 1_000), 1, put("k", "v")).revision())
          .isEqualTo(WRITERS - 1_000 + 1);
      assertThat(driver.applyOnce(client(WRITERS - 1_001), 1, put("k", "v")).revision())
          .as("executed again, and so it is on a member of the first release")
          .isEqualTo(WRITERS + 1);
    }
  }

  private static List<Outcome> writeOfEach(StateDriver driver) {
    return IntStream.range(0, WRITERS)
        .mapToObj(writer -> driver.applyOnce(client(writer), 1, put("k", "v")))
        .toList();
  }

  private static UUID client(int number) {
    return new UUID(1, number);
  }

  @Test
  void aLevelThatTheProgramDoesNotKnowStopsIt() {
    try (var driver = StateDriver.keepingAll()) {
      assertThatThrownBy(() -> raise(driver, 99))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining(
              "feature level 99, but this member supports only levels up to %d"
                  .formatted(FeatureLevel.HIGHEST));
    }
  }

  private static void raise(StateDriver driver, int level) {
    long index = driver.state.appliedIndex() + 1;
    var entry = Entry.create(index, 1, index, Entry.Kind.FEATURE_LEVEL, new byte[] {(byte) level});
    driver.state.apply(List.of(entry));
  }

  /** Unlike the first answer, the one that is kept for repetitions holds no values. */
  @Test
  void refusalsThatFoundLargeValuesLeaveTheSnapshotReadable() throws IOException {
    try (var driver = StateDriver.keepingAll()) {
      Key key = Key.of("large");
      driver.apply(new Operation.Put(key, Value.of(new byte[Value.MAX_BYTES])));
      for (long sequence = 1; sequence <= 64; sequence++) {
        var session = Optional.of(new ClientSequence(CLIENT, sequence));
        driver.apply(
            new Command(session, List.of(new Condition.Absent(key)), List.of(put("k", "v"))));
      }
      byte[] body = driver.snapshot();
      try (var restored = restored(driver.state.appliedIndex(), body)) {
        assertThat(restored.state.hash()).isEqualTo(driver.state.hash());
      }
      assertThat(body.length).isLessThan(2 * Value.MAX_BYTES);
    }
  }

  @Test
  void aSnapshotOfTheFirstReleaseIsReadAndItsLevelRaised() throws IOException {
    byte[] body = HexFormat.of().parseHex(OF_FIRST_RELEASE.replaceAll("\\s", ""));
    try (var driver = restored(3, body)) {
      assertThat(driver.state.featureLevel()).isEqualTo(1);
      assertThat(driver.snapshot()).as("older members can read it").isEqualTo(body);

      raise(driver, 2);
      assertThat(driver.applyOnce(CLIENT, 2, put("a", "2")).revision()).isEqualTo(2);
      assertThat(driver.state.revision()).isEqualTo(3);

      try (var again = restored(driver.state.appliedIndex(), driver.snapshot())) {
        assertThat(again.state.featureLevel()).isEqualTo(2);
        assertThat(again.applyOnce(CLIENT, 1, put("a", "1")).revision()).isEqualTo(1);
      }
    }
  }

  private static StateDriver restored(long index, byte[] body) throws IOException {
    var metadata = new SnapshotMetadata(index, 1, index, 0, 0, Configuration.EMPTY, 0);
    return StateDriver.restored(HistoryLimits.DEFAULTS, metadata, body);
  }
}
