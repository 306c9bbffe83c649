package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Defaults;
import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.core.Bootstrap;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.StorageOptions;
import sys.storage.raft.engine.storage.directory.DataDirectory;

class LogWriterTest {
  private static final int LAST_INDEX = 7;

  @Test
  void anIdleWriterFinishesALargeCompactionInSeveralRounds(@TempDir Path root) throws IOException {
    try (DataDirectory directory = DataDirectory.open(root, "n0");
        NodeStorage storage = format(directory)) {
      Lane lane = inert(Lane.class);
      var writer =
          new LogWriter(
              lane,
              inert(Lanes.class),
              storage,
              new Mailbox(lane, 1, 1),
              inert(MemberListener.class));
      for (int index = 2; index <= LAST_INDEX; index++) {
        Entry large = Entry.create(index, 1, 0, Entry.Kind.COMMAND, new byte[4 << 20]);
        writer.put(batch(index, List.of(large), OptionalLong.empty()));
      }
      assertThat(roundsUntilIdle(writer)).isOne();
      var voters = Configuration.of(List.of(directory.member()));
      var _ =
          storage.save(
              new SnapshotMetadata(LAST_INDEX, 1, 0, 1, 1, voters, 0), out -> out.write(1));

      writer.put(batch(LAST_INDEX + 1, List.of(), OptionalLong.of(LAST_INDEX)));

      assertThat(roundsUntilIdle(writer)).isGreaterThan(2);
      assertThat(directory.logDirectory().toFile().list((_, name) -> name.startsWith("segment")))
          .hasSize(1);
    }
  }

  private static int roundsUntilIdle(LogWriter writer) throws IOException {
    int rounds = 0;
    for (; writer.restNanos() <= 0 && writer.take(); rounds++) {
      writer.carryOut();
    }
    return rounds;
  }

  private static PersistBatch batch(long number, List<Entry> entries, OptionalLong compactTo) {
    return new PersistBatch(
        number,
        Optional.empty(),
        OptionalLong.empty(),
        entries,
        Optional.empty(),
        compactTo,
        OptionalLong.empty(),
        Optional.empty(),
        OptionalLong.empty());
  }

  private static <T> T inert(Class<T> type) {
    return Reflection.newProxy(
        type, (_, method, _) -> Defaults.defaultValue(method.getReturnType()));
  }

  private static NodeStorage format(DataDirectory directory) throws IOException {
    return NodeStorage.format(
        directory,
        new UUID(0, 1),
        List.of(Bootstrap.firstEntry(directory.member(), 1)),
        Bootstrap.HARD_STATE,
        new StorageOptions(8 << 10, false),
        Runnable::run);
  }
}
