package sys.storage.raft.engine.state.execution.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.seeds.TestSeed;

/** Random clients, more than there is room for, against a memory that forgets nothing. */
class SessionTableModelTest {

  private static final int CLIENTS = 40;
  private static final int STEPS = 20_000;
  private static final Retention RETENTION = new Retention(25, 200, 5_000, 1_500);

  private record Command(UUID client, long sequence) {}

  private final Random random = new Random(TestSeed.VALUE);
  private final Map<Command, byte[]> executed = new HashMap<>();
  private final Map<UUID, Long> newest = new HashMap<>();
  private final Map<UUID, Long> executedAtMillis = new HashMap<>();
  private SessionTable table = table();
  private long refused;
  private long repeated;

  private static SessionTable table() {
    var table = new SessionTable(List.of(Retention.OF_A_THOUSAND, RETENTION));
    table.raise(2);
    return table;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void noClientIsExecutedTwiceWithinTheGuaranteedTime(long seed) throws IOException {
    random.setSeed(seed);
    for (long time = 0; time < STEPS; time += random.nextInt(8)) {
      var client = new UUID(0, random.nextInt(CLIENTS));
      long last = newest.getOrDefault(client, 0L);
      boolean repeats = last > 0 && random.nextBoolean();
      step(
          new Command(client, repeats ? last - random.nextLong(Math.min(last, 3)) : last + 1),
          time);
      assertThat(table.size()).isLessThanOrEqualTo(RETENTION.maxSessions());
      if (random.nextInt(50) == 0) {
        table = restored();
      }
    }
    assertThat(refused).as("clients that found no room").isPositive();
    assertThat(repeated).as("commands that were answered again").isPositive();
  }

  private void step(Command command, long time) {
    boolean remembered = isRecent(executedAtMillis.get(command.client()), time);
    byte[] first = executed.get(command);
    switch (table.begin(command.client(), command.sequence(), SessionTable.Sender.UNKNOWN, time)) {
      case SessionTable.Lookup.Execute() -> {
        boolean again = first != null && isRecent(ByteBuffer.wrap(first).getLong(), time);
        assertThat(again).as("%s is executed again", command).isFalse();
        byte[] reply = ByteBuffer.allocate(Long.BYTES).putLong(time).array();
        table.record(
            command.client(), command.sequence(), SessionTable.Sender.UNKNOWN, reply, time);
        executed.put(command, reply);
        newest.merge(command.client(), command.sequence(), Math::max);
        executedAtMillis.put(command.client(), time);
      }
      case SessionTable.Lookup.Replay(byte[] reply) -> {
        assertThat(reply).isEqualTo(first);
        repeated++;
      }
      case SessionTable.Lookup.Forgotten _ ->
          assertThat(first).as("%s is new and refused", command).isNotNull();
      case SessionTable.Lookup.Refused(String reason) -> throw new AssertionError(reason);
      case SessionTable.Lookup.Full(int _, long waitMillis) -> {
        assertThat(remembered).as("%s is known and refused", command.client()).isFalse();
        assertThat(waitMillis).isBetween(1L, RETENTION.guaranteedMillis());
        refused++;
      }
    }
  }

  private static boolean isRecent(@Nullable Long executedAt, long time) {
    return executedAt != null && executedAt + RETENTION.guaranteedMillis() > time;
  }

  private SessionTable restored() throws IOException {
    byte[] written = bytes(table);
    var restored = table();
    restored.readFrom(new DataInputStream(new ByteArrayInputStream(written)));
    assertThat(bytes(restored)).isEqualTo(written);
    return restored;
  }

  private static byte[] bytes(SessionTable table) throws IOException {
    var bytes = new ByteArrayOutputStream();
    table.writeTo(new DataOutputStream(bytes));
    return bytes.toByteArray();
  }
}
