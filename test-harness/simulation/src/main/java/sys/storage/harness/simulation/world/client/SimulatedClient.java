package sys.storage.harness.simulation.world.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.harness.simulation.invariant.ReadYourWrites;
import sys.storage.harness.simulation.invariant.WritesAreSentOnce;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.harness.simulation.world.cluster.SimulatedCluster;
import sys.storage.harness.simulation.world.node.Machine;
import sys.storage.harness.simulation.world.node.Reading;
import sys.storage.harness.simulation.world.node.RegisterMachine;
import sys.storage.harness.simulation.world.node.SimulatedMember;
import sys.storage.harness.simulation.world.node.SimulatedStore;
import sys.storage.harness.simulation.world.node.Write;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.RetryableRefusal;

/**
 * A client that runs one operation at a time, and retries it with the same sequence number until it
 * is answered. It contacts the leader if it knows one, and otherwise a random member. Sometimes it
 * starts at a random member and keeps retrying there, so that it reaches stale leaders.
 */
public final class SimulatedClient implements BackgroundClient {

  private static final Operation IDLE = new Operation.None();
  private static final double LATE_SHARE = 0.02;

  /** The probability that a client gives up on its chosen member after a timeout. */
  private static final double PATIENCE_ENDS_SHARE = 0.2;

  /**
   * A client waits longer for its last operation after this many timeouts. Otherwise impatient
   * clients can keep a slow cluster so busy with retries that every answer comes too late.
   */
  private static final int TIMEOUTS_PER_BACK_OFF = 20;

  private final String name;
  private final SimulatedCluster cluster;
  private final ClientOptions options;
  private final Acknowledgements acknowledgements;
  private final ReadYourWrites ownWrites;
  private final WritesAreSentOnce sentOnce;
  private final ClientWatch watch;
  private final Draws draws;
  private final UUID session;
  private final List<Write> written = new ArrayList<>();
  private long sequence;
  private long attempt;
  private long timeoutsSinceStop;
  private long values;
  private long pauseNanos;
  private boolean stopped;
  private boolean calm;
  private boolean stays;
  private Optional<String> leader = Optional.empty();
  private Operation operation = IDLE;

  private sealed interface Operation {

    record None() implements Operation {}

    record Put(Write write, OperationStart begun) implements Operation {
      @Override
      public String toString() {
        return "put k%d=%d".formatted(write.key(), write.value());
      }
    }

    record Read(int key, boolean lease, OperationStart begun) implements Operation {
      @Override
      public String toString() {
        return (lease ? "lease-read k" : "read k") + key;
      }
    }
  }

  public SimulatedClient(
      String name,
      SimulatedCluster cluster,
      ClientOptions options,
      Acknowledgements acknowledgements,
      ReadYourWrites ownWrites,
      WritesAreSentOnce sentOnce,
      ClientWatch watch,
      Draws draws) {
    this.name = name;
    this.cluster = cluster;
    this.options = options;
    this.acknowledgements = acknowledgements;
    this.ownWrites = ownWrites;
    this.sentOnce = sentOnce;
    this.watch = watch;
    this.draws = draws;
    this.session = new UUID(draws.nextLong(), draws.nextLong());
  }

  @Override
  public void start() {
    cluster.timeline().after(think(), this::begin);
  }

  @Override
  public void calmDown(long nanos) {
    pauseNanos = nanos;
    calm = true;
    stays = false;
  }

  private long think() {
    return pauseNanos + draws.between(0, options.thinkNanos());
  }

  @Override
  public void stop() {
    stopped = true;
  }

  /** Whether no operation waits for an answer. */
  @Override
  public boolean isIdle() {
    return stopped && operation.equals(IDLE);
  }

  private void begin() {
    if (stopped) {
      operation = IDLE;
      return;
    }
    if (!written.isEmpty() && draws.chance(LATE_SHARE)) {
      repeatLate(draws.pick(written));
    }
    int key = draws.below(RegisterMachine.KEYS);
    if (draws.chance(options.readFraction())) {
      boolean lease = draws.chance(options.leaseFraction());
      operation = new Operation.Read(key, lease, acknowledgements.reads());
    } else {
      int padding = draws.below(options.maxPaddingBytes() + 1);
      var write = new Write(session, ++sequence, key, ++values, padding);
      operation = new Operation.Put(write, acknowledgements.writes(write));
      written.add(write);
    }
    stays = !calm && draws.chance(options.wanderFraction());
    if (stays) {
      leader = Optional.of(anyNode());
    }
    watch.began(name, operation.toString());
    ask();
  }

  /** Sends a late duplicate of a write that was already answered. */
  private void repeatLate(Write write) {
    String node = leader.orElseGet(this::anyNode);
    cluster
        .network()
        .carry(
            name,
            node,
            () -> cluster.machine(node).serve(member -> proposeDuplicate(member, write)));
  }

  private void ask() {
    long asked = ++attempt;
    Operation current = operation;
    String node = leader.orElseGet(this::anyNode);
    cluster.network().carry(name, node, () -> arrive(cluster.machine(node), current, asked));
    cluster
        .timeline()
        .after(
            options.timeoutNanos() * (1 + timeoutsSinceStop / TIMEOUTS_PER_BACK_OFF),
            () -> {
              if (attempt == asked) {
                timeoutsSinceStop += stopped ? 1 : 0;
                if (!stays || draws.chance(PATIENCE_ENDS_SHARE)) {
                  stays = false;
                  leader = Optional.empty();
                }
                ask();
              }
            });
  }

  private String anyNode() {
    List<Machine> all = List.copyOf(cluster.machines());
    return draws.pick(all).name();
  }

  // The member's side.

  /** Bypasses the store, so that the core also receives proposals while it does not lead. */
  private void proposeDuplicate(SimulatedMember member, Write write) {
    sentOnce.requested(write);
    member.propose(write.encode(), _ -> {});
  }

  private void arrive(Machine machine, Operation current, long asked) {
    machine.serve(member -> {
      // A draw would change the replay of scenarios that do not set this option.
      if (options.forwardFraction() > 0 && draws.chance(options.forwardFraction())) {
        serve(member, current, Duration.ofNanos(options.timeoutNanos()), asked);
      } else if (member.status().role() == Role.LEADER) {
        serve(member, current, Duration.ZERO, asked);
      } else {
        refuse(member, asked);
      }
    });
  }

  private void serve(SimulatedMember member, Operation current, Duration leaderWait, long asked) {
    SimulatedStore store = member.store();
    switch (current) {
      case Operation.None() -> {}
      case Operation.Put put -> {
        sentOnce.requested(put.write());
        store.execute(put.write(), leaderWait, result -> executed(member, put, result, asked));
      }
      case Operation.Read read ->
          store.read(
              read.key(),
              read.lease(),
              leaderWait,
              result ->
                  result.ifPresentOrElse(
                      seen -> found(member, read, seen, asked), () -> refuse(member, asked)));
    }
  }

  private void executed(
      SimulatedMember member, Operation.Put put, CommandResult result, long asked) {
    switch (result) {
      case CommandResult.Executed(long index, byte[] _) -> {
        ownWrites.acknowledges(member, index);
        answer(
            member,
            asked,
            () -> acknowledgements.written(member.id().name(), put.write(), index, put.begun()),
            "index " + index);
      }
      case RetryableRefusal _ -> {
        sentOnce.refused(member.id(), put.write());
        refuse(member, asked);
      }
      case CommandResult.Unknown _ -> answer(member, asked, Optional.empty());
    }
  }

  private void found(SimulatedMember member, Operation.Read read, Reading seen, long asked) {
    String node = member.id().name();
    answer(
        member,
        asked,
        () -> acknowledgements.read(node, read.key(), seen.value(), seen.index(), read.begun()),
        "%d, index %d".formatted(seen.value(), seen.index()));
  }

  private void refuse(SimulatedMember member, long asked) {
    answer(
        member,
        asked,
        member.status().leader().filter(id -> !id.equals(member.id())).map(MemberId::name));
  }

  // The client's side.

  /** The operation has succeeded. */
  private void answer(SimulatedMember member, long asked, Runnable note, String answer) {
    String node = member.id().name();
    cluster
        .network()
        .carry(
            node,
            name,
            () -> {
              if (attempt == asked) {
                attempt++;
                leader = Optional.of(node);
                note.run();
                watch.answered(name, answer + " at " + node);
                cluster.timeline().after(think(), this::begin);
              }
            });
  }

  /** The operation has to be repeated. */
  private void answer(SimulatedMember member, long asked, Optional<String> elsewhere) {
    cluster
        .network()
        .carry(
            member.id().name(),
            name,
            () -> {
              if (attempt == asked) {
                long again = ++attempt;
                leader = elsewhere;
                cluster
                    .timeline()
                    .after(
                        draws.skewed(1_000_000, options.thinkNanos() + 1_000_000),
                        () -> {
                          if (attempt == again) {
                            ask();
                          }
                        });
              }
            });
  }
}
