package sys.storage.raft.server.http.page;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.LogReader;

/** Reads the last entries of the log, and caches them between calls. Not thread-safe. */
final class RecentLogEntryCache {

  private static final int COUNT = 12;

  /** Limits each read, because values may be large and only their first bytes are kept. */
  private static final int MAX_BYTES_AT_ONCE = 1 << 20;

  private List<KeyScopedEntrySummary> known = List.of();
  private long term;
  private long lastTerm;

  /**
   * Returns the last durable entries.
   *
   * @param core the member's status at the moment to be shown
   */
  List<KeyScopedEntrySummary> read(LogReader log, CoreStatus core) {
    // A new leader may have replaced entries. Within one term, entries are never replaced.
    if (core.term() != term || core.lastTerm() != lastTerm) {
      known = List.of();
      term = core.term();
      lastTerm = core.lastTerm();
    }
    long last = core.durableIndex();
    long first = Math.max(core.firstIndex(), last - COUNT + 1);
    var entries = new ArrayList<KeyScopedEntrySummary>();
    known.stream()
        .filter(it -> it.line().index() >= first && it.line().index() <= last)
        .forEach(entries::add);
    long next = entries.isEmpty() ? first : entries.getLast().line().index() + 1;
    try {
      while (next <= last) {
        for (Entry entry : log.read(next, last, MAX_BYTES_AT_ONCE)) {
          entries.add(LogEntrySummarizer.of(entry));
          next = entry.index() + 1;
        }
      }
    } catch (IllegalArgumentException | UncheckedIOException e) {
      // The log was truncated or compacted meanwhile. The next call reads its new contents.
    }
    known = List.copyOf(entries);
    return known;
  }
}
