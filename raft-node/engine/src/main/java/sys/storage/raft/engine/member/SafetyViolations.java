package sys.storage.raft.engine.member;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The safety violations that this node has observed. Each is shown in the status, counted and
 * logged once. Thread-safe.
 */
public final class SafetyViolations {

  private static final Logger log = LoggerFactory.getLogger(SafetyViolations.class);
  private static final int MAX_KEPT = 100;

  private final Set<String> texts = new LinkedHashSet<>();
  private final LongAdder count = new LongAdder();

  /** The same text is reported once. */
  public synchronized void report(String text) {
    if (texts.size() < MAX_KEPT && texts.add(text)) {
      count.increment();
      log.error("violation: {}", text);
    }
  }

  public synchronized List<String> all() {
    return List.copyOf(texts);
  }

  public long count() {
    return count.sum();
  }
}
