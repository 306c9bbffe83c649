package sys.storage.raft.server.admin.usage;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.engine.admin.inspection.UsageScan;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.server.clients.clientlog.RequestCounts;

/**
 * What only one member knows about its clients.
 *
 * @param nanos the member's {@link System#nanoTime} when it read the counts
 * @param watches the number of watches by the {@link KeyText} at which their range begins
 * @param holders the largest holders on its ports
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MemberActivity(
    long nanos,
    List<RequestCounts.Count> requests,
    Map<String, Long> watches,
    List<UsageReport.Holding> holders,
    List<UsageReport.NearLimit> limits) {
  public static final String PATH = "/admin/activity";

  private static final int MAX_WATCH_BYTES = 96 << 10;
  private static final int BYTES_PER_ENTRY = 4;

  static MemberActivity of(
      String member, RequestCounts requests, List<KeyRange> watched, Holdings holdings) {
    return new MemberActivity(
        System.nanoTime(),
        requests.read(),
        byStart(watched, Key.MAX_BYTES),
        Holdings.largest(holdings.ofPorts(), UsageScan.MAX_ROWS),
        holdings.nearLimitsOfPorts(member));
  }

  /**
   * Shortens the keys until the answer is small. The counts of the upper directories stay exact.
   */
  private static Map<String, Long> byStart(List<KeyRange> watched, int length) {
    var counts = new HashMap<ByteString, Long>();
    long size = 0;
    int longest = 0;
    for (KeyRange range : watched) {
      ByteString start =
          range
              .from()
              .map(key -> ByteString.copyFrom(key.bytes(), 0, Math.min(length, key.bytes().length)))
              .orElse(ByteString.EMPTY);
      longest = Math.max(longest, start.size());
      size += counts.merge(start, 1L, Long::sum) == 1 ? start.size() + BYTES_PER_ENTRY : 0;
      if (size > MAX_WATCH_BYTES) {
        counts.clear();
        return byStart(watched, longest * 7 / 8);
      }
    }
    return counts.entrySet().stream()
        .collect(Collectors.toMap(it -> KeyText.of(it.getKey()), Map.Entry::getValue));
  }
}
