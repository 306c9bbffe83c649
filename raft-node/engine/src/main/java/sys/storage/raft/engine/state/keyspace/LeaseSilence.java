package sys.storage.raft.engine.state.keyspace;

import java.io.DataInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import sys.storage.raft.etcd.api.LeaseSilenceRequest;

/**
 * The leases that no client has renewed since a change of leader, and for how long each has been
 * silent. It is replicated state (rule 48 in docs/internals/protocol.md). Any thread may read it
 * during a write.
 */
public final class LeaseSilence {

  /** The time of {@link #clockMillis} at which each silence began, by lease id. */
  private final NavigableMap<Long, Long> since = new ConcurrentSkipListMap<>();

  /** The sum of the recorded times. */
  private volatile long clockMillis;

  private volatile long records;

  /**
   * Executes a request.
   *
   * @param leases the ids of all leases
   */
  public void record(LeaseSilenceRequest news, LongStream leases) {
    if (news.getRenewedCount() > 0) {
      news.getRenewedList().forEach(since::remove);
      return;
    }
    long previous = records;
    long now = clockMillis + (news.getAfter() == previous ? news.getMillis() : 0);
    clockMillis = now;
    if (news.getNewTerm()) {
      Long shared = now;
      leases.forEach(id -> since.putIfAbsent(id, shared));
    }
    records = previous + 1;
  }

  /** The number of recorded times, by which a request names the one that it follows. */
  public long records() {
    return records;
  }

  public boolean isEmpty() {
    return since.isEmpty();
  }

  public boolean contains(long id) {
    return since.containsKey(id);
  }

  /** Reports each silent lease with the milliseconds for which it is known to have been silent. */
  public Stream<Map.Entry<Long, Long>> millis() {
    long now = clockMillis;
    return since.entrySet().stream().map(it -> Map.entry(it.getKey(), now - it.getValue()));
  }

  /** Forgets a lease that has ended. */
  public void remove(long id) {
    since.remove(id);
  }

  /** Gives all leases their full TTL, because another cluster may have renewed them. */
  public void forget() {
    since.clear();
  }

  /**
   * Returns the number of records (8 bytes), the number of leases (4), and each id with its silence
   * (8 each).
   */
  public byte[] encode() {
    ByteBuffer out =
        ByteBuffer.allocate(Long.BYTES + Integer.BYTES + since.size() * 2 * Long.BYTES)
            .putLong(records)
            .putInt(since.size());
    millis().forEach(it -> out.putLong(it.getKey()).putLong(it.getValue()));
    return out.array();
  }

  /** Replaces everything with what {@link #encode} has returned. */
  public void readFrom(DataInput in) throws IOException {
    since.clear();
    clockMillis = 0;
    records = in.readLong();
    for (int left = in.readInt(); left > 0; left--) {
      since.put(in.readLong(), -in.readLong());
    }
  }
}
