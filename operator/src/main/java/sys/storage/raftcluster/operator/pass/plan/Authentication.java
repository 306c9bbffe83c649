package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.ObservedAuth;
import sys.storage.raftcluster.operator.pass.observe.RootPassword;

/**
 * Turns authentication on, with the password in root's Secret. The members themselves refuse
 * clients until then, so nothing here has to be quick to be safe. A standby gets its users from its
 * primary instead.
 */
public final class Authentication {

  private Authentication() {}

  /** The next call; empty if none is needed or possible. */
  static Optional<Action> next(Situation situation) {
    return pending(situation)
        .filter(auth -> ownsUsers(situation) && !auth.postponed())
        .filter(_ -> situation.leader().auth().isPresent())
        .flatMap(auth -> auth.password().asOptional())
        .map(password -> new Action.SetRootPassword(situation.addressee(), password));
  }

  /** Waits until root has its password. */
  static Optional<Action.Hold> awaited(Situation situation) {
    var waiting =
        Action.Hold.atRest(HoldReason.WAITING_FOR_AUTH, "root does not have its password yet");
    return obstacle(situation).or(() -> pending(situation).map(_ -> waiting));
  }

  /** Holds a restart after which a serving member would refuse all clients. */
  static Optional<Action.Hold> beforeRestart(Situation situation) {
    boolean open = situation.leader().auth().filter(it -> it.enabled() || it.required()).isEmpty();
    return obstacle(situation)
        .filter(_ -> open)
        .map(hold -> Action.Hold.asBefore(hold.reason(), hold.text()));
  }

  /** Returns what keeps root from getting its password, if a person has to fix it. */
  public static Optional<Action.Hold> obstacle(Situation situation) {
    return pending(situation)
        .flatMap(auth -> ownsUsers(situation) ? ofPassword(auth) : openPrimary(situation));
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
        .filter(_ -> situation.desired().standby())
        .map(_ ->
            refused(
                "a standby gets its users from its primary, where authentication is off:"
                    + " enable it there, or set spec.access: open without spec.auth"));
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
