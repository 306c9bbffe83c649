package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.standby.Confirmations;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;

/**
 * Keeps an etcd that was emptied or restored from overwriting the copy, which may be the last one
 * (rule 45 in docs/internals/protocol.md). The cluster ID does not show that, because etcd computes
 * it from its flags. Not thread-safe.
 */
final class HistoryGuard {
  private static final Duration MARK_INTERVAL = Duration.ofSeconds(10);

  private final LocalClusterAccess cluster;
  private final FindingsLog findings;
  private final Confirmations confirmations;
  private long nextMarkNanos;

  HistoryGuard(LocalClusterAccess cluster, Confirmations confirmations) {
    this.cluster = cluster;
    this.findings = new FindingsLog(cluster);
    this.confirmations = confirmations;
    this.nextMarkNanos = cluster.nanos();
  }

  /** Refuses all copying once etcd has shown another history, until a person decides. */
  void requireNoHold() throws IOException, InterruptedException {
    if (findings.current().history() instanceof EtcdFindings.OtherHistory(String evidence)) {
      EtcdSource seen = findings.source();
      CopyRefused.unlessConfirmed(confirmations, code(seen), question(evidence));
      findings.record(seen, it -> it.with(new EtcdFindings.Replaceable()));
      nextMarkNanos = cluster.nanos();
    }
  }

  /** Records evidence of another history, and returns the refusal to throw. */
  CopyRefused hold(EtcdSource seen, String evidence) throws IOException, InterruptedException {
    findings.record(seen, it -> it.with(new EtcdFindings.OtherHistory(evidence)));
    return CopyRefused.untilConfirmed(code(findings.source()), question(evidence));
  }

  private String code(EtcdSource source) {
    return Confirmations.Subject.HISTORY.code(cluster.id(), source.version());
  }

  private static String question(String evidence) {
    return "etcd may have been emptied or restored, so the copy stays as it is: "
        + evidence
        + ". To keep this data, take a backup or force the switch. To give it up for etcd's, create a new cluster, or confirm that once etcd has reached the copy's revision";
  }

  /**
   * Checks that etcd's Raft log has not started again, and now and then records how far it has
   * come.
   */
  void checkLog(EtcdClient etcd) throws IOException, InterruptedException {
    EtcdSource seen = findings.source();
    if (!(seen.findings().history() instanceof EtcdFindings.SameHistory mark)) {
      return;
    }
    // Clients write between the calls. The earlier revision can only overstate the index's lead,
    // and the later one can only understate it.
    long earlier = revisionOf(etcd, seen);
    EtcdClient.LogPosition log = etcd.logPosition();
    if (hasStartedAgain(log, earlier, mark)) {
      throw hold(seen, "its Raft log has gone back");
    }
    if (cluster.nanos() - nextMarkNanos >= 0) {
      var next =
          new EtcdFindings.SameHistory(
              log.term(), Math.max(mark.indexLead(), log.appliedIndex() - revisionOf(etcd, seen)));
      if (!next.equals(mark)) {
        findings.record(seen, it -> it.with(next));
      }
      nextMarkNanos = cluster.nanos() + MARK_INTERVAL.toNanos();
    }
  }

  private static boolean hasStartedAgain(
      EtcdClient.LogPosition log, long revision, EtcdFindings.SameHistory mark) {
    return log.term() < mark.term() || log.commitIndex() - revision < mark.indexLead();
  }

  private static long revisionOf(EtcdClient etcd, EtcdSource source)
      throws IOException, InterruptedException {
    EtcdClient.Head head = etcd.head();
    if (head.clusterId() != source.clusterId()) {
      throw new CopyRefused(
          "the endpoints lead to more than one etcd cluster: name the members of one");
    }
    return head.revision();
  }

  /** Checks the log and the first page of keys, which is cheap enough for each new connection. */
  void checkSample(EtcdClient etcd) throws IOException, InterruptedException {
    check(etcd, false);
  }

  /** Checks the log and all keys, which takes about as long as the download of a snapshot. */
  void checkAll(EtcdClient etcd) throws IOException, InterruptedException {
    check(etcd, true);
  }

  private void check(EtcdClient etcd, boolean all) throws IOException, InterruptedException {
    Optional<EtcdSource> seen =
        cluster
            .state()
            .lineage()
            .etcd()
            .filter(it -> it.findings().history() instanceof EtcdFindings.SameHistory);
    if (seen.isEmpty()) {
      return;
    }
    try (PinnedRevision copy = EtcdRangeReader.found(cluster.state().pin(OptionalLong.empty()))) {
      Optional<String> evidence = contradiction(copy, etcd, all);
      if (evidence.isPresent()) {
        throw hold(seen.get(), evidence.get());
      }
    } catch (EtcdFailure replaced) {
      throw new IOException("the copy has changed during its comparison with etcd", replaced);
    }
    checkLog(etcd);
  }

  private static Optional<String> contradiction(PinnedRevision copy, EtcdClient etcd, boolean all)
      throws IOException, InterruptedException, EtcdFailure {
    long revision = EtcdRevisions.toEtcd(copy.revision());
    long keys = 0;
    long shared = 0;
    Optional<Key> after = Optional.empty();
    do {
      KeyPageComparison page;
      try {
        page = KeyPageComparison.of(copy, after, etcd, revision);
      } catch (EtcdClient.Compacted _) {
        page = KeyPageComparison.withNewest(copy, after, etcd);
      }
      if (!page.differences().isEmpty()) {
        return Optional.of("at revision %d, %s".formatted(revision, page.differences().getFirst()));
      }
      keys += page.keys();
      shared += page.shared();
      after = page.resumeAfter();
    } while (all && after.isPresent());
    return all && keys > 0 && shared == 0
        ? Optional.of(
            "it has none of the copy's keys, and has compacted the revisions that would show why")
        : Optional.empty();
  }
}
