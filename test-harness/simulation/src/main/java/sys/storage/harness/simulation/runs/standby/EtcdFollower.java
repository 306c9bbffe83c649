package sys.storage.harness.simulation.runs.standby;

import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.standby.etcd.EtcdReplicator;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/** A member that lags and restarts, and that runs the real {@link EtcdReplicator}. */
final class EtcdFollower implements LocalClusterAccess, AutoCloseable {
  private final World world;
  private final EtcdCopy cluster;
  private final EtcdCalls calls;
  private final Machine machine;
  private EtcdReplicator replicator;
  private boolean busy;
  private boolean shutdownConfirmed;

  EtcdFollower(World world, ModelEtcd etcd, EtcdCopy cluster) {
    this.world = world;
    this.cluster = cluster;
    this.calls = new EtcdCalls(world, etcd, cluster);
    this.machine = new Machine(world.settings());
    catchUp();
    this.replicator = newReplicator();
  }

  private EtcdReplicator newReplicator() {
    return new EtcdReplicator(
        this,
        (etcd, _, _) -> {
          EtcdClient.Snapshot converted = etcd.snapshot();
          return new PrimaryClient.Snapshot(0, 0, 0, converted.bytes(), converted.body());
        });
  }

  void catchUp() {
    while (state().appliedIndex() < cluster.log.size()) {
      var _ = machine.execute(cluster.log.get((int) state().appliedIndex()));
    }
    world.require(
        state().lineage().equals(cluster.lineage()),
        "MembersAgree",
        () -> state().lineage() + " differs from " + cluster.lineage());
  }

  void restart() {
    replicator.close();
    machine.replica().restore(machine.replica().backup(), world.settings());
    replicator = newReplicator();
  }

  /** Takes a step as the leader, whether or not this member still is that. */
  void work() {
    work(calls);
  }

  void work(EtcdClient etcd) {
    if (busy) {
      return;
    }
    busy = true;
    try {
      var _ = replicator.step(Optional.of(etcd), cluster.forced);
    } catch (InterruptedException impossible) {
      throw new IllegalStateException(impossible);
    } finally {
      busy = false;
    }
  }

  Copying status() {
    return replicator.status();
  }

  /** The code that the leader wants a person to confirm. */
  Optional<String> question() {
    return status().etcd().orElseThrow().confirmation().map(StandbyStatus.Confirmation::code);
  }

  void confirm(String code) {
    shutdownConfirmed |= code.startsWith("shutdown");
    replicator.confirm(code);
  }

  boolean isAt(String step) {
    return status().etcd().orElseThrow().step().equals(step);
  }

  @Override
  public void execute(StandbyCommand command) throws IOException {
    if (command instanceof StandbyCommand.TakeOverEtcd) {
      world.require(
          cluster.forced || shutdownConfirmed || !calls.ranAtLastProbe(),
          "EtcdIsShutDownFirst",
          () -> "a member takes over from an etcd that runs");
    }
    world.meanwhile();
    world.deliver(world.fate(), () -> cluster.execute(command));
    world.meanwhile();
    catchUp();
  }

  @Override
  public UUID id() {
    return cluster.id;
  }

  @Override
  public KeyValueState state() {
    return machine.state();
  }

  @Override
  public boolean supports(int featureLevel) {
    return true;
  }

  @Override
  public long memoryLimitBytes() {
    return Long.MAX_VALUE;
  }

  @Override
  public long nanos() {
    return world.nanos();
  }

  @Override
  public long wallNanos() {
    return world.wallNanos();
  }

  @Override
  public UUID newId() {
    return world.newId();
  }

  @Override
  public void close() {
    replicator.close();
    machine.close();
  }
}
