package sys.storage.raft.engine.state.keyspace.history;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.OptionalLong;
import sys.storage.raft.core.log.Entry;

/**
 * Tells at which time of day a member's recent revisions were written, to a tenth of a second.
 *
 * <p>The log has no time of day, and its own clock loses time at each election. The member
 * therefore notes its clock when it applies an entry. That is too late for an entry that arrived
 * late, so each time is corrected by the entries that followed. Only the entries that a member has
 * missed across an election remain dated too late.
 */
public final class Timeline {
  private static final long PRECISION_MILLIS = 100;

  /** Enough for half an hour of uninterrupted writes. */
  private static final int MAX_SPANS = 18_000;

  /** The first revision of each span of revisions, and the revision that follows the last span. */
  private final long[] revisions;

  private final long[] firstMillis;
  private final long[] lastMillis;
  private final long beginMillis;

  private Timeline(long[] revisions, long[] firstMillis, long[] lastMillis, long beginMillis) {
    this.revisions = revisions;
    this.firstMillis = firstMillis;
    this.lastMillis = lastMillis;
    this.beginMillis = beginMillis;
  }

  /** Returns a time at or shortly before which a revision was written. */
  public OptionalLong timeOf(long revision) {
    int span = spanOf(revision);
    return span < 0 || span == firstMillis.length
        ? OptionalLong.empty()
        : OptionalLong.of(firstMillis[span]);
  }

  /** Returns the earliest time for which {@link #revisionAt} gives this revision or a later one. */
  public long reachedAt(long revision) {
    int span = Math.min(spanOf(revision), lastMillis.length - 1);
    return span < 0 ? beginMillis : Math.max(beginMillis, lastMillis[span]);
  }

  /** Returns the last revision that was certainly written by a time. */
  public OptionalLong revisionAt(long millis) {
    int span = lastMillis.length;
    while (span > 0 && lastMillis[span - 1] > millis) {
      span--;
    }
    return millis < beginMillis ? OptionalLong.empty() : OptionalLong.of(revisions[span] - 1);
  }

  private int spanOf(long revision) {
    int found = Arrays.binarySearch(revisions, revision);
    return found >= 0 ? found : -found - 2;
  }

  /** Follows the applied entries, and reads the clock once for each span. Not thread-safe. */
  public static final class Recorder {
    private final InstantSource clock;
    private final ArrayDeque<Span> spans = new ArrayDeque<>();
    private long beginMillis;
    private long newest;

    private static final class Span {
      private final long revision;
      private final long term;
      private final long firstLogMillis;
      private final long offsetMillis;
      private long lastLogMillis;

      private Span(long revision, Entry entry, long nowMillis) {
        this.revision = revision;
        this.term = entry.term();
        this.firstLogMillis = entry.logTimeMillis();
        this.offsetMillis = nowMillis - firstLogMillis;
      }
    }

    public Recorder(InstantSource clock, long revision) {
      this.clock = clock;
      this.beginMillis = clock.millis();
      this.newest = revision;
    }

    /** Returns a recorder for a state that has replaced the recorded one. */
    public Recorder restartedAt(long revision) {
      return new Recorder(clock, revision);
    }

    /** Notes the newest and the oldest readable revision after an entry. */
    public void applied(Entry entry, long revision, long oldest) {
      if (revision == newest) {
        return;
      }
      Span last = spans.peekLast();
      if (last == null
          || last.term != entry.term()
          || entry.logTimeMillis() - last.firstLogMillis >= PRECISION_MILLIS) {
        last = new Span(newest + 1, entry, clock.millis());
        spans.addLast(last);
        forgetBefore(oldest);
      }
      last.lastLogMillis = entry.logTimeMillis();
      newest = revision;
    }

    private void forgetBefore(long oldest) {
      while (spans.size() > MAX_SPANS
          || (spans.size() > 1
              && spans.stream().skip(1).findFirst().orElseThrow().revision <= oldest)) {
        Span dropped = spans.removeFirst();
        beginMillis = dropped.lastLogMillis + dropped.offsetMillis;
      }
    }

    public Timeline timeline() {
      int index = spans.size();
      long[] revisions = new long[index + 1];
      long[] first = new long[index];
      long[] last = new long[index];
      revisions[index] = newest + 1;
      long offset = Long.MAX_VALUE;
      for (Span span : spans.reversed()) {
        index--;
        offset = Math.min(offset, span.offsetMillis);
        revisions[index] = span.revision;
        first[index] = span.firstLogMillis + offset;
        last[index] = span.lastLogMillis + offset;
      }
      return new Timeline(revisions, first, last, beginMillis);
    }
  }
}
