package sys.storage.raft.server.clients.clientlog;

import com.google.common.base.Ascii;
import com.google.common.net.InetAddresses;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import sys.storage.raft.engine.admin.inspection.UsageReport;

/**
 * Counts requests by user and address, but only for a while after a usage report has read them.
 * Thread-safe.
 */
public final class RequestCounts {

  /** Leaves time for a scan that outlasts its sample. */
  private static final long COUNTING_NANOS = 2 * UsageReport.LONGEST_SAMPLE.toNanos();

  private static final int MAX_SOURCES = 2_000;
  private static final int MAX_USER_LENGTH = 100;
  private static final Source OTHERS = new Source("", "other");

  private final LongSupplier clock;
  private final Map<Source, Long> counts = new HashMap<>();
  private volatile boolean counting;
  private long readNanos;

  public record Source(String user, String address) {}

  public record Count(Source source, long requests) {}

  RequestCounts(LongSupplier clock) {
    this.clock = clock;
  }

  /** Lets a caller skip the work of finding a request's user and address. */
  public boolean isCounting() {
    return counting;
  }

  public synchronized void add(SocketAddress client, String user) {
    if (clock.getAsLong() - readNanos > COUNTING_NANOS) {
      counting = false;
      counts.clear();
    } else if (client instanceof InetSocketAddress address && !address.isUnresolved()) {
      var source =
          new Source(
              Ascii.truncate(user, MAX_USER_LENGTH, "..."),
              InetAddresses.toAddrString(address.getAddress()));
      counts.merge(
          counts.size() < MAX_SOURCES || counts.containsKey(source) ? source : OTHERS,
          1L,
          Long::sum);
    }
  }

  /** Returns running totals. Only the difference between two calls has a meaning. */
  public synchronized List<Count> read() {
    readNanos = clock.getAsLong();
    counting = true;
    return counts.entrySet().stream().map(it -> new Count(it.getKey(), it.getValue())).toList();
  }
}
