package sys.storage.harness.simulation.world.node;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.SafetyMode;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.ConfigurationEntry;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.configuration.StaticPeers;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.admin.AdminOperations;
import sys.storage.raft.engine.admin.MemberStatusBuilder;
import sys.storage.raft.engine.member.FatalErrorHandler;
import sys.storage.raft.engine.member.MemberDependencies;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.SafetyViolations;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.StorageOptions;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.storage.directory.MemberLocation;

/** One process of the real server from start to end, without its network ports. */
public final class SimulatedProcess {

  private final Life life;
  private final DataDirectory directory;
  private final MemberOptions options;
  private final RaftNode node;
  private final RegisterMachine state;
  private final SimulatedStore store;
  private final SimulatedLanes lanes;
  private final Onlooker onlooker;
  private final MemberDependencies around;
  private final AdminOperations administration;

  SimulatedProcess(
      String name,
      MemberLocation place,
      Surroundings surroundings,
      NodeOptions setUp,
      Storage storage,
      LocalClock clock,
      RandomGenerator electionTimeouts,
      Draws draws)
      throws IOException {
    life = new Life(surroundings.timeline());
    options = memberOptions(setUp);
    SafetyMode mode = options.safetyMode();
    directory =
        DataDirectory.open(
            storage.disk(),
            Storage.ROOT,
            name,
            place,
            () ->
                mode == SafetyMode.UNSAFE_IDENTITY_REUSE
                    ? options.newIncarnation(name)
                    : new UUID(draws.nextLong(), draws.nextLong()));
    node = new RaftNode(directory, options);
    state = new RegisterMachine(id(), surroundings.probe());
    store =
        new SimulatedStore(
            node, state, new SimulatedLeaderAccess(name, life, surroundings, draws), life, clock);
    lanes = new SimulatedLanes(life, clock, storage, setUp, draws, _ -> stop());
    var violations = new SafetyViolations();
    onlooker =
        new Onlooker(
            id(),
            options.core(),
            life,
            surroundings.probe(),
            surroundings.timeline().hash(),
            violations);
    around =
        new MemberDependencies(
            lanes,
            electionTimeouts,
            state,
            messages -> messages.forEach(surroundings::send),
            onlooker,
            new Ending());
    administration =
        new AdminOperations(
            node,
            mode,
            member -> "http://%s:9090".formatted(member.name()),
            member -> surroundings.connects(id(), member),
            new MemberStatusBuilder(
                node,
                mode,
                violations,
                Optional::empty,
                () -> StandbyStatus.ORDINARY,
                Optional::empty,
                Optional::empty,
                Optional::empty,
                Optional::empty,
                Optional::empty));
    node.start(around);
    // A member behind a slow link is promised to catch up only while the volume has room.
    new SmallVolume(life, setUp)
        .watch(() -> node.member().filter(_ -> !surroundings.hasSlowLink()));
    store.start();
  }

  /** Disables the limits that depend on the volume, memory or other members in a real server. */
  private static MemberOptions memberOptions(NodeOptions options) {
    return new MemberOptions(
        options.core(),
        new StorageOptions(options.segmentBytes(), options.core().safetyMode() != SafetyMode.SAFE),
        HistoryLimits.DEFAULTS,
        Duration.ofNanos(options.snapshotIntervalNanos()),
        Long.MAX_VALUE,
        Long.MAX_VALUE,
        Integer.MAX_VALUE,
        Integer.MAX_VALUE,
        Duration.ofDays(1));
  }

  /** Ends the process on a fatal error, as a real server would. A broken invariant ends the run. */
  private final class Ending implements FatalErrorHandler {

    @Override
    public void storageFailed(Throwable cause) {
      stop();
    }

    @Override
    public void restartAs(String role) {
      stop();
    }

    @Override
    public void threadDied(Thread thread, Throwable cause) {
      throw new IllegalStateException(thread + " died", cause);
    }

    @Override
    public void invariantViolated(Throwable cause) {
      throw new IllegalStateException("an invariant is broken", cause);
    }
  }

  public MemberId id() {
    return directory.member();
  }

  /** The running member, or empty until the process has joined a cluster. */
  public Optional<SimulatedMember> member() {
    return node.member().map(running -> new SimulatedMember(running, state, onlooker, store));
  }

  public AdminOperations administration() {
    return administration;
  }

  SimulatedStore store() {
    return store;
  }

  Life life() {
    return life;
  }

  /**
   * Makes this process a member of a cluster whose log begins with this configuration, as if it had
   * been a member from the start.
   */
  public void join(UUID clusterId, Configuration configuration, long operatorEpoch) {
    byte[] payload = new ConfigurationEntry(configuration, operatorEpoch).encode();
    var first = Entry.create(1, 1, 0, Entry.Kind.CONFIGURATION, payload);
    // The commit index is 0: the entry is not known to be committed until the members all hold it.
    var hardState = new HardState(1, Optional.empty(), 0);
    try {
      NodeStorage.format(
              directory, clusterId, List.of(first), hardState, options.storage(), Runnable::run)
          .close();
      node.start(around);
    } catch (IOException failure) {
      throw new IllegalStateException("a fresh disk failed", failure);
    }
  }

  /**
   * Imposes a static list of voters. A process that has not joined a cluster becomes a member at
   * once.
   *
   * @param done receives the core's reply
   */
  public void impose(UUID clusterId, StaticPeers peers, Consumer<Reply> done) {
    if (options.safetyMode() != SafetyMode.UNSAFE_EARLY_VOTE) {
      return; // The server's port refuses the call.
    }
    try {
      node.joinWithoutLeader(clusterId);
    } catch (IOException failure) {
      stop();
      return;
    }
    member().ifPresent(running -> running.request(id -> new Event.ImposePeers(id, peers), done));
  }

  void receive(Message message) {
    node.receive(message);
  }

  /** Ends the process abruptly, whether it stops itself or is stopped from outside. */
  void stop() {
    if (!life.isOver()) {
      life.end();
      lanes.interrupt();
      onlooker.ended();
    }
  }
}
