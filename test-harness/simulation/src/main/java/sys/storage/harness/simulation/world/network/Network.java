package sys.storage.harness.simulation.world.network;

import java.util.LinkedHashMap;
import java.util.Map;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.timeline.Timeline;

/** Carries messages between named endpoints. Each direction of a link fails independently. */
public final class Network {

  /** The size of a message without entries or snapshot data. */
  public static final int HEADER_BYTES = 16;

  static final long UNLIMITED = Long.MAX_VALUE;

  private final Timeline timeline;
  private final Choices choices;
  private final Map<String, Map<String, Link>> links = new LinkedHashMap<>();
  private NetworkOptions options = NetworkOptions.CALM;
  private long carried;
  private long lost;
  private long duplicated;

  public Network(Timeline timeline, Choices choices) {
    this.timeline = timeline;
    this.choices = choices;
  }

  public void set(NetworkOptions now) {
    options = now;
  }

  /**
   * Sends a message.
   *
   * @param delivery runs when the message arrives, which may be never, once or twice
   */
  public void carry(String from, String to, Runnable delivery) {
    carry(from, to, 0, delivery);
  }

  /** Sends a message with so many bytes of entries or snapshot data. */
  public void carry(String from, String to, long dataBytes, Runnable delivery) {
    carried++;
    Link link = link(from, to);
    if (link.isCut() || (options.loss() > 0 && link.losses().chance(options.loss()))) {
      lost++;
      return;
    }
    long sendingNanos = link.transmit(HEADER_BYTES + dataBytes, timeline.nowNanos());
    plan(link, sendingNanos, delivery);
    if (options.duplication() > 0 && link.doubles().chance(options.duplication())) {
      duplicated++;
      plan(link, sendingNanos, delivery);
    }
  }

  private void plan(Link link, long sendingNanos, Runnable delivery) {
    long delay = link.delays().skewed(options.fastestNanos(), options.slowestNanos());
    timeline.after(sendingNanos + delay, () -> arrive(link, delivery));
  }

  private void arrive(Link link, Runnable delivery) {
    if (link.isCut()) {
      lost++;
    } else if (link.isClogged()) {
      link.hold(delivery);
    } else {
      delivery.run();
    }
  }

  /** Drops all messages in this direction from now on, including those in flight. */
  public void cut(String from, String to) {
    link(from, to).cut(true);
  }

  /** Holds all messages in this direction from now on. */
  public void clog(String from, String to) {
    link(from, to).clog();
  }

  /** Limits the bandwidth of this direction until it is healed. */
  public void limit(String from, String to, long bytesPerSecond) {
    link(from, to).limit(bytesPerSecond);
  }

  public boolean hasLimitedLink() {
    return links.values().stream().flatMap(it -> it.values().stream()).anyMatch(Link::isLimited);
  }

  /** Reopens all links and delivers their held messages. */
  public void heal() {
    for (Map<String, Link> ways : links.values()) {
      ways.values().forEach(this::heal);
    }
  }

  private void heal(Link link) {
    link.cut(false);
    link.limit(UNLIMITED);
    link.unclog().forEach(delivery -> timeline.after(0, () -> arrive(link, delivery)));
  }

  /** Reopens one direction of a link and delivers its held messages. */
  public void heal(String from, String to) {
    heal(link(from, to));
  }

  public boolean isCut(String from, String to) {
    return link(from, to).isCut();
  }

  private Link link(String from, String to) {
    return links
        .computeIfAbsent(from, _ -> new LinkedHashMap<>())
        .computeIfAbsent(to, _ -> new Link(from + " > " + to, choices));
  }

  /** The numbers of messages sent, lost and duplicated so far. */
  public Counts counts() {
    return new Counts(carried, lost, duplicated);
  }

  /** See {@link #counts}. */
  public record Counts(long carried, long lost, long duplicated) {}
}
