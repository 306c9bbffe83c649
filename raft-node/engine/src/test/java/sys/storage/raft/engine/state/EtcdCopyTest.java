package sys.storage.raft.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.engine.state.EtcdCopyDriver.CLUSTER;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.admin.StandbyStatus.Promotion;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.format.ImportedState;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.engine.state.standby.EtcdBatch;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.etcd.api.Event;

class EtcdCopyTest {

  private static final long WALL_NANOS = 1_800_000_000_000_000_000L;
  private static final List<String> URLS = List.of("http://etcd-0:2379");

  private final EtcdCopyDriver standby = new EtcdCopyDriver();
  private final StateDriver log = standby.log;
  private final KeyValueState state = standby.state;

  @BeforeEach
  void load() throws IOException {
    standby.load(snapshot(CLUSTER, 10));
  }

  @AfterEach
  void close() {
    standby.close();
  }

  private static byte[] snapshot(long cluster, long revision) throws IOException {
    var body = new ByteArrayOutputStream();
    new ImportedState(EtcdRevisions.fromEtcd(revision), Accounts.NONE, new TreeMap<>(), _ -> {})
        .writeTo(new DataOutputStream(body), EtcdSource.of(cluster));
    return body.toByteArray();
  }

  private static Event created(String key, long revision, int valueBytes, long lease) {
    var version =
        sys.storage.raft.etcd.api.KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFrom(new byte[valueBytes]))
            .setCreateRevision(revision)
            .setModRevision(revision)
            .setVersion(1)
            .setLease(lease);
    return Event.newBuilder().setKv(version).build();
  }

  private static EtcdBatch batchOf(long... revisions) throws IOException {
    var batch = new EtcdBatch();
    for (long revision : revisions) {
      batch.revision(revision, List.of(created("k" + revision, revision, 1, 0)));
    }
    return batch;
  }

  private void promote() {
    log.apply(new StandbyCommand.Promote(standby.roleVersion()));
  }

  private void seal() {
    promote();
    log.apply(new StandbyCommand.SealEtcd(standby.roleVersion(), standby.version(), URLS));
  }

  private void takeOver() {
    log.apply(new StandbyCommand.TakeOverEtcd(standby.version(), standby.newId()));
  }

  private void force() {
    promote();
    log.apply(
        new StandbyCommand.TakeOver(
            standby.roleVersion(), new UUID(2, 2), standby.newId(), WALL_NANOS, true));
  }

  @Test
  void aRepeatedRevisionIsSkippedAndAGapEndsTheBatch() throws IOException {
    standby.copy(batchOf(11, 11, 12, 14, 13));

    assertThat(standby.revision()).isEqualTo(12);
    assertThat(state.lineage().canExtendEtcdCopy()).isTrue();
  }

  @Test
  void aDeposedLeaderCannotRevokeALease() throws IOException {
    long seen = standby.version();
    var grant = new EtcdBatch();
    grant.grant(7, 60);
    standby.copy(grant);
    var late = new EtcdBatch();
    late.revoke(7);

    late.commands(seen, 0, standby.newId()).forEach(log::apply);

    assertThat(state.leases()).containsOnlyKeys(7L);
  }

  @Test
  void aChangedTtlGivesTheSameHashAfterARestart() throws IOException {
    var batch = new EtcdBatch();
    batch.grant(7, 60);
    batch.grant(7, 5);
    standby.copy(batch);
    StateHash before = state.hash();

    standby.restart();

    assertThat(state.secondsOfLease(7)).hasValue(5);
    assertThat(state.hash()).isEqualTo(before);
  }

  @Test
  void aRevisionOfSeveralEntriesAppearsAtOnceDespiteRestarts() throws IOException {
    var batch = new EtcdBatch();
    batch.revision(
        11, List.of(created("a", 11, Value.MAX_BYTES, 0), created("b", 11, Value.MAX_BYTES, 0)));
    List<StandbyCommand> commands = batch.commands(standby.version(), 0, standby.newId());
    assertThat(commands).hasSize(4);

    for (StandbyCommand command : commands) {
      assertThat(state.size()).isZero();
      log.apply(command);
      standby.restart();
    }

    assertThat(state.size()).isEqualTo(2);
    assertThat(standby.revision()).isEqualTo(11);
  }

  @Test
  void aKeyThatIsTooLongIsNamedAndNothingOfItsRevisionIsCopied() throws IOException {
    EtcdBatch batch = batchOf(11);
    var events = List.of(created("a", 12, 1, 0), created("\n".repeat(5000), 12, 1, 0));

    assertThatThrownBy(() -> batch.revision(12, events))
        .isInstanceOf(DataTooLarge.class)
        .hasMessageContaining("\\n… (key: 5000 bytes");
    standby.copy(batch);
    assertThat(state.size()).isEqualTo(1);
  }

  @Test
  void aContradictedCopyIsSealedOnlyAfterANewSnapshot() throws IOException {
    standby.copy(batchOf(11));
    standby.copy(12, List.of(created("k11", 12, 1, 0)));
    seal();
    assertThat(state.lineage().isSealed()).isFalse();
    assertThat(state.lineage().hasEtcdCopy()).isTrue();

    standby.load(snapshot(CLUSTER, 12));
    seal();
    assertThat(state.lineage().isSealed()).isTrue();
  }

  @Test
  void theDeletionOfAnUnknownKeyContradictsTheCopy() throws IOException {
    standby.copy(
        11, List.of(created("a", 11, 0, 0).toBuilder().setType(Event.EventType.DELETE).build()));

    assertThat(state.lineage().canExtendEtcdCopy()).isFalse();
    assertThat(standby.revision()).isEqualTo(10);
  }

  @Test
  void aSnapshotOfAnotherEtcdOrAnEarlierRevisionIsIgnored() throws IOException {
    standby.load(snapshot(CLUSTER + 1, 20));
    standby.load(snapshot(CLUSTER, 9));

    assertThat(standby.revision()).isEqualTo(10);
  }

  @Test
  void aClusterKeepsDataOfItsOwn() throws IOException {
    try (var other = new EtcdCopyDriver()) {
      other.log.apply(new StandbyCommand.Promote(1));
      other.log.apply(new StandbyCommand.TakeOver(2, other.newId(), other.newId(), 0, false));
      other.log.apply(StateDriver.put("own", "1"));
      other.log.apply(new StandbyCommand.Follow(other.roleVersion()));

      other.load(snapshot(CLUSTER, 20));

      assertThat(other.state.size()).isEqualTo(1);
    }
  }

  @Test
  void aSealedCopyDoesNotChange() throws IOException {
    seal();
    standby.copy(batchOf(11));
    standby.load(snapshot(CLUSTER, 20));

    assertThat(standby.revision()).isEqualTo(10);
  }

  @Test
  void revisionsContinueWithoutAGapAfterASealAndARestart() throws IOException {
    seal();
    standby.restart();
    assertThat(state.lineage().etcd().orElseThrow().memberUrls()).isEqualTo(URLS);
    takeOver();
    log.apply(StateDriver.put("own", "1"));

    assertThat(standby.revision()).isEqualTo(11);
    assertThat(state.lineage().promotion()).contains(new Promotion(9, true, true));
  }

  @Test
  void aSwitchThatWasUndoneOrRestartedCannotTakeOver() {
    seal();
    log.apply(new StandbyCommand.RestartSwitch(standby.roleVersion()));
    takeOver();
    assertThat(state.lineage().role()).isEqualTo(ClusterRole.PROMOTING);

    seal();
    log.apply(new StandbyCommand.Follow(standby.roleVersion()));
    log.apply(new StandbyCommand.SealEtcd(standby.roleVersion(), standby.version(), URLS));
    takeOver();
    assertThat(state.lineage().role()).isEqualTo(ClusterRole.STANDBY);
  }

  @Test
  void writesAfterTheSwitchAreNeverReplacedByEtcd() throws IOException {
    seal();
    takeOver();
    log.apply(StateDriver.put("own", "1"));
    log.apply(new StandbyCommand.Follow(standby.roleVersion()));

    standby.copy(batchOf(12));
    standby.load(snapshot(CLUSTER, 20));

    assertThat(standby.revision()).isEqualTo(11);
  }

  @Test
  void aClusterCanHaveAStandbyAfterTheSwitch() throws IOException {
    seal();
    takeOver();
    try (var second = new EtcdCopyDriver()) {
      second.load(log.snapshot());

      assertThat(second.state.lineage().epochs()).isEqualTo(state.lineage().epochs());
      assertThat(second.state.lineage().etcd()).isEmpty();
    }
  }

  @Test
  void forcingASealedCopySkipsNoRevision() {
    seal();
    force();

    assertThat(standby.revision()).isEqualTo(10);
    assertThat(state.lineage().promotion()).contains(new Promotion(9, true, true));
  }

  @Test
  void keysOfLeasesThatAreGoneExpireAfterAForcedSwitch() throws IOException {
    var batch = new EtcdBatch();
    batch.grant(8, 60);
    batch.revision(
        11, List.of(created("a", 11, 1, 7), created("b", 11, 1, 8), created("c", 11, 1, -1)));
    standby.copy(batch);

    force();

    assertThat(state.leases()).isEqualTo(Map.of(7L, 1L, 8L, 60L, -1L, 1L));
  }

  @Test
  void aRestoredBackupOfASealedCopySkipsRevisions() {
    seal();
    log.goOnBy(ReplicatedSettings.ofNewCluster(HistoryLimits.DEFAULTS, WALL_NANOS).fromBackup());
    assertThat(state.lineage().hasEtcdCopy()).isFalse();

    force();

    assertThat(standby.revision()).isGreaterThan(1_000_000_000);
  }

  @Test
  void findingsSurviveARestartAndKeepSnapshotsOut() throws IOException {
    for (EtcdFindings findings :
        List.of(
            EtcdFindings.NONE.with(new EtcdFindings.OtherHistory("it went back")),
            new EtcdFindings(
                new EtcdFindings.SameHistory(3, -7),
                true,
                EnumSet.allOf(EtcdFindings.Risk.class),
                new EtcdFindings.Addresses(URLS, true)))) {
      log.apply(new StandbyCommand.RecordEtcdFindings(standby.version(), findings));
      log.apply(new StandbyCommand.RecordEtcdFindings(standby.version() - 1, EtcdFindings.NONE));
      standby.restart();
      standby.load(snapshot(CLUSTER, 20));

      assertThat(state.lineage().etcdFindings()).isEqualTo(findings);
      assertThat(standby.revision()).isEqualTo(10);
    }
  }

  @Test
  void etcdsHistoryExpiresOnlyAfterTheTakeOver() throws IOException {
    standby.copy(batchOf(11, 12, 13));
    long first = state.firstWatched();
    seal();
    takeOver();
    log.goOnBy(new ReplicatedSettings(FeatureLevel.HIGHEST, new HistoryLimits(0, 0)));
    standby.restart();
    for (long minute : List.of(1L, 9L, 12L)) {
      assertThat(state.firstWatched()).isEqualTo(first);
      var _ = log.applyAt(Command.of(StateDriver.put("own", "1")), minute * 60_000);
    }
    assertThat(state.firstWatched()).isGreaterThan(first + 2);
  }
}
