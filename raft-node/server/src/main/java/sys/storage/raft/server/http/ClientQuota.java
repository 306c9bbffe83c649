package sys.storage.raft.server.http;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.net.InetAddresses;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import sys.storage.raft.engine.resources.fairness.Allowance;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.fairness.Ledger;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;

/**
 * Limits how many connections a port has open. Thread-safe.
 *
 * <p>A connection belongs to its address until a request shows its user. A few refused connections
 * therefore stay open for a moment: their request may come from someone who still has room, and
 * otherwise it gets an error that says why.
 */
public final class ClientQuota {

  private static final int MOST_REFUSED = 64;

  /** What refuses a connection. These are the values of a label in the metrics. */
  private enum Cause {
    PORT,
    CLIENT,
    MEMORY
  }

  private record Refusal(Cause cause, String reason) {}

  private record Charge(MemoryAccount account, int bytesEach) {}

  /** Empty for an internal port, whose connections have no holders. */
  private final Optional<Limit> limit;

  private final int most;
  private final int mostOfAddress;
  private final Ledger holders = new Ledger();
  private final Multiset<InetAddress> addresses = HashMultiset.create();
  private final Multiset<Cause> refusals = ConcurrentHashMultiset.create();
  private Optional<Charge> charge = Optional.empty();
  private int refusedAndOpen;

  private ClientQuota(Optional<Limit> limit, int most, int mostOfAddress) {
    this.limit = limit;
    this.most = most;
    this.mostOfAddress = mostOfAddress;
  }

  /** Creates a quota for an internal port, where one client may use all connections. */
  public static ClientQuota shared(int most) {
    return new ClientQuota(Optional.empty(), most, most);
  }

  /**
   * Creates a quota for a port that is open to all clients.
   *
   * @param mostOfAddress a further limit for each address, which spares root; 0 for none
   */
  public static ClientQuota divided(Limit limit, int most, int mostOfAddress) {
    return new ClientQuota(Optional.of(limit), most, mostOfAddress == 0 ? most : mostOfAddress);
  }

  /** Makes each connection take memory of its holder. Call this before the first use. */
  public ClientQuota charging(MemoryAccount account, int bytesEach) {
    charge = Optional.of(new Charge(account, bytesEach));
    return this;
  }

  /** Returns the limit of a divided quota, with its holders. */
  public Allowance allowance() {
    return new Allowance(limit.orElseThrow(), most, holders);
  }

  /** Returns the slot of a new connection, or empty if it must be closed at once. */
  public synchronized Optional<Slot> accept(InetAddress client) {
    var slot = new Slot(client);
    slot.take(limit.isPresent() ? Holder.ofAddress(slot.address) : Holder.NOBODY);
    if (slot.isRefused() && refusedAndOpen > MOST_REFUSED) {
      slot.close();
      return Optional.empty();
    }
    return Optional.of(slot);
  }

  /** The place of one connection. */
  public final class Slot implements AutoCloseable {
    private final InetAddress client;
    private final String address;
    private volatile Holder holder = Holder.NOBODY;
    private volatile Optional<Refusal> refusal = Optional.empty();
    private Optional<Reservation> memory = Optional.empty();
    private boolean closed;

    private Slot(InetAddress client) {
      this.client = client;
      this.address = InetAddresses.toAddrString(client);
    }

    public String address() {
      return address;
    }

    public Holder holder() {
      return holder;
    }

    /** Whether the connection is beyond the quota, and must be closed soon. */
    public boolean isRefused() {
      return refusal.isPresent();
    }

    /**
     * Hands the connection to the sender of a request, unless it has a user already. A proxy's
     * connection thus stays with its first user.
     *
     * @return why the request must be refused
     */
    public Optional<String> claim(Holder sender) {
      if (!isRefused() && (holder.isIdentified() || !sender.isIdentified())) {
        return Optional.empty();
      }
      synchronized (ClientQuota.this) {
        if (!closed) {
          giveBack();
          take(sender);
        }
        return refusal.map(Refusal::reason);
      }
    }

    private void take(Holder next) {
      holder = next;
      refusal = refusalByCount().or(this::chargeOrRefuse);
      if (isRefused()) {
        refusedAndOpen++;
      } else {
        holders.add(holder, 1);
        addresses.add(client);
      }
    }

    private Optional<Refusal> refusalByCount() {
      if (!holders.admits(most, holder, 1)) {
        long held = holders.heldBy(holder);
        return Optional.of(
            new Refusal(
                limit.isPresent() && held > most / 2 ? Cause.CLIENT : Cause.PORT,
                limit
                    .map(it -> it.refusal(holder, held, most))
                    .orElse(most + " connections are open, which is the limit: reuse them")));
      }
      return holder.root() || addresses.count(client) < mostOfAddress
          ? Optional.empty()
          : Optional.of(
              new Refusal(
                  Cause.CLIENT,
                  mostOfAddress
                      + " connections are open from one address, which is the limit per client:"
                      + " reuse them, or raise --connections-per-client"));
    }

    private Optional<Refusal> chargeOrRefuse() {
      if (charge.isEmpty()) {
        return Optional.empty();
      }
      Reservation taken = charge.get().account().newReservation(holder);
      memory = Optional.of(taken);
      return taken.tryCharge(charge.get().bytesEach(), MemoryAccount.LONG_LIVED_FILL)
          ? Optional.empty()
          : Optional.of(new Refusal(Cause.MEMORY, String.valueOf(taken.refusal().getMessage())));
    }

    private void giveBack() {
      memory.ifPresent(Reservation::close);
      if (isRefused()) {
        refusedAndOpen--;
      } else {
        holders.add(holder, -1);
        addresses.remove(client);
      }
    }

    @Override
    public void close() {
      synchronized (ClientQuota.this) {
        if (!closed) {
          closed = true;
          giveBack();
          refusal.ifPresent(it -> refusals.add(it.cause()));
        }
      }
    }
  }

  /** Registers metrics for open and refused connections. */
  public ClientQuota showIn(MeterRegistry registry, String port) {
    Gauge.builder("raft.connections", holders::total)
        .description("Connections of clients that are open")
        .tag("api", port)
        .register(registry);
    for (Cause cause : Cause.values()) {
      FunctionCounter.builder("raft.refused.connections", refusals, it -> it.count(cause))
          .description("Connections beyond the limit of the port, of one client, or of memory")
          .tags("api", port, "limit", cause.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
    return this;
  }
}
