package sys.storage.raft.server.http.page;

import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Merges the reports of all members into one view of the cluster while a web page is open. Runs one
 * virtual thread per member, which waits for that member's reports, and one that notices silence.
 */
final class ClusterStateAggregator {

  /** How long a member may say nothing. Members of 0.6.0 send a line every two seconds. */
  static final long SILENT_MILLIS = 2_300;

  private static final long TICK_MILLIS = 100;

  /** An unchanged view is repeated this often, which shows the page that this member is alive. */
  private static final long REPEAT_MILLIS = 500;

  private static final long AGAIN_MILLIS = 250;
  private static final long RETRY_MILLIS = 1_000;

  private final MemberId self;
  private final MemberEventStreamClient stream;
  private final Consumer<ClusterObservation> taker;

  private final Map<String, MemberObservation> seen = new HashMap<>();
  private final Set<String> silent = new TreeSet<>();

  /** The thread that reads each member's reports, by member name. */
  private final Map<String, Thread> threads = new ConcurrentHashMap<>();

  /**
   * How long each peer has said nothing. This adds up ticks, because a clock would blame the peers
   * for a pause of this process.
   */
  private final Map<MemberId, Long> quietMillis = new HashMap<>();

  private long untoldMillis;
  private volatile boolean ended;

  ClusterStateAggregator(
      MemberId self, MemberEventStreamClient stream, Consumer<ClusterObservation> taker) {
    this.self = self;
    this.stream = stream;
    this.taker = taker;
  }

  synchronized void begin(MemberFeed own) {
    start(self.name(), () -> followSelf(own));
    Thread.ofVirtual().name("cluster-feed-clock").start(this::keepTime);
  }

  /**
   * Stops all threads. Takes no lock, because the caller may hold a lock that {@link #taker} is
   * waiting for.
   */
  void end() {
    ended = true;
    threads.values().forEach(Thread::interrupt);
  }

  private void start(String name, Runnable work) {
    Thread thread = Thread.ofVirtual().name("cluster-feed").unstarted(work);
    threads.put(name, thread);
    thread.start();
    if (ended) {
      thread.interrupt();
    }
  }

  /** Returns whether the calling thread should keep reading the member's reports. */
  private boolean isWanted(String name) {
    return !ended && Thread.currentThread().equals(threads.get(name));
  }

  private void followSelf(MemberFeed own) {
    try (Feed<MemberObservation>.Reader reader = own.read()) {
      while (isWanted(self.name())) {
        reader.take(RETRY_MILLIS).forEach(sight -> heard(self.name(), sight));
      }
    } catch (InterruptedException e) {
      // The last web page was closed.
    }
  }

  private void keepTime() {
    while (!ended) {
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(TICK_MILLIS));
      tick();
    }
  }

  private synchronized void tick() {
    for (MemberId peer : List.copyOf(quietMillis.keySet())) {
      if (quietMillis.merge(peer, TICK_MILLIS, Long::sum) >= SILENT_MILLIS) {
        noteSilence(peer.name());
        // After a long partition, TCP would wait up to two minutes before it sends again.
        requireNonNull(threads.get(peer.name())).interrupt();
        startFollowing(peer);
      }
    }
    untoldMillis += TICK_MILLIS;
    if (untoldMillis >= REPEAT_MILLIS && seen.containsKey(self.name())) {
      tell(List.of());
    }
  }

  private void startFollowing(MemberId peer) {
    quietMillis.put(peer, 0L);
    start(peer.name(), () -> follow(peer));
  }

  private void follow(MemberId peer) {
    try {
      while (isWanted(peer.name())) {
        boolean answered =
            stream.follow(peer, () -> alive(peer), sight -> heard(peer.name(), sight));
        if (!answered) {
          missed(peer.name());
        }
        TimeUnit.MILLISECONDS.sleep(answered ? AGAIN_MILLIS : RETRY_MILLIS);
      }
    } catch (InterruptedException e) {
      // The last web page was closed, the member has left, or another thread tries again.
    }
  }

  private synchronized void alive(MemberId peer) {
    if (isWanted(peer.name())) {
      quietMillis.put(peer, 0L);
    }
  }

  private synchronized void heard(String name, MemberObservation sight) {
    if (!isWanted(name)) {
      return;
    }
    boolean isBack = silent.remove(name);
    MemberObservation before = seen.put(name, sight);
    if (isBack || before == null || !sight.notices().isEmpty() || sight.differs(before)) {
      followAll();
      tell(
          Stream.concat(
                  isBack ? Stream.of(name + " answers again") : Stream.empty(),
                  sight.notices().stream().map(notice -> name + ": " + notice))
              .toList());
    }
  }

  private synchronized void missed(String name) {
    if (isWanted(name)) {
      noteSilence(name);
    }
  }

  private void noteSilence(String name) {
    if (silent.add(name)) {
      tell(List.of(name + " does not answer"));
    }
  }

  /**
   * Starts and stops the threads that read the peers' reports. A peer has such a thread as long as
   * some responding member, other than the peer itself, has the peer in its configuration.
   */
  private void followAll() {
    Map<String, MemberId> named =
        seen.entrySet().stream()
            .filter(it -> !silent.contains(it.getKey()))
            .flatMap(it ->
                it.getValue().status().configuration().configuration().members().stream()
                    .filter(member -> !member.name().equals(it.getKey())))
            .filter(member -> !member.name().equals(self.name()))
            .collect(Collectors.toMap(MemberId::name, it -> it, (one, _) -> one));
    named.forEach((name, member) -> {
      if (!threads.containsKey(name)) {
        startFollowing(member);
      }
    });
    Set<String> gone = new TreeSet<>(threads.keySet());
    gone.removeAll(named.keySet());
    gone.remove(self.name());
    for (String name : gone) {
      requireNonNull(threads.remove(name)).interrupt();
      quietMillis.keySet().removeIf(it -> it.name().equals(name));
      seen.remove(name);
      silent.remove(name);
    }
  }

  private void tell(List<String> notices) {
    untoldMillis = 0;
    Instant now = Instant.now();
    taker.accept(
        new ClusterObservation(
            TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano(),
            self.name(),
            seen,
            silent,
            notices));
  }
}
