package sys.storage.harness.simulation.script;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An admin call to a member.
 *
 * @param node the machine that receives the call
 * @param expecting the configuration index that the caller expects; empty for the receiver's
 *     current one
 * @param epoch the caller's operator epoch; empty for the newest epoch
 * @param caller the name by which later steps refer to the outcome of the call
 */
public record AdminStep(
    Call call, String node, OptionalLong expecting, OptionalLong epoch, String caller)
    implements Step {

  /** The default name of the caller. */
  public static final String ADMIN = "admin";

  /** The requested operation. */
  public sealed interface Call {

    record AddLearner(MemberName member) implements Call {}

    record RemoveLearner(MemberName member) implements Call {}

    /**
     * @param voters all voters of the new configuration; the leader refuses an empty list
     */
    record EnterJoint(List<MemberName> voters) implements Call {
      public EnterJoint {
        voters = List.copyOf(voters);
      }
    }

    record CommitNew() implements Call {}

    /**
     * Goes to the new voters without a joint configuration; only in the mode unsafe-no-joint.
     *
     * @param voters all voters of the new configuration
     */
    record SkipJoint(List<MemberName> voters) implements Call {
      public SkipJoint {
        voters = List.copyOf(voters);
      }
    }

    /**
     * Makes one member use a static list of voters regardless of its log; only in the mode
     * unsafe-early-vote.
     *
     * @param voters the whole list
     */
    record Impose(List<MemberName> voters) implements Call {
      public Impose {
        voters = List.copyOf(voters);
      }
    }

    /**
     * @param removed the members to notify of their removal
     */
    record LeaveJoint(List<MemberName> removed) implements Call {
      public LeaveJoint {
        removed = List.copyOf(removed);
      }
    }

    /**
     * @param target the new leader; empty for the most up-to-date voter
     */
    record Transfer(Optional<MemberName> target) implements Call {}
  }
}
