package sys.storage.raft.engine.state.execution.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.state.execution.session.SessionTable.Lookup;

class SessionTableTest {

  private static final UUID ALICE = new UUID(0, 1);
  private static final UUID BOB = new UUID(0, 2);
  private static final UUID CAROL = new UUID(0, 3);

  private final SessionTable table =
      new SessionTable(List.of(new Retention(2, 0, 1000, Long.MAX_VALUE)));

  private void execute(UUID client, long sequence, long time) {
    assertThat(table.begin(client, sequence, SessionTable.Sender.UNKNOWN, time))
        .isEqualTo(new Lookup.Execute());
    table.record(client, sequence, SessionTable.Sender.UNKNOWN, reply(client, sequence), time);
  }

  private static byte[] reply(UUID client, long sequence) {
    return (client + " " + sequence).getBytes(StandardCharsets.UTF_8);
  }

  private void assertReplayed(UUID client, long sequence, long time) {
    assertThat(table.begin(client, sequence, SessionTable.Sender.UNKNOWN, time))
        .isInstanceOfSatisfying(
            Lookup.Replay.class,
            replay -> assertThat(replay.reply()).isEqualTo(reply(client, sequence)));
  }

  @Test
  void aRepetitionGetsTheReplyOfTheFirstExecution() {
    execute(ALICE, 1, 0);
    execute(ALICE, 2, 0);
    execute(BOB, 1, 0);
    assertReplayed(ALICE, 1, 1);
    assertReplayed(BOB, 1, 1);
  }

  @Test
  void commandsThatWereOvertakenAreStillExecutedOnce() {
    execute(ALICE, 2, 0);
    execute(ALICE, 1, 0);
    assertReplayed(ALICE, 1, 0);
    assertReplayed(ALICE, 2, 0);
  }

  @Test
  void aForgottenReplyIsNeverTakenForANewCommand() {
    long last = SessionTable.REPLIES_PER_SESSION + 3;
    for (long sequence = 1; sequence <= last; sequence++) {
      execute(ALICE, sequence, 0);
    }
    assertThat(table.begin(ALICE, 3, SessionTable.Sender.UNKNOWN, 0))
        .isEqualTo(new Lookup.Forgotten(4));
    assertReplayed(ALICE, 4, 0);
  }

  @Test
  void aSessionExpiresByLogTimeSinceItsLastUse() {
    execute(ALICE, 1, 0);
    assertReplayed(ALICE, 1, 900);
    assertReplayed(ALICE, 1, 1900);
    assertThat(table.begin(BOB, 1, SessionTable.Sender.UNKNOWN, 2901))
        .isEqualTo(new Lookup.Execute());
    assertThat(table.size()).isZero();
  }

  @Test
  void theSessionThatWasUsedLongestAgoMakesRoom() {
    execute(ALICE, 1, 0);
    execute(BOB, 1, 1);
    assertReplayed(ALICE, 1, 2);
    execute(CAROL, 1, 3);
    assertReplayed(ALICE, 1, 4);
    assertReplayed(CAROL, 1, 4);
    assertThat(table.begin(BOB, 1, SessionTable.Sender.UNKNOWN, 4)).isEqualTo(new Lookup.Execute());
  }

  @Test
  void aSnapshotKeepsRepliesForgottenOnesAndTheOrderOfUse() throws IOException {
    for (long sequence = 1; sequence <= SessionTable.REPLIES_PER_SESSION + 1; sequence++) {
      execute(BOB, sequence, 0);
    }
    execute(ALICE, 1, 1);
    assertReplayed(BOB, 2, 2);
    byte[] bytes = bytes(table);
    execute(CAROL, 1, 3);

    table.readFrom(new DataInputStream(new ByteArrayInputStream(bytes)));

    assertThat(bytes(table)).isEqualTo(bytes);
    assertThat(table.begin(BOB, 1, SessionTable.Sender.UNKNOWN, 3))
        .isEqualTo(new Lookup.Forgotten(2));
    execute(CAROL, 1, 3);
    assertThat(table.begin(ALICE, 1, SessionTable.Sender.UNKNOWN, 3))
        .isEqualTo(new Lookup.Execute());
  }

  @Test
  void aDamagedSnapshotIsRefused() throws IOException {
    execute(ALICE, 1, 0);
    byte[] bytes = bytes(table);
    bytes[0] = 9;
    assertThatThrownBy(() -> table.readFrom(new DataInputStream(new ByteArrayInputStream(bytes))))
        .isInstanceOf(IOException.class)
        .hasMessage(
            "the cluster has feature level 9, but this member supports only levels up to 1: start it with the"
                + " release that the other members run");
  }

  @Test
  void aHigherLevelRefusesNewClientsInsteadOfForgettingOne() {
    SessionTable raised = raised(new Retention(2, 100, 1000, Long.MAX_VALUE));
    raised.record(ALICE, 1, SessionTable.Sender.UNKNOWN, reply(ALICE, 1), 0);
    raised.record(BOB, 1, SessionTable.Sender.UNKNOWN, reply(BOB, 1), 10);

    assertThat(raised.begin(CAROL, 1, SessionTable.Sender.UNKNOWN, 40))
        .isEqualTo(new Lookup.Full(2, 60));
    assertThat(raised.begin(ALICE, 1, SessionTable.Sender.UNKNOWN, 50))
        .isInstanceOf(Lookup.Replay.class);
    assertThat(raised.begin(CAROL, 1, SessionTable.Sender.UNKNOWN, 50))
        .as("Bob is the oldest now")
        .isEqualTo(full(2, 60));
    assertThat(raised.begin(CAROL, 1, SessionTable.Sender.UNKNOWN, 110))
        .isEqualTo(new Lookup.Execute());
    raised.record(CAROL, 1, SessionTable.Sender.UNKNOWN, reply(CAROL, 1), 110);

    assertThat(raised.begin(ALICE, 1, SessionTable.Sender.UNKNOWN, 110))
        .isInstanceOf(Lookup.Replay.class);
    assertThat(raised.size()).isEqualTo(2);
  }

  private static Lookup full(int sessions, long waitMillis) {
    return new Lookup.Full(sessions, waitMillis);
  }

  @Test
  void aClientThatLostItsRepliesIsStillNotExecutedTwice() {
    SessionTable raised = raised(new Retention(10, 100, 1000, 100));
    raised.record(ALICE, 7, SessionTable.Sender.UNKNOWN, new byte[1], 0);
    raised.record(BOB, 1, SessionTable.Sender.UNKNOWN, new byte[1], 1);

    assertThat(raised.begin(ALICE, 7, SessionTable.Sender.UNKNOWN, 2))
        .isEqualTo(new Lookup.Forgotten(8));
    assertThat(raised.begin(ALICE, 8, SessionTable.Sender.UNKNOWN, 2))
        .isEqualTo(new Lookup.Execute());
    raised.record(ALICE, 8, SessionTable.Sender.UNKNOWN, new byte[1], 2);
    assertThat(raised.begin(ALICE, 8, SessionTable.Sender.UNKNOWN, 2))
        .isInstanceOf(Lookup.Replay.class);
    assertThat(raised.begin(BOB, 1, SessionTable.Sender.UNKNOWN, 2))
        .isEqualTo(new Lookup.Forgotten(2));
  }

  @Test
  void theLevelIsPartOfASnapshotAndNeverSinks() throws IOException {
    Retention higher = new Retention(2, 100, 1000, Long.MAX_VALUE);
    SessionTable raised = raised(higher);
    raised.raise(1);
    assertThat(raised.level()).isEqualTo(2);

    var restored = new SessionTable(List.of(Retention.OF_A_THOUSAND, higher));
    restored.readFrom(new DataInputStream(new ByteArrayInputStream(bytes(raised))));

    assertThat(restored.level()).isEqualTo(2);
    assertThatThrownBy(() -> restored.raise(3))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("feature level 3, but this member supports only levels up to 2");
    assertThatThrownBy(
            () -> table.readFrom(new DataInputStream(new ByteArrayInputStream(bytes(raised)))))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("feature level 2, but this member supports only levels up to 1");
  }

  private static SessionTable raised(Retention retention) {
    var table = new SessionTable(List.of(Retention.OF_A_THOUSAND, retention));
    table.raise(2);
    return table;
  }

  private static byte[] bytes(SessionTable table) throws IOException {
    var bytes = new ByteArrayOutputStream();
    table.writeTo(new DataOutputStream(bytes));
    return bytes.toByteArray();
  }
}
