package sys.storage.raft.engine.standby.etcd;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.admin.EtcdCheckResult;
import sys.storage.raft.engine.standby.Confirmations;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;

/**
 * Runs the {@link EtcdCheck} for the leader, and records its addresses and the risks that a person
 * accepts. One thread checks, and any thread may read the result.
 */
final class RepeatedCheck {
  private static final Logger log = LoggerFactory.getLogger(RepeatedCheck.class);

  private static final Duration INTERVAL = Duration.ofSeconds(30);

  /** The interval while a switch waits for the check to pass. */
  private static final Duration RETRY = Duration.ofSeconds(2);

  private final LocalClusterAccess cluster;
  private final FindingsLog findings;
  private final Confirmations confirmations;
  private volatile Optional<EtcdCheckResult> latest = Optional.empty();
  private boolean rehearsed;
  private long checkedNanos;

  RepeatedCheck(LocalClusterAccess cluster, Confirmations confirmations) {
    this.cluster = cluster;
    this.findings = new FindingsLog(cluster);
    this.confirmations = confirmations;
  }

  Optional<EtcdCheckResult> latest() {
    return latest;
  }

  /** Makes the next check due at once. */
  void expire() {
    latest = Optional.empty();
  }

  /** Makes the next check due at once, and adds the rehearsal to it. */
  void reset() {
    expire();
    rehearsed = false;
  }

  /**
   * Checks again if that is due. A call that fails becomes a finding, because it must not stop the
   * copy.
   */
  EtcdCheckResult refresh(EtcdClient etcd, boolean switching) throws InterruptedException {
    Duration interval =
        switching && latest.filter(EtcdCheckResult::passed).isEmpty() ? RETRY : INTERVAL;
    if (latest.isEmpty()
        || confirmations.about(Confirmations.Subject.RISK).isPresent()
        || cluster.nanos() - checkedNanos >= interval.toNanos()) {
      try {
        var _ = run(etcd);
      } catch (IOException e) {
        publish(
            new EtcdCheckResult(
                "etcd could not be checked",
                List.of(
                    new EtcdCheckResult.Finding(
                        EtcdCheckResult.Finding.BLOCKER, String.valueOf(e.getMessage()))),
                Optional.empty()));
      }
    }
    return latest.orElseThrow();
  }

  /** Checks now, and returns only if the switch may go on. */
  EtcdCheck require(EtcdClient etcd) throws IOException, InterruptedException {
    EtcdCheck check = run(etcd);
    requirePassed(check.result());
    return check;
  }

  static void requirePassed(EtcdCheckResult result) throws CopyRefused {
    List<String> blockers = result.texts(EtcdCheckResult.Finding.BLOCKER);
    if (!blockers.isEmpty()) {
      throw new CopyRefused(String.join("; ", blockers));
    }
    if (result.riskCode().isPresent()) {
      throw CopyRefused.untilConfirmed(
          result.riskCode().get(),
          String.join("; ", result.texts(EtcdCheckResult.Finding.RISK))
              + ". You can also accept this risk");
    }
  }

  private EtcdCheck run(EtcdClient etcd) throws IOException, InterruptedException {
    Optional<String> acceptance = confirmations.about(Confirmations.Subject.RISK);
    try {
      EtcdCheck check = checkAndRecord(etcd);
      if (acceptance.isPresent() && acceptance.equals(check.result().riskCode())) {
        accept(check);
        check = checkAndRecord(etcd);
      }
      publish(check.result());
      return check;
    } finally {
      acceptance.ifPresent(confirmations::discard);
    }
  }

  private EtcdCheck checkAndRecord(EtcdClient etcd) throws IOException, InterruptedException {
    EtcdSource seen = findings.source();
    EtcdCheck check =
        rehearsed ? EtcdCheck.of(cluster, etcd) : EtcdCheck.withRehearsal(cluster, etcd);
    rehearsed = check.survey().proxies().isEmpty();
    EtcdFindings.Addresses addresses = check.survey().addresses(seen.findings().addresses());
    if (!seen.sealed() && !addresses.equals(seen.findings().addresses())) {
      findings.record(seen, it -> it.with(addresses));
    }
    return check;
  }

  private void accept(EtcdCheck check) throws IOException, InterruptedException {
    findings.record(
        findings.source(),
        it -> it.withAccepted(Sets.union(it.acceptedRisks(), check.openRisks())));
    log.warn(
        "an administrator has accepted risks of the switch from etcd: {}",
        check.result().texts(EtcdCheckResult.Finding.RISK));
  }

  private void publish(EtcdCheckResult result) {
    latest = Optional.of(result);
    checkedNanos = cluster.nanos();
  }
}
