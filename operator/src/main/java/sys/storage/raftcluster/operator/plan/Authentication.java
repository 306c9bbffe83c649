package sys.storage.raftcluster.operator.plan;

import java.util.Optional;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.operator.observe.LookupResult;
import sys.storage.raftcluster.operator.observe.Observation;
import sys.storage.raftcluster.operator.observe.ObservedAuth;
import sys.storage.raftcluster.operator.observe.RootPassword;
import sys.storage.raftcluster.operator.reason.AuthReason;
import sys.storage.raftcluster.operator.workload.AuthSupport;

/**
 * Turns authentication on, with the password in root's Secret. The members themselves refuse
 * clients until then, so nothing here has to be quick to be safe. A standby gets its users from its
 * primary instead.
 */
public final class Authentication {

  private Authentication() {}

  /** Records what running members show about the image, before a pod template is written. */
  static Optional<Action> checkImage(Observation seen) {
    return seen.workload().auth().flatMap(auth -> checkImage(seen, auth));
  }

  private static Optional<Action> checkImage(Observation seen, ObservedAuth auth) {
    boolean tooOld = isTooOld(seen, auth);
    // The record ends once only later members answer, or a downgrade would lose the flag.
    boolean unknown =
        !tooOld
            && (seen.answering().findAny().isEmpty()
                || seen.answering().anyMatch(node -> node.auth().isEmpty()));
    if (unknown || tooOld == auth.recordedAsTooOld()) {
      return Optional.empty();
    }
    return Optional.of(
        new Action.Annotate(
            AuthSupport.IMAGE_WITHOUT_AUTH,
            Optional.of(auth.image()).filter(_ -> tooOld),
            AuthReason.AUTH_SUPPORT_CHECKED,
            tooOld
                ? "the image %s cannot enforce spec.auth".formatted(auth.image())
                : "the members can now enforce spec.auth"));
  }

  private static boolean isTooOld(Observation seen, ObservedAuth auth) {
    return seen.answering()
        .filter(node -> node.auth().isEmpty())
        .anyMatch(node -> auth.podsOfImage().contains(node.member().name()));
  }

  /** The next call; empty if none is needed or possible. */
  static Optional<Action> next(Situation situation) {
    return pending(situation)
        .filter(auth -> ownsUsers(situation) && !auth.postponed())
        .flatMap(auth -> auth.password().asOptional())
        .flatMap(password ->
            situation.leader().auth().isPresent()
                ? Optional.of(new Action.SetRootPassword(situation.addressee(), password))
                : leaveEarlierLeader(situation));
  }

  /**
   * A leader of an earlier release lacks the call. The rolling update would never reach it, because
   * the first updated member stays unready until authentication is on.
   */
  private static Optional<Action> leaveEarlierLeader(Situation situation) {
    return situation
        .transferTarget(
            situation
                .seen()
                .active()
                .filter(node -> node.auth().filter(it -> !it.enabled()).isPresent())
                .map(node -> node.member().id())
                .toList())
        .map(target -> new Action.TransferLeader(situation.addressee(), target, false, false));
  }

  /** Waits until root has its password. */
  static Optional<Action.Hold> awaited(Situation situation) {
    var waiting =
        Action.Hold.atRest(HoldReason.WAITING_FOR_AUTH, "root does not have its password yet");
    return obstacle(situation).or(() -> pending(situation).map(_ -> waiting));
  }

  /** Holds a restart after which a serving member would not start, or would refuse all clients. */
  static Optional<Action.Hold> beforeRestart(Situation situation) {
    boolean open = situation.leader().auth().filter(it -> it.enabled() || it.required()).isEmpty();
    return tooOld(situation)
        .or(() -> obstacle(situation).filter(_ -> open))
        .map(hold -> Action.Hold.asBefore(hold.reason(), hold.text()));
  }

  /** Returns what keeps root from getting its password, if a person has to fix it. */
  public static Optional<Action.Hold> obstacle(Situation situation) {
    return tooOld(situation)
        .or(() ->
            pending(situation)
                .flatMap(auth -> ownsUsers(situation) ? ofPassword(auth) : openPrimary(situation)));
  }

  private static Optional<Action.Hold> ofPassword(ObservedAuth auth) {
    return auth.password() instanceof LookupResult.Unreachable<RootPassword>(String why)
        ? Optional.of(Action.Hold.atRest(HoldReason.ROOT_PASSWORD_UNUSABLE, why))
        : auth.failure().map(why -> refused("the leader does not set root's password: " + why));
  }

  private static Optional<Action.Hold> openPrimary(Situation situation) {
    return situation
        .leader()
        .standby()
        .flatMap(StandbyStatus::copying)
        .flatMap(StandbyStatus.Copying::delayMillis)
        .filter(_ -> situation.desired().standby() && situation.leader().auth().isPresent())
        .map(_ ->
            refused(
                "a standby gets its users from its primary, where authentication is off:"
                    + " enable it there, or set spec.access: open without spec.auth"));
  }

  private static Optional<Action.Hold> tooOld(Situation situation) {
    return situation
        .seen()
        .workload()
        .auth()
        .filter(auth -> isTooOld(situation.seen(), auth))
        .map(_ ->
            refused(
                "the members' release cannot enforce spec.auth, so the cluster may be open:"
                    + " set spec.image to a release after 0.3.0"));
  }

  private static Action.Hold refused(String text) {
    return Action.Hold.atRest(HoldReason.AUTH_REFUSED, text);
  }

  private static Optional<ObservedAuth> pending(Situation situation) {
    return situation.seen().workload().auth().filter(auth -> !isInEffect(situation, auth));
  }

  private static boolean isInEffect(Situation situation, ObservedAuth auth) {
    Optional<NodeStatus.Auth> enabled = situation.leader().auth().filter(NodeStatus.Auth::enabled);
    if (!ownsUsers(situation)) {
      return enabled.isPresent();
    }
    Optional<String> wanted = auth.password().asOptional().map(RootPassword::version);
    return wanted.isPresent()
        && wanted.equals(enabled.flatMap(NodeStatus.Auth::rootPasswordVersion));
  }

  private static boolean ownsUsers(Situation situation) {
    StandbyStatus status = situation.leader().standby().orElse(StandbyStatus.ORDINARY);
    return !situation.desired().standby() && status.role().equals(StandbyStatus.PRIMARY);
  }
}
