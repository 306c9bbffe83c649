package sys.storage.raft.server.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.server.http.Drainable;

/**
 * Moves a member's clients to the other members before it stops. The steps have this order:
 *
 * <ol>
 *   <li>The member reports that it is not ready, and hands leadership over.
 *   <li>It keeps accepting connections, because a Kubernetes Service learns of the shutdown late.
 *   <li>It stays until the leader has a majority without it.
 *   <li>It stops listening, and only then sends its clients away, so that none comes back.
 *   <li>It finishes their calls, and closes their ports.
 *   <li>It finishes the requests that other members have forwarded.
 *   <li>It lets an archiver fetch the last entries, because all members may be stopping.
 * </ol>
 *
 * <p>All limits together stay below the 30 s after which the kubelet kills a pod.
 */
final class Departure {

  private static final Logger log = LoggerFactory.getLogger(Departure.class);

  /** kube-proxy updates its rules at most once a second. */
  private static final Duration SHORTEST_LISTENING = Duration.ofSeconds(2);

  private static final Duration FURTHER_LISTENING = Duration.ofSeconds(2);

  /** A connection that has been idle for this long is unlikely to carry a request as it closes. */
  private static final Duration QUIET = Duration.ofSeconds(1);

  private static final Duration LONGEST_CALLS = Duration.ofSeconds(10);
  private static final Duration LONGEST_FORWARDED = Duration.ofSeconds(2);
  private static final Duration LONGEST_ARCHIVING = Duration.ofSeconds(3);
  private static final long LOOK_MILLIS = 20;

  private final Engine engine;
  private final ClientPorts clients;
  private final Drainable admin;
  private final List<Drainable> ports = new ArrayList<>();
  private long arrivals;
  private long lastArrivalNanos = System.nanoTime();

  Departure(Engine engine, InternalPorts internal, ClientPorts clients) {
    this.engine = engine;
    this.clients = clients;
    ports.add(clients.api());
    clients.etcd().ifPresent(ports::add);
    this.admin = internal.admin();
  }

  void announce() {
    clients.drain().begin();
    LeadershipHandover.run(engine.node);
  }

  void run() throws InterruptedException {
    announce();
    Optional<MemberView> member = engine.node.view();
    if (member.isEmpty()) {
      return; // A process outside any cluster has no clients.
    }
    keepListening();
    // The first attempt may have failed, or another member that stops may have chosen this one.
    LeadershipHandover.run(engine.node);
    RemainingMajority.await(engine);
    boolean archived = engine.archive.hasReader();
    if (!archived) {
      ports.add(admin);
    }
    finishCalls();
    LeadershipHandover.run(engine.node);
    engine.store.refuseForwarded();
    await(LONGEST_FORWARDED, () -> member.get().load().pendingRequests() == 0);
    if (archived) {
      awaitEndOfArchive();
      admin.sendClientsAway();
      await(QUIET, admin::isDrained);
    }
  }

  /** The other members may acknowledge writes a little longer than this one. */
  private void awaitEndOfArchive() throws InterruptedException {
    long start = System.nanoTime();
    long last;
    do {
      last = engine.state().appliedIndex();
      Thread.sleep(QUIET);
    } while (!(engine.archive.hasDelivered(last) && last == engine.state().appliedIndex())
        && System.nanoTime() - start < LONGEST_ARCHIVING.toNanos());
  }

  private void keepListening() throws InterruptedException {
    await(SHORTEST_LISTENING, () -> false);
    await(FURTHER_LISTENING, this::isQuiet);
    clients.drain().keepConnections();
    await(QUIET, this::isQuiet);
  }

  private void finishCalls() throws InterruptedException {
    ports.forEach(Drainable::sendClientsAway);
    await(LONGEST_CALLS, () -> isQuiet() && isDrained());
    if (!isDrained()) {
      log.warn(
          "some calls have not ended within {} s, and are cut off: their clients must retry",
          LONGEST_CALLS.toSeconds());
    }
    clients.close();
  }

  private boolean isDrained() {
    return ports.stream().allMatch(Drainable::isDrained);
  }

  private boolean isQuiet() {
    return System.nanoTime() - lastArrivalNanos >= QUIET.toNanos();
  }

  private void await(Duration limit, BooleanSupplier done) throws InterruptedException {
    long start = System.nanoTime();
    do {
      Thread.sleep(LOOK_MILLIS);
      long now = clients.arrivals();
      if (now != arrivals) {
        arrivals = now;
        lastArrivalNanos = System.nanoTime();
      }
    } while (!done.getAsBoolean() && System.nanoTime() - start < limit.toNanos());
  }
}
