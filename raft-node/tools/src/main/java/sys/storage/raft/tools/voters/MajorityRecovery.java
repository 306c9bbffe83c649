package sys.storage.raft.tools.voters;

import static sys.storage.raft.tools.voters.Steps.result;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.tools.voters.Steps.Failure;
import sys.storage.raft.tools.voters.Steps.NotYet;

/** Makes one survivor the only voter of a new cluster, and adds the blank members to it. */
public final class MajorityRecovery {

  private final SortedSet<String> names;
  private final Function<String, AdminApi> members;
  private final Consumer<String> progress;

  /**
   * @param members returns the admin API of the member with a name
   */
  public MajorityRecovery(
      SortedSet<String> names, Function<String, AdminApi> members, Consumer<String> progress) {
    this.names = names;
    this.members = members;
    this.progress = progress;
  }

  /**
   * Returns once the new cluster has a leader, and all blank members vote.
   *
   * @param chosen the survivor; if empty, the failure recommends one. The choice is the user's,
   *     because a repeated command must not create a second cluster while the first one restarts
   */
  public void run(Optional<String> chosen, Steps.Timeout timeout)
      throws Failure, InterruptedException {
    Survey survey = Survey.take(names, members);
    survey.lines().forEach(progress);
    if (!survey.silent().isEmpty()) {
      progress.accept(
          "warning: make sure that %s cannot run with the old data, or the old cluster may serve clients too"
              .formatted(String.join(", ", survey.silent().keySet())));
    }
    if (chosen.isEmpty()) {
      throw new Failure(
          "nothing was changed. %1$s has the most complete log, but may lack acknowledged writes. If the other disks are lost for good, repeat the command with --from=%1$s"
              .formatted(survey.bestSurvivor().member().name()));
    }
    String survivor = chosen.get();
    // A survivor that is the only voter has been forced by an earlier run.
    if (survey.status(survivor).filter(MajorityRecovery::leadsAlone).isEmpty()) {
      force(survey.survivor(survivor));
      Steps.repeat(() -> hasRestarted(survivor), timeout, progress);
    }
    addBlankMembers(survivor, timeout);
  }

  /** Calls only once, because a later call would rest on an outdated survey. */
  private void force(NodeStatus survivor) throws Failure {
    String name = survivor.member().name();
    var request =
        new AdminRequest.ForceNewCluster(
            survivor.clusterId().orElseThrow(),
            Math.max(RaftNode.FIRST_EPOCH, survivor.operatorEpoch()),
            UUID.randomUUID());
    try {
      AdminResult.NewCluster created = result(members.apply(name).forceNewCluster(request));
      progress.accept(
          "%s creates cluster %s from its log up to term %d, index %d"
              .formatted(name, created.newClusterId(), created.lastTerm(), created.lastIndex()));
    } catch (NotYet e) {
      throw new Failure(
          "%1$s has not confirmed the recovery (%2$s): make sure that %1$s runs, and repeat the same command"
              .formatted(name, e.getMessage()));
    }
  }

  private boolean hasRestarted(String survivor) throws NotYet {
    if (members.apply(survivor).status(true) instanceof Answer.Ok<NodeStatus>) {
      return true;
    }
    throw new NotYet(
        survivor + " exits and must start again; start it unless a service manager does");
  }

  private static boolean leadsAlone(NodeStatus status) {
    return status.isLeader() && status.configuration().voters().equals(List.of(status.member()));
  }

  private void addBlankMembers(String survivor, Steps.Timeout timeout)
      throws Failure, InterruptedException {
    Survey survey = Survey.take(names, members);
    Optional<UUID> cluster = survey.status(survivor).flatMap(NodeStatus::clusterId);
    var voters = new TreeSet<>(Set.of(survivor));
    var missing = new TreeSet<String>();
    for (String name : names) {
      boolean joined = survey.status(name).filter(it -> it.clusterId().equals(cluster)).isPresent();
      (name.equals(survivor) || joined || survey.isBlank(name) ? voters : missing).add(name);
    }
    new VoterChange(new VoterChange.Goal(voters, Optional.empty(), false), members, progress)
        .run(timeout);
    progress.accept("the voters are " + String.join(", ", voters));
    if (!missing.isEmpty()) {
      progress.accept(
          "next: start %s with an empty data directory, and run raft-node voters %s %s"
              .formatted(
                  String.join(", ", missing), String.join(" ", voters), String.join(" ", missing)));
    }
  }
}
