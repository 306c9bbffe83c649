package sys.storage.harness.lab.livepage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import sys.storage.harness.simulation.display.recording.Camera;
import sys.storage.harness.simulation.script.Fact;
import sys.storage.harness.simulation.script.FlowStep;
import sys.storage.harness.simulation.script.MachineStep;
import sys.storage.harness.simulation.script.NetworkStep;
import sys.storage.harness.simulation.script.OperatorStep;
import sys.storage.harness.simulation.script.Parser;
import sys.storage.harness.simulation.script.Printer;
import sys.storage.harness.simulation.script.Scenario;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.script.play.Audience;
import sys.storage.harness.simulation.script.play.Player;
import sys.storage.harness.simulation.script.play.World;
import sys.storage.harness.simulation.world.client.ClientWatch;
import sys.storage.harness.simulation.world.timeline.Timeline;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Claim;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Part;

/**
 * One of the two simulated clusters. Each click extends the cluster's scenario, and every visible
 * state of the run is recorded.
 */
final class ClusterRun implements AutoCloseable {

  private static final String INTRODUCTION =
      """
      # A run of the page "What does joint consensus buy you?" (make live).
      # k1 is k on the page, and the values 1, 2, 3 are a, b, c.

      """;

  /** Starts three members with member 2 as the leader. The timing models an inter-city network. */
  private static final String BEGINNING =
      """
      seed 1
      operator 3
      option election-timeout 600ms
      option heartbeat-interval 100ms
      option network-fastest 10ms
      option network-slowest 10ms
      until settled within 60s
      transfer demo-2 at demo-0
      until leader demo-2 within 5s
      until settled within 10s
      """;

  private static final Set<Part> JOINING = Set.of(Part.BLANK, Part.LEARNER);

  /** A time by which the setup in {@link #BEGINNING} has finished. */
  private static final long BEGIN_NANOS = 10_000_000_000L;

  private final Timeline timeline = new Timeline();
  private final Camera camera = new Camera();
  private final Player player;
  private final Scenario beginning;
  private final List<FlowStep.At> steps = new ArrayList<>();
  private final Clients clients;
  private final List<Moment> moments = new ArrayList<>();
  private final SafetyMode mode;

  ClusterRun(SafetyMode mode) {
    this.mode = mode;
    Scenario safe = Parser.parse(BEGINNING);
    beginning = new Scenario(safe.setting().withSafetyMode(mode), safe.steps());
    player =
        new Player(
            beginning.setting(),
            timeline,
            new Audience(camera.probe(), ClientWatch.NONE, _ -> {}),
            _ -> {});
    beginning.steps().forEach(step -> player.perform(step, "the beginning"));
    timeline.advanceTo(BEGIN_NANOS);
    clients = new Clients(player, camera, this::perform);
    look();
  }

  /** Returns the virtual time from which the user can act. */
  long beginNanos() {
    return BEGIN_NANOS;
  }

  long nowNanos() {
    return timeline.nowNanos();
  }

  /** Returns the time of the latest visible change. */
  long lastChangeNanos() {
    return moments.getLast().frame().atNanos();
  }

  /** Returns whether the operator is idle, no member is still joining, and no client is waiting. */
  boolean isSettled() {
    Moment now = moments.getLast();
    return player.holds(new Fact.Settled())
        && now.frame().members().stream().allMatch(it -> !JOINING.contains(it.part()))
        && now.requests().stream().allMatch(it -> it.answeredBy().isPresent());
  }

  /** Runs the simulation up to and including the given time. */
  void playUntil(long nanos) {
    while (timeline.nextNanos() <= nanos) {
      timeline.step();
      boolean isMomentOver = timeline.nextNanos() > timeline.nowNanos();
      if (isMomentOver && (clients.areDue(timeline.nowNanos()) || camera.isDue(player.world()))) {
        look();
      }
    }
    timeline.advanceTo(nanos);
  }

  private void look() {
    clients.look(frame());
    ClusterDisplayFrame frame = frame();
    var moment = new Moment(frame, clients.requests(frame), clients.linearizable());
    if (moments.isEmpty() || moment.differs(moments.getLast())) {
      moments.add(moment);
    }
  }

  private ClusterDisplayFrame frame() {
    return camera.take(player.world(), timeline.nowNanos());
  }

  private void perform(Step step) {
    var timed = new FlowStep.At(Duration.ofNanos(timeline.nowNanos()), step);
    steps.add(timed);
    player.perform(timed, "step " + steps.size());
  }

  /** Advances to the time of a click, which must not be in the past, and applies the click. */
  void press(Click click) {
    playUntil(click.atNanos());
    switch (click.button()) {
      case Button.Write() -> clients.write(frame());
      case Button.Read() -> clients.read(frame());
      case Button.Scale(int members) -> perform(new OperatorStep.Scale(members));
      case Button.Cut(List<Integer> gaps) -> {
        perform(new NetworkStep.Heal());
        if (!gaps.isEmpty()) {
          perform(new NetworkStep.Partition(sides(gaps)));
        }
      }
      case Button.KillLeader() ->
          frame().claims().stream()
              .filter(Claim::leads)
              .forEach(claim -> perform(kill(claim.member())));
      case Button.Start() ->
          frame().members().stream()
              .filter(member -> member.part() == Part.DOWN)
              .forEach(it -> perform(new MachineStep.Start(Clients.pod(it.number()))));
      case Button.Wipe(int member) ->
          frame().members().stream()
              .filter(it -> it.number() == member)
              .forEach(_ -> perform(new MachineStep.Wipe(Clients.pod(member))));
    }
    look();
  }

  private static Step kill(int member) {
    return new MachineStep.Kill(Clients.pod(member), Optional.empty());
  }

  private static List<List<String>> sides(List<Integer> gaps) {
    var sides = new ArrayList<List<String>>();
    int from = 0;
    for (int gap :
        IntStream.concat(gaps.stream().mapToInt(it -> it), IntStream.of(Button.MOST_MEMBERS))
            .toArray()) {
      sides.add(IntStream.range(from, gap).mapToObj(Clients::pod).toList());
      from = gap;
    }
    return sides;
  }

  long hash() {
    return player.report().hash();
  }

  SafetyMode mode() {
    return mode;
  }

  List<Moment> moments() {
    return List.copyOf(moments);
  }

  /**
   * Returns the run so far as a scenario file that {@code make simulate SCRIPT=file} can replay.
   */
  String scenario() {
    var all = new ArrayList<>(beginning.steps());
    all.addAll(steps);
    all.addAll(expected());
    return INTRODUCTION + Printer.print(new Scenario(beginning.setting(), all));
  }

  /** Returns steps that assert that a replay ends with the same outcomes. */
  private List<Step> expected() {
    var facts = new ArrayList<Fact>();
    clients.told().forEach(it -> facts.add(new Fact.OutcomeIs(it.client(), it.outcome())));
    if (clients.linearizable().equals(Optional.of(false))) {
      facts.add(new Fact.Violated(World.LINEARIZABILITY));
    }
    long last = steps.isEmpty() ? BEGIN_NANOS : steps.getLast().time().toNanos();
    var all = new ArrayList<Step>();
    all.add(new FlowStep.Run(Duration.ofNanos(nowNanos() - last)));
    facts.forEach(fact -> all.add(new FlowStep.Expect(fact)));
    return all;
  }

  @Override
  public void close() {
    player.end();
  }
}
