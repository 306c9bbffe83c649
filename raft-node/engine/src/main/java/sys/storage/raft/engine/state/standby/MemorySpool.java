package sys.storage.raft.engine.state.standby;

import com.google.common.io.ByteStreams;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A {@link StandbyStorage.Spool} that keeps its bytes on the heap. */
final class MemorySpool implements StandbyStorage.Spool {

  private final List<byte[]> parts = new ArrayList<>();
  private long size;

  @Override
  public synchronized void append(byte[] bytes) {
    parts.add(bytes);
    size += bytes.length;
  }

  @Override
  public synchronized long size() {
    return size;
  }

  @Override
  public synchronized InputStream read(long bytes) {
    List<ByteArrayInputStream> all = parts.stream().map(ByteArrayInputStream::new).toList();
    return ByteStreams.limit(new SequenceInputStream(Collections.enumeration(all)), bytes);
  }

  @Override
  public void close() {}
}
