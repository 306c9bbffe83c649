package sys.storage.raft.server.admin.fault;

import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import sys.storage.raft.client.admin.FaultReport;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.client.admin.FaultRule.Direction;
import sys.storage.raft.client.admin.FaultRule.MessageKind;

/** A fault rule that is in effect. Thread-safe. */
final class ActiveRule {

  private static final int ALL_PERCENT = 100;

  private final String token;
  private final FaultRule rule;
  private final Set<MessageKind> messages;
  private final int percent;
  private final long endNanos;
  private final LongAdder hits = new LongAdder();

  /**
   * Activates a rule.
   *
   * @param rule must have passed {@link FaultRuleValidator}
   * @param endNanos when the rule expires, on the clock of {@link System#nanoTime}
   */
  ActiveRule(String token, FaultRule rule, long endNanos) {
    this.token = token;
    this.rule = rule;
    this.messages =
        rule.messages()
            .map(kinds -> (Set<MessageKind>) EnumSet.copyOf(kinds))
            .orElseGet(() -> EnumSet.allOf(MessageKind.class));
    this.percent = rule.percent().orElse(ALL_PERCENT);
    this.endNanos = endNanos;
  }

  String token() {
    return token;
  }

  FaultRule rule() {
    return rule;
  }

  boolean hasEnded(long nowNanos) {
    return nowNanos - endNanos >= 0;
  }

  /** Returns whether the rule applies to this message, and counts the hit if so. */
  boolean hits(Direction direction, String peer, MessageKind kind, long nowNanos) {
    return rule.direction().filter(direction::equals).isPresent()
        && (rule.peer().isEmpty() || rule.peer().get().equals(peer))
        && messages.contains(kind)
        && happens(nowNanos);
  }

  /** Returns whether the rule applies to this fsync, and counts the hit if so. */
  boolean hitsFsync(long nowNanos) {
    return !rule.kind().ofMessages() && happens(nowNanos);
  }

  private boolean happens(long nowNanos) {
    if (hasEnded(nowNanos)
        || (percent < ALL_PERCENT && ThreadLocalRandom.current().nextInt(ALL_PERCENT) >= percent)) {
      return false;
    }
    hits.increment();
    return true;
  }

  FaultReport.Rule report(long nowNanos) {
    return new FaultReport.Rule(
        token, rule, hits.sum(), Math.max(0, (endNanos - nowNanos) / 1_000_000));
  }

  @Override
  public String toString() {
    return "%s (%s)".formatted(FaultRuleFormatter.of(rule), token);
  }
}
