package sys.storage.raft.tools.past;

import com.google.protobuf.ByteString;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import sys.storage.raft.engine.state.keyspace.quota.Amount;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;

/**
 * The writes of a rewind. They wait in a file, because a rewind's own writes can push the past out
 * of the history. The file has no name, so a killed command leaves no values behind.
 *
 * <p>Each write is stored as an {@link Event} whose modification revision is the one that the key
 * must still have, and whose version is its {@link Phase}.
 */
public final class RewindPlan implements AutoCloseable {
  private static final int BATCH_WRITES = 128;
  private static final int BATCH_BYTES = 256 << 10;

  /** In this order, a result that fits the quotas is reached without exceeding them on the way. */
  private enum Phase {
    SHRINKING,
    GROWING,
    CREATING
  }

  private static final List<Phase> PHASES = List.of(Phase.values());

  private final FileChannel file;
  private final OutputStream out;
  private long size;

  public RewindPlan() throws IOException {
    file =
        FileChannel.open(
            Files.createTempFile("rewind", ""),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    out = new BufferedOutputStream(Channels.newOutputStream(file));
  }

  /** Plans a write, and returns how it changes the keys and bytes of the store. */
  Amount add(ByteString key, Optional<KeyValue> wanted, Optional<KeyValue> now) throws IOException {
    Amount change = Amount.ofChange(bytesOf(key, now), bytesOf(key, wanted));
    Phase phase =
        now.isEmpty() ? Phase.CREATING : change.bytes() > 0 ? Phase.GROWING : Phase.SHRINKING;
    Event.newBuilder()
        .setType(wanted.isPresent() ? Event.EventType.PUT : Event.EventType.DELETE)
        .setKv(
            KeyValue.newBuilder()
                .setKey(key)
                .setValue(wanted.map(KeyValue::getValue).orElse(ByteString.EMPTY))
                .setModRevision(now.map(KeyValue::getModRevision).orElse(0L))
                .setVersion(PHASES.indexOf(phase)))
        .build()
        .writeDelimitedTo(out);
    size++;
    return change;
  }

  private static int bytesOf(ByteString key, Optional<KeyValue> version) {
    return version.map(it -> key.size() + it.getValue().size()).orElse(0);
  }

  /** The number of planned writes. */
  public long size() {
    return size;
  }

  /** Hands the writes to a writer, in batches. */
  public void apply(BatchWriter writer, LongConsumer progress)
      throws IOException, InterruptedException {
    out.flush();
    var batch = new ArrayList<Event>();
    int bytes = 0;
    long done = 0;
    for (int phase = 0; phase < PHASES.size(); phase++) {
      var in = new BufferedInputStream(Channels.newInputStream(file.position(0)));
      for (long read = 0; read < size; read++) {
        Event write = Event.parseDelimitedFrom(in);
        if (write.getKv().getVersion() != phase) {
          continue;
        }
        batch.add(write);
        bytes += write.getSerializedSize();
        if (++done == size || batch.size() == BATCH_WRITES || bytes >= BATCH_BYTES) {
          writer.write(batch);
          progress.accept(done);
          batch.clear();
          bytes = 0;
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
