package sys.storage.raft.node.standby.etcd;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import sys.storage.raft.node.standby.etcd.EtcdClient.Probe;

/**
 * Decides when an etcd counts as shut down. Its alarm keeps it from accepting writes in any case,
 * but an etcd that still runs would serve stale reads and renew leases. Not thread-safe.
 */
final class EtcdShutdown {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The wait after refused connections. A refused connection shows that nothing listens, so a
   * second look is enough.
   */
  private static final Duration AFTER_REFUSALS = Duration.ofMillis(400);

  /**
   * The wait after an advertised URL has timed out. Many members advertise URLs that cannot be
   * reached from here even while they run.
   */
  private static final Duration AFTER_SILENT_MEMBER = Duration.ofSeconds(3);

  private static final Duration AFTER_SILENT_ENDPOINT = Duration.ofSeconds(6);

  private final LongSupplier nanos;
  private int silentRounds;
  private long silentSinceNanos;
  private boolean complete;

  EtcdShutdown(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Probes once, and returns an address at which etcd still answers, preferably an endpoint. */
  Optional<Probe> look(EtcdClient etcd, long clusterId, List<String> memberUrls)
      throws InterruptedException {
    long askedNanos = nanos.getAsLong();
    List<String> endpoints = etcd.endpoints();
    // While an endpoint answers, the other URLs do not matter, and their timeouts would cost time.
    List<String> urls = silentRounds == 0 ? endpoints : withMembers(endpoints, memberUrls);
    List<Probe> probes = etcd.probe(urls, PROBE_TIMEOUT);
    Optional<Probe> answer =
        probes.stream().filter(it -> mayBeEtcd(it, clusterId, endpoints)).findFirst();
    if (answer.isPresent()) {
      silentRounds = 0;
    } else if (silentRounds++ == 0) {
      silentSinceNanos = askedNanos;
    }
    complete =
        silentRounds > 1
            && nanos.getAsLong() - silentSinceNanos >= patience(probes, endpoints).toNanos();
    return answer;
  }

  boolean isComplete() {
    return complete;
  }

  private static List<String> withMembers(List<String> endpoints, List<String> memberUrls) {
    return Stream.concat(endpoints.stream(), memberUrls.stream()).distinct().toList();
  }

  /**
   * Whether the answer may come from the followed etcd. An advertised URL such as localhost may
   * lead to an unrelated etcd from here.
   */
  private static boolean mayBeEtcd(Probe probe, long clusterId, List<String> endpoints) {
    return probe.outcome() == Probe.Outcome.ANSWERED
        && (endpoints.contains(probe.url()) || probe.clusterId().orElse(clusterId) == clusterId);
  }

  private static Duration patience(List<Probe> probes, List<String> endpoints) {
    return probes.stream()
        .filter(it -> it.outcome() == Probe.Outcome.TIMED_OUT)
        .map(it -> endpoints.contains(it.url()) ? AFTER_SILENT_ENDPOINT : AFTER_SILENT_MEMBER)
        .max(Comparator.naturalOrder())
        .orElse(AFTER_REFUSALS);
  }
}
