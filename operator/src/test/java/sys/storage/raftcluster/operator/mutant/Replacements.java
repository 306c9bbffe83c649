package sys.storage.raftcluster.operator.mutant;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.ReplicaOfSpec;

/** What mutants call instead of the operator's own code. */
public final class Replacements {

  private Replacements() {}

  public static int first(int left, int right) {
    return left;
  }

  /** By position in place of identity. */
  public static boolean containsName(Collection<MemberId> members, Object member) {
    String name = ((MemberId) member).name();
    return members.stream().anyMatch(it -> it.name().equals(name));
  }

  /** By pods in place of voters. */
  public static int halfOfThePods(Configuration configuration, Set<MemberId> unnoticed) {
    return (configuration.members().size() - 1) / 2;
  }

  public static boolean isOrIsFenced(String role, Object other) {
    return role.equals(other) || role.equals(StandbyStatus.FENCED);
  }

  public static Object yes(Optional<?> answer, Object otherwise) {
    return true;
  }

  public static PromotionMode automatic(ReplicaOfSpec spec) {
    return PromotionMode.AUTOMATIC;
  }

  public static boolean startsWithoutSlash(String asked, String granted) {
    return asked.startsWith(granted.substring(0, granted.length() - 1));
  }

  public static Predicate<String> anyText(Pattern unnoticed) {
    return text -> !text.isEmpty();
  }
}
