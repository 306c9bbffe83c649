package sys.storage.raft.engine.admin.display;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The state of a cluster at one moment, ready to be drawn. Members are identified by the ordinal of
 * their pod.
 *
 * @param atNanos in the simulator, the virtual time since the start of the run; for a real cluster,
 *     the time since 1970
 * @param wanted the desired number of members
 * @param members the members that have a pod, in order
 * @param sides the groups of pods that can reach each other; a single group if there is no
 *     partition
 * @param claims for each group in {@code sides}, the members that lead or could be elected, with
 *     the majorities that they need
 */
public record ClusterDisplayFrame(
    long atNanos,
    int wanted,
    List<Member> members,
    List<SortedSet<Integer>> sides,
    List<Claim> claims) {

  public ClusterDisplayFrame {
    members = List.copyOf(members);
    sides = List.copyOf(sides);
    claims = List.copyOf(claims);
  }

  /** Returns whether the two frames differ in anything but their time. */
  public boolean differs(ClusterDisplayFrame other) {
    return !equals(
        new ClusterDisplayFrame(atNanos, other.wanted, other.members, other.sides, other.claims));
  }

  /** A member's role or condition. */
  public enum Part {
    /** The member's process is not running. */
    DOWN,
    /** The member does not respond, because it is down or partitioned away. */
    SILENT,
    /** The member has not reported yet. */
    UNKNOWN,
    /** The member is running but belongs to no cluster. */
    BLANK,
    /** The member has been removed from the cluster. */
    REMOVED,
    /** The member receives the log, but its vote does not count. */
    LEARNER,
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  /**
   * One member.
   *
   * @param term 0 while the member belongs to no cluster
   * @param commitIndex the last index that the member knows to be committed
   * @param log the member's last entries; for a member that is down, the last entries on its disk
   */
  public record Member(int number, Part part, long term, long commitIndex, List<LogEntry> log) {
    public Member {
      log = List.copyOf(log);
    }
  }

  /** One log entry. */
  public record LogEntry(long index, long term, Content content) {}

  /** The content of a log entry. */
  public sealed interface Content {

    /** A leader's first entry, or an internal entry that is of no interest to the viewer. */
    record Blank() implements Content {}

    /** A client's write in the simulator. */
    record Value(long value) implements Content {}

    /**
     * A client's command. The fields correspond to the kind, key and value of a {@code
     * LogEntrySummary}.
     */
    record Command(String kind, Optional<String> key, Optional<String> text) implements Content {}

    /**
     * A configuration entry. If {@code outgoing} is not empty, the configuration is joint, and
     * decisions need a majority of both {@code voters} and {@code outgoing}.
     */
    record Voters(
        SortedSet<Integer> voters, SortedSet<Integer> outgoing, SortedSet<Integer> learners)
        implements Content {

      /**
       * Converts a configuration.
       *
       * @param number maps a member to its number
       */
      public static Voters of(Configuration configuration, Function<MemberId, Integer> number) {
        return new Voters(
            numbers(configuration.voters().stream(), number),
            numbers(configuration.outgoing().stream(), number),
            numbers(configuration.learners().stream(), number));
      }
    }
  }

  /**
   * A member's claim to leadership. The member is either a leader, or could be elected on a side of
   * a network partition that has no leader.
   *
   * @param leads whether the member is a leader
   * @param majorities all majorities that the member needs for a decision under its current
   *     configuration
   */
  public record Claim(int member, boolean leads, long term, List<Majority> majorities) {
    public Claim {
      majorities = List.copyOf(majorities);
    }

    /**
     * Creates a claim from the member's current configuration.
     *
     * @param agree the members that follow this member, or could vote for it
     * @param number maps a member to its number
     */
    public static Claim of(
        MemberId member,
        boolean leads,
        long term,
        Configuration configuration,
        Collection<MemberId> agree,
        Function<MemberId, Integer> number) {
      List<Majority> majorities =
          configuration.isJoint()
              ? List.of(
                  majority(VoterSet.OLD, configuration.outgoing(), agree, number),
                  majority(VoterSet.NEW, configuration.voters(), agree, number))
              : List.of(majority(VoterSet.ONLY, configuration.voters(), agree, number));
      return new Claim(number.apply(member), leads, term, majorities);
    }

    private static Majority majority(
        VoterSet set,
        SortedSet<MemberId> voters,
        Collection<MemberId> agree,
        Function<MemberId, Integer> number) {
      return new Majority(
          set,
          numbers(voters.stream(), number),
          numbers(voters.stream().filter(agree::contains), number));
    }
  }

  /**
   * A set of voters, of which more than half must agree.
   *
   * @param set the role of this voter set in the configuration
   * @param agree the voters that follow the leader and can reach it; if there is no leader, the
   *     voters that could vote
   */
  public record Majority(VoterSet set, SortedSet<Integer> voters, SortedSet<Integer> agree) {

    /** Returns how many voters must agree. */
    @JsonProperty
    public int needed() {
      return voters.size() / 2 + 1;
    }

    /** Returns whether enough voters agree. */
    @JsonProperty
    public boolean reached() {
      return agree.size() >= needed();
    }
  }

  /** The role of a voter set in a configuration. */
  public enum VoterSet {
    /** The voters of a configuration that is not joint. */
    ONLY,
    /** The outgoing voters of a joint configuration. */
    OLD,
    /** The incoming voters of a joint configuration. */
    NEW
  }

  /** Returns the members' numbers in ascending order. */
  public static SortedSet<Integer> numbers(
      Stream<MemberId> members, Function<MemberId, Integer> number) {
    var numbers = new TreeSet<Integer>();
    members.map(number).forEach(numbers::add);
    return numbers;
  }
}
