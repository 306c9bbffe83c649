package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.etcdfile.EtcdConversion;
import sys.storage.raft.engine.etcdfile.EtcdExport;
import sys.storage.raft.engine.etcdfile.EtcdFile;
import sys.storage.raft.engine.etcdfile.Recorded;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.format.ImportedState;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.EtcdBatch;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;

/** Backups, the archived log and exports of a cluster that follows an etcd, or has replaced it. */
class EtcdCopyBackupTest {
  private static final Instant TAKEN = Instant.parse("2026-01-01T00:00:00Z");
  private static final UUID ID = new UUID(1, 1);
  private static final long GONE_LEASE = -77;

  private final KeyValueState state = new KeyValueState(HistoryLimits.DEFAULTS);
  private final List<Entry> log = new ArrayList<>();
  private final Path directory;
  private final ArchiveProbe archive;
  private int backedUp;

  EtcdCopyBackupTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    this.archive = new ArchiveProbe(directory);
  }

  @BeforeEach
  void follow() throws IOException {
    append(
        Entry.Kind.FEATURE_LEVEL,
        new ReplicatedSettings(FeatureLevel.HIGHEST, HistoryLimits.DEFAULTS).encode());
    execute(new StandbyCommand.Follow(0));
    Path file = Files.write(directory.resolve("etcd.db"), Recorded.snapshot("3.6"));
    var target =
        new EtcdConversion.Target(7, FeatureLevel.HIGHEST, HistoryLimits.DEFAULTS, 1 << 30);
    try (var converted = EtcdConversion.open(file, target, ProgressListener.UNSEEN)) {
      execute(new StandbyCommand.LoadPart(ID, 0, converted.body().readNBytes(100)));
      archive.backUp("loading", state, TAKEN);
      backedUp = log.size();
      for (long at = 100; at < converted.bodyBytes(); at += 1 << 20) {
        execute(new StandbyCommand.LoadPart(ID, at, converted.body().readNBytes(1 << 20)));
      }
      execute(new StandbyCommand.LoadEnd(ID, converted.bodyBytes(), 0, 0));
    }
  }

  @AfterEach
  void close() {
    archive.close();
    state.close();
  }

  @Test
  void theArchiveLeadsThroughTheLoadAndTheSwitch() throws Exception {
    copyPut(0);
    long copied = state.revision();
    StateHash following = state.hash();
    switchAndWrite();
    archive.archive(
        LogMark.of(log.get(backedUp - 1)), log.subList(backedUp, log.size()), TAKEN.plusSeconds(1));

    assertThat(archive.at(copied)).isEqualTo(following);
    assertThat(archive.at(copied + 1)).isEqualTo(state.hash());
  }

  @Test
  void aRestoreKeepsTheArrivingSnapshotInItsWorkingDirectory() throws IOException {
    Path blocked = Files.createDirectory(directory.resolve("arriving-snapshot.tmp"));

    assertThatThrownBy(() -> archive.at(0)).hasMessageContaining(blocked.toString());
  }

  @Test
  void backupsFromBeforeAndAfterTheSwitchCanBeExported() throws IOException {
    copyPut(0);
    assertThat(export("following").leases()).isNotEmpty().isEqualTo(state.leases());
    switchAndWrite();
    assertThat(export("switched").leases()).isEqualTo(state.leases());
  }

  @Test
  void exportedKeysExpireIfEtcdHadAlreadyRevokedTheirLease() throws IOException {
    copyPut(GONE_LEASE);
    copyPut(GONE_LEASE);

    assertThat(export("following").leases())
        .containsAllEntriesOf(state.leases())
        .containsEntry(GONE_LEASE, 1L);
  }

  private ImportedState export(String name) throws IOException {
    archive.backUp(name, state, TAKEN);
    Path file = directory.resolve(name + ".db");
    var contents =
        EtcdExport.convert(
            directory.resolve(name), file, Optional.empty(), ProgressListener.UNSEEN);
    try (EtcdFile etcd = EtcdFile.open(file, ProgressListener.UNSEEN)) {
      assertThat(etcd.revision()).isEqualTo(EtcdRevisions.toEtcd(state.revision()));
      assertThat(etcd.keys()).isEqualTo(state.size());
      assertThat(contents.leases()).isEqualTo(etcd.leases());
      etcd.state().keys().forEach(it -> assertThat(state.get(it.key()).value()).contains(it));
      return etcd.state();
    }
  }

  private void copyPut(long lease) throws IOException {
    long next = EtcdRevisions.toEtcd(state.revision()) + 1;
    var created =
        KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8("copied" + next))
            .setCreateRevision(next)
            .setVersion(1)
            .setLease(lease);
    var batch = new EtcdBatch();
    batch.revision(next, List.of(Event.newBuilder().setKv(created).build()));
    batch.commands(version(), 0, ID).forEach(this::execute);
  }

  private void switchAndWrite() {
    long revision = state.revision();
    execute(new StandbyCommand.Promote(1));
    execute(new StandbyCommand.SealEtcd(2, version(), List.of()));
    execute(new StandbyCommand.TakeOverEtcd(version(), new UUID(2, 2)));
    byte[] put = CommandCodec.encode(Command.of(StateDriver.put("own", "v")));
    append(Entry.Kind.COMMAND, CommandWithCaller.encode(Caller.CLUSTER, put));
    assertThat(state.revision()).isEqualTo(revision + 1);
  }

  private long version() {
    return state.lineage().etcd().orElseThrow().version();
  }

  private void execute(StandbyCommand command) {
    append(Entry.Kind.COMMAND, StandbyCodec.encode(command));
  }

  private void append(Entry.Kind kind, byte[] payload) {
    log.add(Entry.create(log.size() + 1L, 1, log.size(), kind, payload));
    var _ = state.apply(List.of(log.getLast()));
  }
}
