package sys.storage.raft.node.http;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.memory.MemoryPool.Reservation;
import sys.storage.raft.node.memory.Share;

/**
 * Limits how many connections or watches a port has open. Each one takes a slot. There is a total
 * limit and a limit per client address, so that one address cannot use up all slots. Thread-safe.
 */
public final class ClientQuota {

  private static final Logger log = LoggerFactory.getLogger(ClientQuota.class);

  /**
   * The default quota of an address leaves one slot in eight for other addresses. That share is
   * small, because one address may be a proxy for thousands of clients.
   */
  private static final int ONE_FOR_OTHERS_IN = 8;

  private static final String CONNECTIONS = "connections";
  private static final long COMPLAINT_NANOS = 60_000_000_000L;

  /** The limits that a connection can exceed. */
  public enum Limit {
    PORT,
    CLIENT,
    MEMORY
  }

  private final String port;
  private final String kind;
  private final int most;
  private final int mostOfOne;
  private final AtomicInteger open = new AtomicInteger();
  private final Map<InetAddress, Integer> clients = new ConcurrentHashMap<>();
  private final LongAdder refusedByPort = new LongAdder();
  private final LongAdder refusedByClient = new LongAdder();
  private final LongAdder refusedByMemory = new LongAdder();
  private Optional<Charge> charge = Optional.empty();
  private final AtomicLong lastComplaint = new AtomicLong(System.nanoTime() - COMPLAINT_NANOS);

  private record Charge(Reservation memory, int bytesEach) {}

  private ClientQuota(String port, String kind, int most, int mostOfOne) {
    this.port = port;
    this.kind = kind;
    this.most = most;
    this.mostOfOne = mostOfOne;
  }

  /** Creates a quota for an internal port, where one client may use all slots. */
  public static ClientQuota shared(String port, int most) {
    return new ClientQuota(port, CONNECTIONS, most, most);
  }

  /**
   * Creates a quota for a port that is open to all clients.
   *
   * @param mostOfOne the limit per address; 0 means seven eighths of the total
   */
  public static ClientQuota divided(String port, int most, int mostOfOne) {
    return new ClientQuota(port, CONNECTIONS, most, mostOfOne == 0 ? shareOfOne(most) : mostOfOne);
  }

  /** Creates a quota for the watches of a port. One address may use seven eighths of it. */
  public static ClientQuota ofWatches(String port, int most) {
    return new ClientQuota(port, "watches", most, shareOfOne(most));
  }

  private static int shareOfOne(int most) {
    return most - most / ONE_FOR_OTHERS_IN;
  }

  /** Makes each slot take memory of {@link Share#CONNECTIONS}. Call this before the first use. */
  public ClientQuota charging(MemoryAccount account, int bytesEach) {
    charge = Optional.of(new Charge(account.newReservation(Share.CONNECTIONS), bytesEach));
    return this;
  }

  /** Returns the number of slots in use. */
  public int open() {
    return open.get();
  }

  /** Acquires a slot. Returns empty on success, and otherwise the limit that was reached. */
  public Optional<Limit> take(InetAddress client) {
    int total = open.incrementAndGet();
    int own = clients.merge(client, 1, Integer::sum);
    if (total <= most && own <= mostOfOne && charge.map(ClientQuota::tryCharge).orElse(true)) {
      return Optional.empty();
    }
    uncount(client);
    Limit reached = total > most ? Limit.PORT : own > mostOfOne ? Limit.CLIENT : Limit.MEMORY;
    refused(reached).increment();
    complain(reached, client);
    return Optional.of(reached);
  }

  private static boolean tryCharge(Charge slot) {
    return slot.memory().tryCharge(slot.bytesEach(), MemoryAccount.LONG_LIVED_FILL);
  }

  private LongAdder refused(Limit limit) {
    return switch (limit) {
      case PORT -> refusedByPort;
      case CLIENT -> refusedByClient;
      case MEMORY -> refusedByMemory;
    };
  }

  /** Releases a slot that {@link #take} acquired. */
  public void giveBack(InetAddress client) {
    charge.ifPresent(slot -> slot.memory().giveBack(slot.bytesEach()));
    uncount(client);
  }

  private void uncount(InetAddress client) {
    open.decrementAndGet();
    clients.computeIfPresent(client, (_, held) -> held == 1 ? null : held - 1);
  }

  /** Describes the limit for an error message. */
  public String text(Limit reached) {
    return switch (reached) {
      case PORT -> "%d %s are open, which is the limit".formatted(most, kind);
      case CLIENT ->
          "%d %s are open from one address, which is the limit per client"
              .formatted(mostOfOne, kind);
      case MEMORY -> "connections, calls and watches have reached their memory limit";
    };
  }

  private void complain(Limit reached, InetAddress client) {
    long last = lastComplaint.get();
    long now = System.nanoTime();
    if (now - last >= COMPLAINT_NANOS && lastComplaint.compareAndSet(last, now)) {
      log.warn(
          "port {}: {}; new ones are refused, most recently from {}. {}",
          port,
          text(reached),
          client.getHostAddress(),
          advice(reached));
    }
  }

  private String advice(Limit reached) {
    if (!kind.equals(CONNECTIONS)) {
      return "Make clients close the ones they do not read, or watch on other members";
    }
    return "Make clients reuse connections, or "
        + switch (reached) {
          case PORT, MEMORY -> "give the member more memory";
          case CLIENT -> "raise the limit with --connections-per-client";
        };
  }

  /** Registers metrics for open and refused connections. */
  public ClientQuota showIn(MeterRegistry registry) {
    Gauge.builder("raft.connections", open::get)
        .description("Connections of clients that are open")
        .tag("api", port)
        .register(registry);
    for (Limit limit : Limit.values()) {
      show(registry, limit, refused(limit));
    }
    return this;
  }

  private void show(MeterRegistry registry, Limit limit, LongAdder refused) {
    FunctionCounter.builder("raft.refused.connections", refused, LongAdder::sum)
        .description("Connections beyond the limit of the port, of one client, or of memory")
        .tags("api", port, "limit", limit.name().toLowerCase(Locale.ROOT))
        .register(registry);
  }
}
