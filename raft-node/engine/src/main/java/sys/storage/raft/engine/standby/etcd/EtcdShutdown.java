package sys.storage.raft.engine.standby.etcd;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import sys.storage.raft.engine.standby.etcd.EtcdClient.Probe;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;

/**
 * Looks for proof that an etcd has stopped (rule 43 in docs/internals/protocol.md). One that still
 * runs would serve stale reads and renew leases, so that two clients could hold one lock. Silence
 * proves nothing, and neither does an endpoint, which may be a load balancer. Not thread-safe.
 */
final class EtcdShutdown {
  /** How long all members must refuse connections. The probes of one round are not simultaneous. */
  private static final Duration AFTER_REFUSALS = Duration.ofMillis(400);

  private final LongSupplier nanos;
  private boolean answered;
  private OptionalLong refusedSinceNanos = OptionalLong.empty();

  /** The result of one round of probes. */
  sealed interface Look {}

  record Running(List<Probe> answers) implements Look {}

  /** Nothing answers, but etcd may still run. */
  record Unproven(String missing) implements Look {}

  /** Another round is needed before anything can be said. */
  record Undecided() implements Look {}

  record Stopped() implements Look {}

  EtcdShutdown(LongSupplier nanos) {
    this.nanos = nanos;
  }

  Look look(EtcdClient etcd, EtcdSource source) throws InterruptedException {
    long askedNanos = nanos.getAsLong();
    OptionalLong refusedBefore = refusedSinceNanos;
    refusedSinceNanos = OptionalLong.empty();
    List<String> endpoints = etcd.endpoints();
    EtcdFindings.Addresses addresses = source.findings().addresses();
    // While etcd answers, URLs that were never reached do not matter, and their timeouts would cost
    // time.
    boolean partial = answered;
    List<Probe> probes =
        etcd.probe(
            withMembers(endpoints, partial ? addresses.urls() : source.memberUrls()),
            EtcdClient.PROBE_TIMEOUT);
    List<Probe> answers =
        probes.stream()
            .filter(it ->
                it.mayBe(source.clusterId())
                    || (it.outcome() == Probe.Outcome.ANSWERED && endpoints.contains(it.url())))
            .toList();
    answered =
        answers.stream()
            .anyMatch(it -> endpoints.contains(it.url()) || addresses.urls().contains(it.url()));
    if (!answers.isEmpty()) {
      return new Running(answers);
    }
    Optional<String> missing = missingProof(probes, addresses);
    if (missing.isPresent()) {
      return partial && !addresses.complete() ? new Undecided() : new Unproven(missing.get());
    }
    refusedSinceNanos = OptionalLong.of(refusedBefore.orElse(askedNanos));
    return askedNanos - refusedSinceNanos.getAsLong() >= AFTER_REFUSALS.toNanos()
        ? new Stopped()
        : new Undecided();
  }

  private static List<String> withMembers(List<String> endpoints, List<String> memberUrls) {
    return Stream.concat(endpoints.stream(), memberUrls.stream()).distinct().toList();
  }

  private static Optional<String> missingProof(
      List<Probe> probes, EtcdFindings.Addresses addresses) {
    if (!addresses.complete()) {
      return Optional.of("the leader has not reached each member at a URL of its own");
    }
    return probes.stream()
        .filter(it -> addresses.urls().contains(it.url()) && !provesEnd(it))
        .map(it -> it.url() + ": " + it.detail())
        .findFirst();
  }

  private static boolean provesEnd(Probe probe) {
    return probe.outcome() == Probe.Outcome.REFUSED;
  }
}
