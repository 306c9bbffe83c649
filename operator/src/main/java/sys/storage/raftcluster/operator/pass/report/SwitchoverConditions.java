package sys.storage.raftcluster.operator.pass.report;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.pass.plan.StandbyTransition;
import sys.storage.raftcluster.operator.pass.reason.StandbyReason;
import sys.storage.raftcluster.operator.pass.report.Conditions.Verdict;

/** The conditions that report the result of a change of role: Promoted and Diverged. */
final class SwitchoverConditions {

  static final String PROMOTED = "Promoted";
  static final String DIVERGED = "Diverged";

  private SwitchoverConditions() {}

  static Optional<Condition> promoted(ReportInputs it) {
    if (it.desired().standby()) {
      return Optional.empty();
    }
    Optional<NodeStatus> leader = StandbyTransition.leader(it.seen());
    String role = StandbyReport.of(it).state().role();
    if (StandbyReport.copies(role)) {
      return Optional.of(
          Conditions.condition(
              it,
              PROMOTED,
              EtcdSwitchReport.promoted(it)
                  .or(() -> waiting(leader))
                  .orElseGet(() -> promoting(role))));
    }
    if (leader.isEmpty()) {
      // Keep the previous condition with its old observedGeneration, because there is no leader to
      // confirm that the condition still applies to the current generation.
      return Conditions.find(it.before(), PROMOTED);
    }
    return leader
        .flatMap(NodeStatus::standby)
        .filter(status -> status.role().equals(StandbyStatus.PRIMARY))
        .flatMap(status -> status.promotion().map(done -> promoted(status.epoch(), done)))
        .map(verdict -> Conditions.condition(it, PROMOTED, verdict));
  }

  /** Quotes why a promotion gets no hand-over from the primary. */
  private static Optional<Verdict> waiting(Optional<NodeStatus> leader) {
    return leader
        .flatMap(NodeStatus::standby)
        .filter(status -> status.role().equals(StandbyStatus.PROMOTING))
        .flatMap(StandbyStatus::copying)
        .filter(copying ->
            List.of(StandbyStatus.Copying.DISCONNECTED, StandbyStatus.Copying.REFUSED)
                .contains(copying.state()))
        .map(copying ->
            new Verdict(
                false,
                StandbyReason.PROMOTING,
                "the cluster refuses writes, and waits for its primary to hand over: %s. %s"
                    .formatted(copying.message(), wayOut(copying))));
  }

  private static String wayOut(StandbyStatus.Copying copying) {
    return copying
        .takeover()
        .map(it ->
            "If the primary is lost or stopped, annotate this RaftCluster with %s=%s, which gives up the writes that were not copied"
                .formatted(Annotations.CONFIRM, it.code()))
        .orElse(
            "If this lasts, set spec.replicaOf again, correct the cause or add promotion: forced, and then remove spec.replicaOf again");
  }

  private static Verdict promoting(String role) {
    return new Verdict(
        false,
        StandbyReason.PROMOTING,
        role.equals(StandbyStatus.PROMOTING)
            ? "the cluster is taking over from its primary, and refuses writes until it is done"
            : "spec.replicaOf was removed, but the promotion has not started yet: see the"
                + " Progressing condition");
  }

  private static Verdict promoted(long epoch, StandbyStatus.Promotion promotion) {
    return new Verdict(
        true,
        promotion.lossless() ? StandbyReason.LOSSLESS : StandbyReason.FORCED,
        ("the cluster is the primary of epoch %d, and has every write of the former primary up to"
                + " etcd revision %d; %s; %s")
            .formatted(
                epoch,
                etcdRevision(promotion.revision()),
                promotion.lossless()
                    ? "no write was lost"
                    : "any later writes of the former primary are missing",
                promotion.etcdRevision().isPresent()
                    ? "etcd must stay stopped"
                    : promotion.formerFenced()
                        ? "the former primary is fenced"
                        : "the former primary is not fenced yet, and may still accept writes"));
  }

  static Optional<Condition> diverged(ReportInputs it) {
    Optional<Verdict> reported =
        it.seen()
            .active()
            .filter(node -> node.clusterId().equals(it.seen().recorded().clusterId()))
            .flatMap(node -> discarded(it, node).stream())
            .findFirst();
    // Clear the condition only when all members answer, because the only member that has the file
    // with the discarded writes may be restarting.
    boolean allAnswer =
        it.seen().leader().asOptional().isPresent()
            && it.seen().answering().count() >= it.desired().replicas();
    return reported
        .or(() ->
            Conditions.find(it.before(), DIVERGED)
                .filter(_ -> !allAnswer)
                .map(old -> new Verdict(true, StandbyReason.WRITES_DISCARDED, old.getMessage())))
        .map(verdict -> Conditions.condition(it, DIVERGED, verdict));
  }

  private static Optional<Verdict> discarded(ReportInputs it, NodeStatus node) {
    return node.standby()
        .flatMap(StandbyStatus::diverged)
        .map(diverged ->
            new Verdict(
                true,
                StandbyReason.WRITES_DISCARDED,
                ("the writes after etcd revision %d up to %d were discarded because the"
                        + " primary does not have them; %s")
                    .formatted(
                        etcdRevision(diverged.afterRevision()),
                        etcdRevision(diverged.lastRevision()),
                        fetch(it, node))));
  }

  /** The admin API counts one lower than etcdctl, changes and rewind. */
  private static long etcdRevision(long ofAdminApi) {
    return ofAdminApi + 1;
  }

  private static String fetch(ReportInputs it, NodeStatus node) {
    String namespace = it.cluster().getMetadata().getNamespace();
    return ("to fetch them, run kubectl port-forward -n %s pod/%s 9090, and then: curl -H"
            + " \"Authorization: Bearer $(kubectl get secret -n %s %s -o jsonpath='{.data.secret}'"
            + " | base64 -d)\" %slocalhost:9090/admin/diverged")
        .formatted(
            namespace,
            node.member().name(),
            namespace,
            it.desired().names().adminSecret(),
            node.tls().isPresent() ? "--cacert ca.crt https://" : "");
  }

  /** The part of a Diverged message that does not depend on which member has answered. */
  static String revisions(Condition diverged) {
    return diverged.getMessage().replaceFirst(";.*", "");
  }
}
