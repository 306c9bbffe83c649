package sys.storage.raftcluster.operator.model;

import static sys.storage.raftcluster.api.Annotations.FORCE_NEW_CLUSTER;
import static sys.storage.raftcluster.api.Annotations.REPLACE_MEMBER;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import sys.storage.harness.model.Specs;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.HoldReason;

/**
 * One cluster from its creation, under incidents, to the end: then everything is well again, nobody
 * asks for anything new, and it must become what was asked for last (eventually stable
 * reconciliation, the property of Anvil, OSDI 2024).
 */
public final class Sequence {

  private static final int LIMIT = 250;
  private static final int HEAL_AFTER_SECONDS = 3;

  private final World world;
  private final Run run;
  private final Disturbances disturbances;
  private final NodeDisturbances nodes;
  private int replicas = 3;
  private int gibibytes = 1;
  private String storageClass = "";
  private boolean replaceVolumes;
  private boolean paused;
  private boolean retain;
  private boolean healing;
  private int staleFor;
  private int passes;

  /** Begins before the cluster exists, with an operator that may not read Nodes. */
  public Sequence() {
    this(Layout.ONE_NODE);
  }

  private Sequence(Layout layout) {
    world = new World(Specs.replicas(replicas), layout);
    run = new Run(world);
    disturbances = new Disturbances(world);
    nodes = new NodeDisturbances(world, disturbances);
    world.startSteps = 1;
    world.raft.traffic = true;
  }

  /** Begins with three running voters, for which healing has just been turned on. */
  public static Sequence on(Layout layout) {
    Sequence sequence = minimalOn(layout);
    sequence.strike(new Incident.Healing(true));
    return sequence;
  }

  /** Begins with three running voters and a minimal spec. */
  public static Sequence minimalOn(Layout layout) {
    var sequence = new Sequence(layout);
    sequence.world.informers.showNodes(true);
    sequence.settle();
    return sequence;
  }

  /**
   * Plays the incidents and waits for peace.
   *
   * @throws Broken when a rule does not hold
   */
  public void play(List<Incident> incidents) {
    incidents.forEach(this::strike);
    letAnOutageLast();
    makePeace();
    if (replicas == 0) {
      fallAsleep();
      replicas = 3;
      specify();
    }
    settle();

    isAsSpecified();
    isQuiet();
  }

  /** Few random outages outlast the time that the status allows them. */
  private void letAnOutageLast() {
    run.callFaults.calm();
    for (int minutes : List.of(1, 12)) {
      if (world.raft.leader.isEmpty()) {
        pass(3);
        world.now = world.now.plus(Duration.ofMinutes(minutes));
        pass();
      }
    }
  }

  public World world() {
    return world;
  }

  /** How many passes the operators have made. */
  public int passes() {
    return passes;
  }

  private void strike(Incident incident) {
    switch (incident) {
      case Incident.Passes(int count) -> pass(count);
      case Incident.Replicas(int wanted) -> {
        replicas = wanted;
        specify();
      }
      case Incident.Storage(int wanted) -> {
        if (wanted > gibibytes) { // the API server refuses to make it smaller
          world.met(Rare.STORAGE_GROWN);
          gibibytes = wanted;
          specify();
        }
      }
      case Incident.Volumes(String wantedClass, int size, boolean replace) -> {
        gibibytes = replace || replaceVolumes ? size : Math.max(size, gibibytes);
        storageClass = wantedClass;
        replaceVolumes = replace;
        specify();
      }
      case Incident.Paused(boolean now) -> {
        if (now && world.isJoint()) {
          world.met(Rare.PAUSED_IN_JOINT);
        }
        paused = now;
        specify();
      }
      case Incident.RetainStorage(boolean now) -> {
        retain = now;
        specify();
      }
      case Incident.Healing(boolean on) -> {
        healing = on;
        specify();
      }
      case Incident.Series(List<Incident> incidents) -> incidents.forEach(this::strike);
      case Incident.OfNodes ofNodes -> nodes.strike(ofNodes);
      case Incident.NewTemplate(boolean runs) -> newTemplate(runs);
      case Incident.Replace(int ordinal) -> {
        world.met(Rare.REPLACED);
        world.annotate(REPLACE_MEMBER, Optional.of(world.names.pod(ordinal)));
      }
      case Incident.ForceNewCluster(int ordinal, var others) -> forceNewCluster(ordinal, others);
      case Incident.ScaleByHand(int count) -> disturbances.scaleByHand(count);
      case Incident.Wipe(int ordinal) -> world.wipe(ordinal);
      case Incident.DeleteClaimUnderPod(int ordinal) -> disturbances.deleteClaimUnderPod(ordinal);
      case Incident.Drain(int ordinal, int pods) ->
          IntStream.range(ordinal, ordinal + pods).forEach(disturbances::evict);
      case Incident.Crash(int ordinal) -> disturbances.crash(ordinal);
      case Incident.LosePod(int ordinal) -> disturbances.losePod(ordinal);
      case Incident.NoRoom(int ordinal) -> world.unschedulable.add(ordinal);
      case Incident.CutOff(int ordinal) -> disturbances.cutOff(ordinal);
      case Incident.Silence(int ordinal) -> world.silence(ordinal);
      case Incident.MoveLeader(int choice) -> world.moveLeader(choice);
      case Incident.Recover _ -> world.recoverAll();
      case Incident.StaleWorkload(int count) -> {
        world.informers.freezeWorkload();
        staleFor = Math.max(staleFor, count);
      }
      case Incident.StaleClaims(int count) -> {
        world.informers.freezeClaims();
        staleFor = Math.max(staleFor, count);
      }
      case Incident.Trip(int call, CallFault callFault) -> run.callFaults.plan(call, callFault);
      case Incident.Meanwhile(int call, Incident then) ->
          run.callFaults.freeze(
              call,
              () -> {
                world.met(Rare.WORLD_MOVED_ON);
                strike(then);
              });
      case Incident.Overtaken(int call, Incident then, int count) ->
          run.callFaults.freeze(
              call,
              () -> {
                world.met(Rare.OVERTAKEN);
                run.epoch++;
                strike(then);
                pass(count);
              });
    }
  }

  private void specify() {
    if (world.isJoint()) {
      world.met(Rare.SPECIFIED_IN_JOINT);
    }
    RaftClusterSpec spec = Specs.asked(replicas, gibibytes, paused, retain);
    if (asksForVolumes()) {
      spec =
          Specs.edited(
              spec, Map.of("storageClassName", storageClass, "replaceVolumes", replaceVolumes));
    }
    world.specify(healing ? Specs.healing(spec, HEAL_AFTER_SECONDS) : spec);
  }

  private boolean asksForVolumes() {
    return replaceVolumes || !storageClass.isEmpty();
  }

  private void newTemplate(boolean runs) {
    world.newTemplate();
    if (!runs) {
      world.hopeless.add(world.revision());
    }
  }

  private void forceNewCluster(int ordinal, Incident.Others others) {
    List<Integer> away = world.claims.keySet().stream().filter(it -> it != ordinal).toList();
    switch (others) {
      case AS_THEY_ARE -> {}
      case DOWN -> away.forEach(disturbances::crash);
      case NODES_DEAD -> {
        nodes.killAllBut(ordinal);
        pass(FakeNodes.NOT_READY_AFTER);
      }
      case SPLIT_OFF -> {
        disturbances.cutOff(ordinal);
        away.forEach(world::silence);
      }
    }
    world.annotate(FORCE_NEW_CLUSTER, Optional.of(world.recoveryOrder(world.names.pod(ordinal))));
  }

  private void pass(int count) {
    for (int i = 0; i < count; i++) {
      pass();
    }
  }

  private Optional<Action> pass() {
    passes++;
    noteStale();
    Optional<Action> done = run.pass();
    if (done.isPresent() && done.get() instanceof Action.Hold(HoldReason reason, var _, var _)) {
      if (reason == HoldReason.SCALE_IN_REFUSED) {
        world.met(Rare.SCALE_IN_REFUSED);
      } else if (reason == HoldReason.RESTART_DEFERRED) {
        world.met(Rare.RESTART_DEFERRED);
      } else if (reason == HoldReason.RECOVERY_REFUSED) {
        world.met(Rare.RECOVERY_REFUSED);
        world.annotate(FORCE_NEW_CLUSTER, world.orderThatWasLost());
      }
    }
    return done;
  }

  private void noteStale() {
    if (world.informers.showAnOlderWorkload()) {
      world.met(Rare.STALE_WORKLOAD);
    }
    if (world.informers.showOlderClaims()) {
      world.met(Rare.STALE_CLAIMS);
    }
    if (--staleFor <= 0) {
      world.informers.catchUp();
    }
  }

  /** Nothing goes wrong any more, and what only a person can decide is decided. */
  private void makePeace() {
    run.callFaults.calm();
    world.recoverAll();
    if (world.hopeless.contains(world.revision())) {
      newTemplate(true);
    }
    world.annotate(REPLACE_MEMBER, Optional.empty());
    world.annotate(FORCE_NEW_CLUSTER, world.orderThatWasLost());
    world.wipeForeign();
    if (!healsByItself()) {
      world.wipeAll(claim -> claim.destroyed);
    }
    paused = false;
    retain = false;
    if (asksForVolumes()) {
      storageClass = storageClass.equals(FakeStorage.MISSING) ? "fast" : storageClass;
      replaceVolumes = true;
      replicas = Math.max(3, replicas);
    }
    if (replicas < 3 && world.claims.values().stream().anyMatch(claim -> claim.terminating)) {
      replicas = 3; // such a disk is replaced first, and one or two voters cannot spare it
    }
    specify();
  }

  /**
   * Whether healing has to replace a destroyed volume: all other voters must be able to recover.
   */
  private boolean healsByItself() {
    return world.informers.showsNodes()
        && world.voters().size() >= 3
        && replicas >= world.voters().size()
        && world.claims.values().stream().filter(claim -> claim.destroyed).count() == 1
        && world.claims.values().stream().noneMatch(claim -> claim.terminating)
        && world.claims.values().stream()
            .map(claim -> claim.member)
            .toList()
            .containsAll(world.raft.voters());
  }

  private void fallAsleep() {
    for (int i = 0; i < LIMIT; i++) {
      if (pass().filter(Sequence::isSleep).isPresent() && world.podCount() == 0) {
        return;
      }
    }
    throw new Broken("EventuallySleeps", "not after %d passes; %s".formatted(LIMIT, world));
  }

  private static boolean isSleep(Action action) {
    return action instanceof Action.Hold(HoldReason reason, var _, var _)
        && reason == HoldReason.HIBERNATED;
  }

  /** A recovery that began under retainStorage may end after the peace, and leaves the claims. */
  private boolean asksForRetainedClaims(Action action) {
    return action instanceof Action.Hold(HoldReason reason, String text, var _)
        && reason == HoldReason.FOREIGN_DATA
        && (text.contains("cannot keep it")
            || run.actions.stream()
                .anyMatch(it ->
                    it instanceof Action.Annotate note
                        && note.text().contains("retainStorage is true")));
  }

  private void settle() {
    for (int i = 0; i < LIMIT; i++) {
      boolean calm = isCalm();
      Optional<Action> done = pass();
      if (done.filter(this::asksForRetainedClaims).isPresent()) {
        world.wipeForeign();
        world.wipeAll(
            claim -> done.toString().contains("claim data-" + claim.member.name() + " may hold"));
      }
      boolean nothingToDo = done.filter(action -> action instanceof Action.Settled).isPresent();
      if (nothingToDo && calm && world.status().phase() == Phase.READY) {
        return;
      }
    }
    throw new Broken(
        "EventuallySettles",
        "not after %d passes; last: %s; %s"
            .formatted(
                LIMIT,
                run.actions.subList(Math.max(0, run.actions.size() - 4), run.actions.size()),
                world));
  }

  /**
   * Whether time alone gives the operator no further reason to move a voter or to update the
   * status.
   */
  private boolean isCalm() {
    return world.nodes.layout.equals(Layout.ONE_NODE)
        || (world.nodes.all.stream()
                .allMatch(node ->
                    node.ready && node.since.plusSeconds(HEAL_AFTER_SECONDS).isBefore(world.now))
            && world.pods.values().stream().allMatch(pod -> pod.reportsIn == 0)
            && world.raft.voters().stream().allMatch(world::holdsEverything));
  }

  private void isAsSpecified() {
    List<String> wanted = IntStream.range(0, replicas).mapToObj(world.names::pod).toList();
    require("voters", world.voters(), wanted);
    require("learners", world.learners(), List.of());
    require(
        "live voters",
        world.raft.voters().stream().filter(world::isLive).map(MemberId::name).toList(),
        wanted);
    require("pods", world.podCount(), replicas);
    require("probe", world.storage.hasProbe(), false);
    require(
        "claims that have not moved",
        world.claims.values().stream().filter(it -> it.isToMove(world.spec())).count(),
        0L);
    require("claims left over", world.leftOver(), List.of());
    require("budget", world.maxUnavailable(), Optional.of(Math.max(1, (replicas - 1) / 2)));
    require("phase", world.status().phase(), Phase.READY);
    require(
        "outdated pods",
        world.pods.values().stream().filter(pod -> pod.revision < world.revision()).count(),
        0L);
    require(
        "claims that are too small",
        world.claims.values().stream().filter(it -> it.bytes < (long) gibibytes << 30).count(),
        0L);
  }

  private void require(String what, Object found, Object wanted) {
    if (!found.equals(wanted)) {
      throw new Broken(
          "SettledIsAsSpecified", "%s: %s instead of %s; %s".formatted(what, found, wanted, world));
    }
  }

  private void isQuiet() {
    pass();
    if (!healing || world.informers.showsNodes()) {
      world.rules.verdicts.require("SettledIsCurrent", ToolVerdict.CURRENT);
    }
    int writes = world.writes.count();
    pass(2);
    if (world.writes.count() != writes) {
      throw new Broken(
          "SettledIsQuiet",
          "%d writes at rest; %s".formatted(world.writes.count() - writes, world));
    }
  }
}
