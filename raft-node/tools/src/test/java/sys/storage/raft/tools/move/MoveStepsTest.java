package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.harness.fixtures.NodeStatusBuilder;
import sys.storage.harness.fixtures.Statuses;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.admin.EtcdCheckResult;
import sys.storage.raft.client.admin.EtcdMoveApi;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.standby.AccessVersions;
import sys.storage.raft.tools.voters.Steps;

/** The commands' decisions, against the scripted members a, which leads, and b. */
class MoveStepsTest {
  private static final UUID ID = new UUID(1, 2);
  private static final PrimaryAccess ETCD =
      PrimaryAccess.of("", List.of("http://127.0.0.1:1")).toEtcd();

  private final Map<String, String> versions = new HashMap<>(Map.of("a", "v", "b", "v"));
  private final List<String> lines = new ArrayList<>();
  private String role = StandbyStatus.STANDBY;
  private String state = Copying.FOLLOWING;
  private Optional<String> step = Optional.of(EtcdSwitch.NONE);
  private Optional<StandbyStatus.Promotion> promotion = Optional.empty();
  private Answer<EtcdMoveApi.EtcdAlarms> alarms =
      new Answer.Ok<>(new EtcdMoveApi.EtcdAlarms(List.of()));
  private Optional<Long> delay = Optional.of(7L);
  private long revision;
  private long nanos;
  private boolean acceptsRisk;
  private EtcdCheckResult check = new EtcdCheckResult("checked", List.of(), Optional.empty());
  private Optional<StandbyStatus.Confirmation> asked = Optional.empty();

  @Test
  void followEquipsEveryVoterAndARepetitionChangesNothing() throws Exception {
    versions.clear();
    role = StandbyStatus.PRIMARY;
    state = Copying.LOADING;
    assertThat(completes(follow())).isFalse();
    assertThat(role).isEqualTo(StandbyStatus.STANDBY);
    Map<String, String> first = Map.copyOf(versions);

    state = Copying.FOLLOWING;
    assertThat(completes(follow())).isTrue();
    assertThat(versions).containsOnlyKeys("a", "b").isEqualTo(first);
  }

  @Test
  void followLeavesAClusterWithDataAlone() {
    versions.clear();
    role = StandbyStatus.PRIMARY;
    revision = 1;

    assertThatThrownBy(() -> completes(follow())).hasMessageContaining("data of its own");
    assertThat(versions).isEmpty();
  }

  @Test
  void followDoesNotCancelASwitch() throws Exception {
    role = StandbyStatus.PROMOTING;

    assertThat(completes(follow())).isTrue();
    assertThat(role).isEqualTo(StandbyStatus.PROMOTING);
  }

  @Test
  void switchSaysOnceWhenToStopEtcdAndEndsAfterTheTakeOver() throws Exception {
    Steps.Step steps = switching(false);
    assertThat(completes(steps)).isFalse();
    assertThat(lines).noneMatch(it -> it.startsWith("stop etcd now"));
    step = Optional.of(EtcdSwitch.AWAITING_SHUTDOWN);
    assertThat(completes(steps)).isFalse();
    assertThat(lines).filteredOn(it -> it.startsWith("stop etcd now")).hasSize(1);

    takeOver();
    assertThat(completes(steps)).isTrue();
    assertThat(versions).as("etcd's credentials").isEmpty();
    assertThat(completes(switching(false))).isTrue();
  }

  @Test
  void switchDoesNotStartAgainAfterAnUndo() throws Exception {
    Steps.Step steps = switching(false);
    assertThat(completes(steps)).isFalse();
    assertThat(completes(undo())).isTrue();

    assertThatThrownBy(() -> completes(steps)).hasMessageContaining("was undone");
    assertThat(role).isEqualTo(StandbyStatus.STANDBY);
  }

  @Test
  void onlyALastingRefusalEndsTheSwitch() throws Exception {
    Steps.Step steps = switching(false);
    state = Copying.REFUSED;
    assertThat(completes(steps)).isFalse();
    nanos += Duration.ofSeconds(5).toNanos();

    assertThatThrownBy(() -> completes(steps)).hasMessage("the leader's words");
  }

  @Test
  void aForcedSwitchOutlastsARefusal() throws Exception {
    Steps.Step steps = switching(true);
    state = Copying.REFUSED;
    assertThat(completes(steps)).isFalse();
    nanos += Duration.ofSeconds(10).toNanos();

    assertThat(completes(steps)).isFalse();
  }

  @Test
  void aSwitchIsNotForcedBeforeTheFirstCopy() {
    delay = Optional.empty();

    assertThatThrownBy(() -> completes(switching(true))).hasMessageContaining("copied nothing");
    assertThat(role).isEqualTo(StandbyStatus.STANDBY);
  }

  @Test
  void aLeaderWithoutAccessGetsItAndForcesOnlyUntilTheUndo() throws Exception {
    versions.remove("a");
    assertThat(completes(switching(true))).isFalse();
    assertThat(versions).isEqualTo(Map.of("a", "v-forced", "b", "v"));

    assertThat(completes(undo())).isTrue();
    assertThat(versions).isEqualTo(Map.of("a", "v", "b", "v"));
  }

  @Test
  void theStandbyOfARaftClusterIsNotPromoted() {
    step = Optional.empty();

    assertThatThrownBy(() -> completes(switching(false))).hasMessageContaining("not an etcd");
    assertThat(role).isEqualTo(StandbyStatus.STANDBY);
  }

  @Test
  void undoDoesNotSucceedWhileEtcdRefusesWrites() throws Exception {
    step = Optional.of(EtcdSwitch.UNDOING);
    assertThat(completes(undo())).isFalse();
    step = Optional.of(EtcdSwitch.NONE);
    alarms = new Answer.Unreachable<>("etcd is down");
    assertThat(completes(undo())).isFalse();
    alarms = new Answer.Ok<>(new EtcdMoveApi.EtcdAlarms(List.of("NOSPACE")));
    assertThatThrownBy(() -> completes(undo())).hasMessageContaining("NOSPACE");
  }

  @Test
  void undoDoesNotRepeatWhatTheLeaderSaidAboutTheSwitch() throws Exception {
    step = Optional.of(EtcdSwitch.UNDOING);

    assertThat(completes(undo())).isFalse();
    assertThat(lines).containsOnly("waiting: the leader is removing its alarm from etcd");
  }

  @Test
  void undoAfterTheTakeOverNamesTheWayBack() {
    takeOver();

    assertThatThrownBy(() -> completes(undo())).hasMessageContaining("raft-node export");
  }

  @Test
  void statusShowsTheDelayAndAVoterWithoutAccess() throws Exception {
    versions.remove("b");

    assertThat(completes(new StatusReport(members(), lines::add))).isTrue();
    assertThat(lines)
        .contains("delay: 7 ms, 3 revisions")
        .anyMatch(it -> it.startsWith("warning: b has no access"));
  }

  @Test
  void onlyAnExplicitAcceptanceLetsARiskySwitchBegin() throws Exception {
    check =
        new EtcdCheckResult(
            "checked",
            List.of(new EtcdCheckResult.Finding(EtcdCheckResult.Finding.RISK, "a hole")),
            Optional.of("risk-1"));
    assertThatThrownBy(() -> completes(switching(false))).hasMessageContaining("--accept-risk");
    assertThatThrownBy(() -> completes(switching(true))).hasMessageContaining("--accept-risk");
    assertThat(role).isEqualTo(StandbyStatus.STANDBY);
    assertThat(lines).contains("risk: a hole");

    acceptsRisk = true;
    assertThat(completes(switching(false))).isFalse();
    assertThat(asked).contains(new StandbyStatus.Confirmation("risk-1", true));
    assertThat(role).isEqualTo(StandbyStatus.PROMOTING);
  }

  @Test
  void confirmFailsIfItsCodeIsOutdatedOrTheLeaderAsksAgain() throws Exception {
    var question = Optional.of(new StandbyStatus.Confirmation("shutdown-2", false));
    asked = question;
    assertThatThrownBy(
            () -> completes(new ConfirmSteps(members(), "shutdown-1", lines::add, () -> nanos)))
        .hasMessageContaining("does not ask for shutdown-1");

    var steps = new ConfirmSteps(members(), "shutdown-2", lines::add, () -> nanos);
    assertThat(completes(steps)).isFalse();
    asked = question;
    assertThatThrownBy(() -> completes(steps)).hasMessageContaining("rejected");
  }

  private void takeOver() {
    role = StandbyStatus.PRIMARY;
    promotion = Optional.of(new StandbyStatus.Promotion(revision, true, true));
  }

  private Steps.Step follow() {
    return new FollowSteps(members(), ETCD, lines::add, () -> nanos);
  }

  private Steps.Step switching(boolean forced) {
    return new SwitchSteps(members(), forced, acceptsRisk, lines::add, () -> nanos);
  }

  private Steps.Step undo() {
    return new UndoSteps(members(), lines::add, () -> nanos);
  }

  private boolean completes(Steps.Step steps) throws Steps.Failure {
    for (int i = 0; i < 5; i++) {
      try {
        if (steps.take()) {
          return true;
        }
      } catch (Steps.NotYet e) {
        lines.add("waiting: " + e.getMessage());
      }
    }
    return false;
  }

  private Members members() {
    return new Members(Set.of("b"), this::api);
  }

  private EtcdMoveApi api(String name) {
    return (EtcdMoveApi)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {EtcdMoveApi.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "status" -> new Answer.Ok<>(status(name));
                  case "etcdAlarms" -> alarms;
                  case "checkEtcd" -> new Answer.Ok<>(check);
                  default -> new Answer.Ok<>(change(name, arguments[0]));
                });
  }

  private AdminResult.Standby change(String name, Object request) {
    switch (request) {
      case AdminRequest.Confirm confirm ->
          asked = Optional.of(new StandbyStatus.Confirmation(confirm.code(), true));
      case AdminRequest.Follow _ -> role = StandbyStatus.STANDBY;
      case AdminRequest.Promote _ -> role = StandbyStatus.PROMOTING;
      case AdminRequest.SetPrimaryAccess set ->
          set.access()
              .ifPresentOrElse(it -> versions.put(name, it.version()), () -> versions.remove(name));
      case AdminRequest.SharePrimaryAccess share -> {
        var held = PrimaryAccess.of(Objects.requireNonNull(versions.get(name)), ETCD.endpoints());
        versions.put(
            share.receiver().name(), AccessVersions.withForce(held, share.forced()).version());
      }
      default -> throw new AssertionError(request);
    }
    return new AdminResult.Standby(false, standby(name));
  }

  private StandbyStatus standby(String name) {
    var copying =
        new Copying(
            state,
            "the leader's words",
            delay,
            3,
            step.map(it -> new EtcdSwitch(it, false, Optional.empty(), asked)),
            Optional.empty());
    return new StandbyStatus(
        role,
        1,
        1,
        Optional.ofNullable(versions.get(name)),
        Optional.of(copying).filter(_ -> !role.equals(StandbyStatus.PRIMARY)),
        promotion,
        Optional.empty());
  }

  private NodeStatus status(String name) {
    List<Member> voters = List.of(new Member("a", ID), new Member("b", ID));
    return Statuses.withStandby(
        new NodeStatusBuilder(
                new Member(name, ID), NodeStatus.ACTIVE, name.equals("a") ? "leader" : "follower")
            .cluster(
                Optional.of(ID),
                new ConfigurationView(1, true, voters, List.of(), List.of(), List.of()))
            .term(1, Optional.of(voters.getFirst()))
            .revision(revision)
            .level(FeatureLevel.HIGHEST, FeatureLevel.HIGHEST)
            .build(),
        standby(name));
  }
}
