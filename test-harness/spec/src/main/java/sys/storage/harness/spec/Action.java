package sys.storage.harness.spec;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of lines in a trace. Most are actions of the specification. */
enum Action {
  CAMPAIGN("Campaign", 0, Effect.WHEN_DURABLE),
  TRANSFER_LEADER("TransferLeader", 0, Effect.WHEN_DURABLE),
  VOTE("Vote", 1, Effect.WHEN_DURABLE),
  BECOME_LEADER("BecomeLeader", 0, Effect.APPENDS),
  WRITE("Write", 0, Effect.APPENDS),
  REPLICATE("Replicate", 1, Effect.WHEN_DURABLE),
  TRUNCATE("Truncate", 0, Effect.WHEN_DURABLE),
  INSTALL_SNAPSHOT("InstallSnapshot", 0, Effect.WHEN_DURABLE),
  COMMIT("Commit", 1, Effect.AT_ONCE),
  LEARN_COMMIT("LearnCommit", 2, Effect.AT_ONCE),
  ADD_LEARNER("AddLearner", 5, Effect.APPENDS),
  CATCH_UP("CatchUp", 1, Effect.AT_ONCE),
  ENTER_JOINT("EnterJoint", 5, Effect.APPENDS),
  COMMIT_NEW("CommitNew", 5, Effect.APPENDS),
  LEAVE_JOINT("LeaveJoint", 1, Effect.WHEN_DURABLE),
  REMOVE_LEARNER("RemoveLearner", 5, Effect.APPENDS),
  SKIP_JOINT("SkipJoint", 5, Effect.APPENDS),
  RESTART("Restart", 2, Effect.AT_ONCE),
  WIPE("Wipe", 0, Effect.AT_ONCE),
  RESTART_OPERATOR("RestartOperator", 0, Effect.AT_ONCE),
  END_TURN("EndTurn", 1, Effect.NONE),
  DURABLE("Durable", 1, Effect.NONE);

  /** When a step of the code becomes a step of the specification. */
  enum Effect {
    AT_ONCE,
    /** The specification describes a member's disk, so the step counts once it is on that disk. */
    WHEN_DURABLE,
    /** The leader has the entry at once, and stores it later like any other member. */
    APPENDS,
    /** The line only tells which steps are durable. */
    NONE
  }

  private static final Map<String, Action> BY_TEXT =
      Stream.of(values()).collect(Collectors.toMap(action -> action.text, action -> action));

  final String text;
  final int arguments;
  final Effect effect;

  Action(String text, int arguments, Effect effect) {
    this.text = text;
    this.arguments = arguments;
    this.effect = effect;
  }

  static Optional<Action> of(String text) {
    return Optional.ofNullable(BY_TEXT.get(text));
  }

  static List<Action> ofSafeMode() {
    return Stream.of(values()).filter(it -> it.effect != Effect.NONE && it != SKIP_JOINT).toList();
  }

  boolean changesConfiguration() {
    return effect == Effect.APPENDS && arguments > 0;
  }
}
