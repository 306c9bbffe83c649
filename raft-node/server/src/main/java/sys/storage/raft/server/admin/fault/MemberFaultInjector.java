package sys.storage.raft.server.admin.fault;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.ElectionTrace;
import sys.storage.raft.client.admin.FaultReport;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.client.admin.FaultRule.Direction;
import sys.storage.raft.client.admin.FaultRule.MessageKind;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.disk.Disk;

/**
 * Injects faults into one member. Holds the active rules, and provides the wrappers that apply them
 * to the member's messages and disk. Thread-safe.
 */
public final class MemberFaultInjector implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(MemberFaultInjector.class);
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final DelayedMessageScheduler held = new DelayedMessageScheduler();
  private final PeerMessageCounters peers = new PeerMessageCounters();
  private final ElectionMessageRecorder elections = new ElectionMessageRecorder();
  private final Map<FaultRule.Kind, LongAdder> injected = new EnumMap<>(FaultRule.Kind.class);

  /** An immutable list, which is replaced under this object's lock. */
  private volatile List<ActiveRule> rules = List.of();

  public MemberFaultInjector() {
    for (FaultRule.Kind kind : FaultRule.Kind.values()) {
      injected.put(kind, new LongAdder());
    }
  }

  /**
   * Activates the request's rules, and removes any earlier rules with the same token. The new rules
   * are in effect when this method returns.
   *
   * @param self this member's name
   * @throws IllegalArgumentException when the rules are invalid; the message is for the user
   */
  public void inject(FaultRequest.Inject request, String self) {
    FaultRuleValidator.check(request, self);
    long ttlNanos = request.ttlMillis() * NANOS_PER_MILLI;
    long endNanos = System.nanoTime() + ttlNanos;
    List<ActiveRule> fresh =
        request.rules().stream()
            .map(rule -> new ActiveRule(request.token(), rule, endNanos))
            .toList();
    synchronized (this) {
      var all = new ArrayList<ActiveRule>(rules);
      long now = System.nanoTime();
      all.removeIf(rule -> rule.token().equals(request.token()) || rule.hasEnded(now));
      all.addAll(fresh);
      if (all.size() > FaultRuleValidator.MAX_RULES) {
        throw new IllegalArgumentException(
            "the member would have %d rules, the limit is %d: remove some first with DELETE /admin/faults/{token}"
                .formatted(all.size(), FaultRuleValidator.MAX_RULES));
      }
      rules = List.copyOf(all);
      notifyAll();
    }
    log.warn("FAULTS INJECTED for {} ms: {}", request.ttlMillis(), fresh);
    held.schedule(ttlNanos, () -> removeIf(rule -> rule.hasEnded(System.nanoTime())));
  }

  /**
   * Removes the rules with this token, if there are any.
   *
   * @throws IllegalArgumentException when the token is malformed
   */
  public void remove(String token) {
    FaultRuleValidator.checkToken(token);
    removeIf(rule -> rule.token().equals(token));
  }

  public void removeAll() {
    removeIf(_ -> true);
  }

  private synchronized void removeIf(Predicate<ActiveRule> ended) {
    List<ActiveRule> gone = rules.stream().filter(ended).toList();
    if (!gone.isEmpty()) {
      rules = rules.stream().filter(ended.negate()).toList();
      notifyAll();
      log.warn("injected faults have ended: {}", gone);
    }
  }

  public FaultReport report() {
    long now = System.nanoTime();
    return new FaultReport(
        rules.stream().filter(rule -> !rule.hasEnded(now)).map(rule -> rule.report(now)).toList(),
        peers.report());
  }

  /** Returns the most recent election messages, such as vote requests and their responses. */
  public ElectionTrace elections() {
    return elections.report();
  }

  /** Returns how many faults of a kind have been injected since startup. */
  public long injected(FaultRule.Kind kind) {
    LongAdder count = injected.get(kind);
    return count == null ? 0 : count.sum();
  }

  /** Wraps the network, so that the rules apply to outgoing messages. */
  public Consumer<List<Message>> sending(Consumer<List<Message>> network) {
    return messages -> {
      for (Message message : messages) {
        String peer = message.envelope().to().name();
        pass(
            Direction.SEND,
            peer,
            message,
            passed -> {
              peers.sent(peer);
              network.accept(List.of(passed));
            });
      }
    };
  }

  /** Wraps the member's receiver, so that the rules apply to incoming messages. */
  public Consumer<Message> receiving(Consumer<Message> node) {
    return message -> {
      String peer = message.envelope().from().name();
      pass(
          Direction.RECEIVE,
          peer,
          message,
          passed -> {
            peers.heard(peer);
            if (NetworkProbeMessages.isProbe(passed)) {
              peers.heardProbe(peer);
            } else {
              node.accept(passed);
            }
          });
    };
  }

  /** Creates a probe: a message that the receiver counts but does not act on. */
  public static Message probe(UUID clusterId, MemberId from, MemberId to) {
    return NetworkProbeMessages.of(clusterId, from, to);
  }

  private void pass(Direction direction, String peer, Message message, Consumer<Message> next) {
    List<ActiveRule> inForce = rules;
    long holdNanos = 0;
    int copies = 1;
    if (!inForce.isEmpty()) {
      MessageKind kind = MessageKind.of(message);
      long now = System.nanoTime();
      for (ActiveRule rule : inForce) {
        if (rule.hits(direction, peer, kind, now)) {
          count(rule);
          long nanos = rule.rule().millis().orElse(0) * NANOS_PER_MILLI;
          switch (rule.rule().kind()) {
            case DROP -> {
              elections.note(direction, peer, message, true);
              return;
            }
            case DELAY -> holdNanos += nanos;
            case REORDER -> holdNanos += ThreadLocalRandom.current().nextLong(nanos + 1);
            case DUPLICATE -> copies++;
            case SLOW_FSYNC, FAIL_FSYNC -> throw new IllegalStateException(rule + " hit a message");
          }
        }
      }
    }
    elections.note(direction, peer, message, false);
    for (int i = 0; i < copies; i++) {
      if (holdNanos == 0) {
        next.accept(message);
      } else {
        held.deliverAfter(holdNanos, () -> next.accept(message));
      }
    }
  }

  /** Wraps a disk, so that the rules can delay or fail its fsyncs. */
  public Disk disk(Disk disk) {
    return new FaultyDisk(disk, this::beforeFsync);
  }

  private void beforeFsync() throws IOException {
    for (ActiveRule rule : rules) {
      if (rule.hitsFsync(System.nanoTime())) {
        count(rule);
        switch (rule.rule().kind()) {
          case SLOW_FSYNC -> pause(rule);
          case FAIL_FSYNC -> throw new IOException("fsync failed: " + rule);
          case DROP, DELAY, DUPLICATE, REORDER ->
              throw new IllegalStateException(rule + " hit the disk");
        }
      }
    }
  }

  /** Returns early if the rule is removed, so that no fault outlives its rule. */
  private synchronized void pause(ActiveRule rule) throws IOException {
    long endNanos = System.nanoTime() + rule.rule().millis().orElse(0) * NANOS_PER_MILLI;
    try {
      while (rules.contains(rule) && endNanos - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted in a slow fsync", e);
    }
  }

  private void count(ActiveRule rule) {
    LongAdder count = injected.get(rule.rule().kind());
    if (count != null) {
      count.increment();
    }
  }

  /** Drops the messages that are still delayed. */
  @Override
  public void close() {
    held.close();
  }
}
