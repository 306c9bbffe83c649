package sys.storage.raft.tools.past;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;

/** A set of revisions, written as in {@code 12-15,18}. Thread-safe. */
public final class Revisions {

  private static final Pattern SPAN = Pattern.compile("([0-9]{1,18})(?:-([0-9]{1,18}))?");

  private final RangeSet<Long> spans = TreeRangeSet.create();

  /**
   * Reads a set that is not empty.
   *
   * @throws IllegalArgumentException with advice for the user
   */
  public static Revisions parse(String text) {
    var all = new Revisions();
    for (String part : text.split(",", -1)) {
      Matcher span = SPAN.matcher(part.strip());
      long first = span.matches() ? Long.parseLong(span.group(1)) : 0;
      long last = first == 0 || span.group(2) == null ? first : Long.parseLong(span.group(2));
      if (first <= EtcdRevisions.FIRST || last < first) {
        throw new IllegalArgumentException(
            "'%s' names no writes: give revisions from 2 on, such as 12-15,18".formatted(part));
      }
      all.spans.add(Range.closedOpen(first, last + 1));
    }
    return all;
  }

  synchronized void add(long revision) {
    spans.add(Range.closedOpen(revision, revision + 1));
  }

  synchronized boolean contains(long revision) {
    return spans.contains(revision);
  }

  public synchronized boolean isEmpty() {
    return spans.isEmpty();
  }

  synchronized long first() {
    return spans.span().lowerEndpoint();
  }

  synchronized long last() {
    return spans.span().upperEndpoint() - 1;
  }

  @Override
  public synchronized String toString() {
    var text = new StringJoiner(",");
    for (Range<Long> span : spans.asRanges()) {
      long last = span.upperEndpoint() - 1;
      text.add(span.lowerEndpoint() == last ? "" + last : span.lowerEndpoint() + "-" + last);
    }
    return text.toString();
  }
}
