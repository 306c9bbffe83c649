package sys.storage.raft.server.http.page;

import static java.util.Objects.requireNonNull;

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
import sys.storage.raft.core.configuration.MemberId;

/**
 * Merges the reports of all members into one view of the cluster while a web page is open. Runs one
 * virtual thread per member, which waits for that member's reports.
 */
final class ClusterStateAggregator {

  private static final long SILENT_MILLIS = 1_000;
  private static final long AGAIN_MILLIS = 250;

  private final MemberId self;
  private final MemberEventStreamClient stream;
  private final Consumer<ClusterObservation> taker;

  private final Map<String, MemberObservation> seen = new HashMap<>();
  private final Set<String> silent = new TreeSet<>();

  /** The thread that reads each member's reports, by member name. */
  private final Map<String, Thread> threads = new ConcurrentHashMap<>();

  private volatile boolean ended;

  ClusterStateAggregator(
      MemberId self, MemberEventStreamClient stream, Consumer<ClusterObservation> taker) {
    this.self = self;
    this.stream = stream;
    this.taker = taker;
  }

  synchronized void begin(MemberFeed own) {
    start(self.name(), () -> followSelf(own));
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
        reader.take(SILENT_MILLIS).forEach(sight -> heard(self.name(), sight));
      }
    } catch (InterruptedException e) {
      // The last web page was closed.
    }
  }

  private void follow(MemberId member) {
    try {
      while (isWanted(member.name())) {
        boolean answered = stream.follow(member, sight -> heard(member.name(), sight));
        if (!answered) {
          missed(member.name());
        }
        TimeUnit.MILLISECONDS.sleep(answered ? AGAIN_MILLIS : SILENT_MILLIS);
      }
    } catch (InterruptedException e) {
      // The last web page was closed, or the member has left the cluster.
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
      tell(sight.notices().stream().map(notice -> name + ": " + notice).toList());
    }
  }

  private synchronized void missed(String name) {
    if (isWanted(name) && silent.add(name)) {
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
        start(name, () -> follow(member));
      }
    });
    Set<String> gone = new TreeSet<>(threads.keySet());
    gone.removeAll(named.keySet());
    gone.remove(self.name());
    for (String name : gone) {
      requireNonNull(threads.remove(name)).interrupt();
      seen.remove(name);
      silent.remove(name);
    }
  }

  private void tell(List<String> notices) {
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
