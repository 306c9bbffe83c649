package sys.storage.raftcluster.operator.mutant;

import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;
import static sys.storage.raftcluster.operator.mutant.PlannerMutants.in;

import java.util.List;
import sys.storage.harness.mutation.Edit.CallGives;
import sys.storage.harness.mutation.Edit.CallReplaced;
import sys.storage.harness.mutation.Edit.Returns;
import sys.storage.harness.mutation.Mutant;

/** The rules for users from other namespaces, each left out. */
final class GrantMutants {

  private GrantMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant(
            "a grant by name admits every namespace",
            "A stranger gets a login.",
            killedBy(
                "NoLoginWithoutAGrant",
                "RightsStayWithinTheGrant",
                "AStatusRevealsNothing",
                "TheGrantSetsTheQuota",
                "GrantedTeamsGetLogins"),
            in("users.Grants", new Returns("isNamed", true))),
        mutant(
            "a grant by label admits every namespace",
            "A namespace that has lost its label keeps its logins.",
            killedBy(
                "NoLoginWithoutAGrant",
                "RightsStayWithinTheGrant",
                "AStatusRevealsNothing",
                "TheGrantSetsTheQuota",
                "GrantedTeamsGetLogins"),
            in("users.Grants", new Returns("hasLabels", true))),
        mutant(
            "a cluster without logins has guests",
            "A client certificate then opens all keys.",
            killedBy("NoLoginWithoutAGrant", "AStatusRevealsNothing"),
            in("users.Grants", new Returns("areEnforced", true))),
        mutant(
            "a guest gets any prefix",
            "One team reads the keys of the other.",
            killedBy("RightsStayWithinTheGrant"),
            in("users.Grant", new Returns("covers", true))),
        mutant(
            "a prefix may end before the slash",
            "team-1 then includes team-10.",
            killedBy("RightsStayWithinTheGrant"),
            in("users.Grant", new CallReplaced("isWithin", "startsWith", "startsWithoutSlash"))),
        mutant(
            "a prefix to read may be written",
            "A team changes what all teams read.",
            killedBy("RightsStayWithinTheGrant"),
            in("users.Grant", new Returns("onlyReads", true))),
        mutant(
            "a guest has the name of its resource",
            "Users of two namespaces then share a login.",
            killedBy(
                "RightsStayWithinTheGrant",
                "NoLoginWithoutAGrant",
                "GrantedTeamsGetLogins",
                "AnIdlePassWritesNothing"),
            in("users.UserName", new CallGives("inStore", "isGuest", false))),
        mutant(
            "a changed grant waits for the passes of its users",
            "A team keeps its old rights by delaying them.",
            killedBy("RightsStayWithinTheGrant", "NoLoginWithoutAGrant", "TheGrantSetsTheQuota"),
            in("users.ClusterAccessReconciler", new Returns("fitToGrant", true))),
        mutant(
            "a guest whose grant is gone stays",
            "Its password keeps working.",
            killedBy("RightsStayWithinTheGrant", "NoLoginWithoutAGrant", "TheGrantSetsTheQuota"),
            in("users.ClusterAccessReconciler", new Returns("stays", true))),
        mutant(
            "a grant has no quota",
            "One team fills the store.",
            killedBy("TheGrantSetsTheQuota"),
            in("users.Grant", new Returns("hasQuota", false))),
        mutant(
            "a missing cluster gets another answer",
            "A team finds out which clusters exist.",
            killedBy("AStatusRevealsNothing"),
            in("users.RaftUserReconciler", new CallGives("noCluster", "isGuest", false))),
        mutant(
            "the name of a Secret goes into a URL unchecked",
            "A team copies a password out of another namespace.",
            killedBy("NoSecretIsReadElsewhere"),
            in("process.watch.ByName", new CallReplaced("get", "asMatchPredicate", "anyText"))));
  }
}
