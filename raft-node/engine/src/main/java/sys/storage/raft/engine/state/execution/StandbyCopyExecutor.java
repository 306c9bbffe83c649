package sys.storage.raft.engine.state.execution;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.DivergedWrites;
import sys.storage.raft.engine.state.standby.PartialPrimarySnapshot;
import sys.storage.raft.engine.state.standby.StandbyStorage;
import sys.storage.raft.engine.state.standby.lineage.ClusterRoleState;
import sys.storage.raft.engine.state.standby.lineage.Epoch;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.ReplicationPosition;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/**
 * Executes the commands that bring the primary's entries and snapshots to a standby. A copied entry
 * must have the effect that {@link EntryExecutor} gave it on the primary. Not thread-safe.
 */
final class StandbyCopyExecutor {

  private final StoredData data;
  private final PartialPrimarySnapshot arriving;
  private final StandbyStorage storage;
  private final EtcdCopyExecutor etcd;

  StandbyCopyExecutor(
      StoredData data,
      PartialPrimarySnapshot arriving,
      StandbyStorage storage,
      EtcdCopyExecutor etcd) {
    this.data = data;
    this.arriving = arriving;
    this.storage = storage;
    this.etcd = etcd;
  }

  /** Returns the lineage after the command. */
  Lineage execute(StandbyCommand.Copying command, Lineage lineage) throws IOException {
    return switch (command) {
      case StandbyCommand.Copy copy -> continues(copy, lineage) ? copy(copy, lineage) : lineage;
      case StandbyCommand.EnterEpoch(EpochHistory epochs) -> enter(epochs, lineage);
      case StandbyCommand.LoadPart part -> {
        arriving.add(part);
        yield lineage;
      }
      case StandbyCommand.LoadEnd end -> {
        Optional<PartialPrimarySnapshot.Parts> whole = arriving.completed(end.load(), end.bytes());
        yield whole.isPresent() ? load(whole.get(), end, lineage) : lineage;
      }
    };
  }

  private static boolean continues(StandbyCommand.Copy copy, Lineage lineage) {
    long last =
        lineage.position().map(ReplicationPosition::index).orElse(ReplicationPosition.UNKNOWN);
    return copy.epoch().equals(lineage.epochs().id())
        && copy.entries().getFirst().index() == last + 1;
  }

  private Lineage copy(StandbyCommand.Copy copy, Lineage lineage) throws IOException {
    arriving.close();
    EpochHistory epochs = lineage.epochs();
    ReplicationPosition before = lineage.position().orElseThrow();
    ClusterRoleState owner = before.owner();
    for (Entry entry : copy.entries()) {
      if (StandbyCodec.isOne(entry)) {
        owner = after(StandbyCodec.decode(entry), owner, epochs);
      } else if (owner.acceptsWrites()) {
        execute(entry, epochs);
      }
    }
    Entry last = copy.entries().getLast();
    return lineage.copying(
        epochs,
        new ReplicationPosition(
            last.index(),
            owner,
            last.logTimeMillis() + epochs.clockOffsetMillis(),
            Math.max(before.currentAtMillis(), copy.currentAtMillis())));
  }

  private void execute(Entry entry, EpochHistory epochs) {
    switch (entry.kind()) {
      case COMMAND -> {
        var _ = data.execute(entry, entry.logTimeMillis() + epochs.clockOffsetMillis());
      }
      case FEATURE_LEVEL -> data.apply(ReplicatedSettings.decode(entry.payload()));
      case BLANK, CONFIGURATION -> {}
    }
  }

  private static ClusterRoleState after(
      StandbyCommand command, ClusterRoleState owner, EpochHistory epochs) {
    return switch (command) {
      case StandbyCommand.RoleChange change -> owner.after(change);
      case StandbyCommand.HandOver handOver -> owner.after(handOver, epochs);
      case StandbyCommand.TakeOver takeOver -> owner.after(takeOver);
      case StandbyCommand.FormerFenced _,
          StandbyCommand.StandbySeen _,
          StandbyCommand.StandbyCalled _,
          StandbyCommand.OfEtcd _,
          StandbyCommand.RecordEtcdFindings _,
          StandbyCommand.Copying _ ->
          owner;
    };
  }

  private Lineage enter(EpochHistory epochs, Lineage lineage) {
    if (lineage.successor().isEmpty() || !epochs.continues(lineage.epochs())) {
      return lineage;
    }
    Epoch next = epochs.latest().getLast();
    return lineage.copying(
        epochs,
        new ReplicationPosition(
            next.startIndex(),
            ClusterRoleState.primary(next.roleVersion()),
            next.startClockMillis(),
            0));
  }

  private Lineage load(
      PartialPrimarySnapshot.Parts whole, StandbyCommand.LoadEnd end, Lineage lineage)
      throws IOException {
    try (arriving) {
      SnapshotBody.Head head;
      try (DataInputStream body = whole.open()) {
        head = SnapshotBody.readHead(body, HistoryLimits.DEFAULTS);
      }
      Lineage source = head.lineage();
      if (source.etcd().isPresent() && source.epochs().isEmpty()) {
        return etcd.load(whole, head, lineage);
      }
      long revision = data.keyspace().revision();
      if (!source.isSource()
          || lineage.epochs().refusalOf(source.epochs(), revision, head.revision()).isPresent()) {
        return lineage;
      }
      Lineage kept = keepDiverged(lineage, source.epochs());
      try (DataInputStream body = whole.open()) {
        var _ = data.replace(body);
      }
      long clock = end.logTimeMillis() + source.epochs().clockOffsetMillis();
      return kept.copying(
          source.epochs(), new ReplicationPosition(end.index(), source.standing(), clock, 0));
    }
  }

  /**
   * Saves the writes that this cluster has and the primary's snapshot lacks, because acknowledged
   * writes must never be discarded without a record (rule 29 in docs/internals/protocol.md).
   */
  private Lineage keepDiverged(Lineage lineage, EpochHistory source) throws IOException {
    long revision = data.keyspace().revision();
    long common = lineage.epochs().lastCommonRevision(source, revision);
    if (common == revision) {
      return lineage;
    }
    var writes = new DivergedWrites(data.keyspace(), common);
    storage.keep(writes);
    return lineage.with(writes.range());
  }
}
