package sys.storage.raft.engine.etcdfile;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;

/** The inputs have the store's revisions, and the outputs have etcd's, which are one higher. */
class KeyBucketWriterTest {
  private final Path directory;

  KeyBucketWriterTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private static KeyValue version(String key, String value, long revision) {
    return new KeyValue(Key.of(key), Value.of(value), 1, revision, 1, 0);
  }

  private static HistoryRecord creation(long at, String key) {
    return new HistoryRecord(
        at, HistoryRecord.NONE, HistoryRecord.NONE, false, Key.of(key), Optional.empty());
  }

  private static HistoryRecord deletion(long at, KeyValue before) {
    return new HistoryRecord(
        at, HistoryRecord.NONE, HistoryRecord.NONE, true, before.key(), Optional.of(before));
  }

  private List<String> records(long first, long last, List<HistoryRecord> changes, KeyValue... keys)
      throws IOException {
    Path path = directory.resolve("db");
    try (var scratch = new ScratchFile(directory);
        FileChannel channel = FileChannel.open(path, CREATE, WRITE)) {
      var writer = new KeyBucketWriter(scratch, first, last);
      for (HistoryRecord change : changes) {
        writer.add(change);
      }
      for (KeyValue key : keys) {
        writer.add(key);
      }
      var file = new BoltWriter(channel);
      writer.writeTo(file, ProgressListener.UNSEEN);
      file.finish();
    }
    var lines = new ArrayList<String>();
    try (BoltFile file = BoltFile.open(path)) {
      file.forEach(
          "key",
          entry -> {
            var record = sys.storage.raft.etcd.api.KeyValue.parseFrom(file.value(entry));
            lines.add(
                "%s %s=%s"
                    .formatted(
                        place(file.key(entry)),
                        record.getKey().toStringUtf8(),
                        record.getValue().toStringUtf8()));
          });
      file.forEach(
          "meta",
          entry -> lines.add(file.text(entry) + " " + place(file.value(entry).readAllBytes())));
    }
    return lines;
  }

  private static String place(byte[] name) {
    ByteBuffer in = ByteBuffer.wrap(name);
    return "%d%c%d%s".formatted(in.getLong(), in.get(), in.getLong(), in.hasRemaining() ? "t" : "");
  }

  @Test
  void theWritesOfARevisionKeepTheirOrder() throws IOException {
    var changes = List.of(creation(1, "z"), creation(1, "a"));
    assertThat(records(1, 1, changes, version("a", "1", 1), version("z", "2", 1)))
        .containsExactly("2_0 z=2", "2_1 a=1");
  }

  @Test
  void theHistoryBeginsAfterARevisionThatChangesAKeyTwice() throws IOException {
    var changes =
        List.of(
            creation(1, "z"),
            creation(1, "a"),
            deletion(1, version("z", "old", 1)),
            creation(1, "z"));
    assertThat(records(1, 1, changes, version("a", "1", 1), version("z", "new", 1)))
        .containsExactly(
            "2_0 a=1", "2_1 z=new", "3_0t =", "finishedCompactRev 3_0", "scheduledCompactRev 3_0");
  }

  @Test
  void revisionsBeforeTheHistoryAreMarkedAsCompacted() throws IOException {
    assertThat(records(7, 7, List.of(deletion(7, version("b", "2", 4))), version("a", "1", 2)))
        .containsExactly(
            "3_0 a=1", "5_0 b=2", "8_0t b=", "finishedCompactRev 8_0", "scheduledCompactRev 8_0");
  }

  @Test
  void aSnapshotWithoutHistoryGetsAnEmptyRevision() throws IOException {
    assertThat(records(8, 7, List.of(), version("a", "1", 2)))
        .containsExactly("3_0 a=1", "9_0t =", "finishedCompactRev 9_0", "scheduledCompactRev 9_0");
  }

  @Test
  void anEmptyStoreHasNoRecords() throws IOException {
    assertThat(records(1, 0, List.of())).isEmpty();
  }

  @Test
  void aHistoryThatContradictsTheKeysIsRefused() {
    assertThatThrownBy(() -> records(1, 1, List.of(creation(1, "a"))))
        .hasMessageContaining("contradicts its keys at revision 2");
    assertThatThrownBy(() -> records(1, 1, List.of(), version("a", "1", 1)))
        .hasMessageContaining("contradicts its keys at revision 2");
  }
}
