package sys.storage.raft.engine.standby.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.format.ImportedState;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;

/** The leader proposes nothing from etcd for which the members lack the memory . */
class EtcdLimitsTest {
  private static final long CLUSTER = 7;
  private static final Value VALUE = Value.of(new byte[100_000]);
  private static final int KEYS = 240;
  private static final long LOADED = 10;

  private final StateDriver log = new StateDriver(HistoryLimits.DEFAULTS);
  private final EtcdReplicator leader = new EtcdReplicator(new Members(), (_, _, _) -> snapshot());
  private final List<EtcdClient.Revision> revisions = new ArrayList<>();
  private int keys = KEYS;
  private long memoryLimit = 48 << 20;
  private boolean diskFull;
  private boolean forced;
  private int downloads;
  private long nanos;

  @AfterEach
  void close() {
    leader.close();
    log.close();
  }

  @Test
  void aSnapshotThatExceedsTheMemoryIsRefused() throws InterruptedException {
    memoryLimit = 20 << 20;
    follow(FeatureLevel.HIGHEST);

    assertRefused("has room for");
    assertThat(log.state.size()).isZero();
  }

  @Test
  void aDeletionWhoseHistoryDoesNotFitArrivesInASnapshot() throws InterruptedException {
    follow(FeatureLevel.HIGHEST);
    delete(KEYS - 1);
    work(10);

    assertFollowsAfterDownloads(2);
  }

  @Test
  void aBacklogOfSmallDeletionsNeedsNoSnapshot() throws InterruptedException {
    follow(FeatureLevel.HIGHEST);
    while (keys > 0) {
      delete(10);
    }
    work(10);

    assertFollowsAfterDownloads(1);
  }

  @Test
  void aFullClusterWaitsAndThenLoadsAnEtcdThatHasShrunk() throws InterruptedException {
    follow(FeatureLevel.HIGHEST);
    memoryLimit = 32 << 20;
    delete(KEYS - 1);
    work(30);
    assertRefused("outgrown");
    assertThat(downloads).isEqualTo(1);

    work(40);
    assertFollowsAfterDownloads(2);
  }

  @Test
  void aLoadThatKeepsFailingIsRepeatedLessAndLessOften() throws InterruptedException {
    keys = 1;
    diskFull = true;
    follow(FeatureLevel.HIGHEST);
    work(100);
    assertThat(downloads).isEqualTo(7);
    assertThat(leader.status().message()).contains("the disk is full");

    diskFull = false;
    work(60);
    assertFollowsAfterDownloads(8);
  }

  @Test
  void aForcedSwitchWithoutACopyIsRefused() throws InterruptedException {
    forced = true;
    memoryLimit = 20 << 20;
    follow(FeatureLevel.HIGHEST);
    log.apply(new StandbyCommand.Promote(1));
    work(20);

    assertThat(log.state.lineage().standing().acceptsWrites()).isFalse();
    assertRefused("would take over empty");
  }

  private void assertRefused(String reason) {
    assertThat(leader.status().message()).contains(reason);
    assertThat(leader.status().state()).isEqualTo(Copying.REFUSED);
  }

  private void assertFollowsAfterDownloads(int expected) {
    assertThat(leader.status().state()).as(leader.status().message()).isEqualTo(Copying.FOLLOWING);
    assertThat(log.state.size()).isEqualTo(keys);
    assertThat(downloads).isEqualTo(expected);
  }

  private void follow(int level) throws InterruptedException {
    log.goOnBy(new ReplicatedSettings(level, HistoryLimits.DEFAULTS));
    log.apply(new StandbyCommand.Follow(0));
    work(1);
  }

  private void work(int seconds) throws InterruptedException {
    Optional<EtcdClient> etcd = Optional.of(etcd());
    for (long end = nanos + Duration.ofSeconds(seconds).toNanos(); nanos < end; ) {
      nanos += leader.step(etcd, forced).plusMillis(10).toNanos();
    }
  }

  private long revision() {
    return LOADED + revisions.size();
  }

  private static Key key(int number) {
    return Key.of("%03d".formatted(number));
  }

  private void delete(int count) {
    var events = new ArrayList<Event>();
    while (events.size() < count) {
      var deleted =
          sys.storage.raft.etcd.api.KeyValue.newBuilder()
              .setKey(ByteString.copyFrom(key(--keys).bytes()));
      events.add(Event.newBuilder().setType(Event.EventType.DELETE).setKv(deleted).build());
    }
    revisions.add(new EtcdClient.Revision(revision() + 1, events));
  }

  private PrimaryClient.Snapshot snapshot() throws IOException {
    downloads++;
    ImportedState.Keys all =
        sink -> {
          for (int i = 0; i < keys; i++) {
            sink.add(new KeyValue(key(i), VALUE, 1, 1, 1, 0));
          }
        };
    var body = new ByteArrayOutputStream();
    new ImportedState(EtcdRevisions.fromEtcd(revision()), Accounts.NONE, new TreeMap<>(), all)
        .writeTo(new DataOutputStream(body), EtcdSource.of(CLUSTER));
    return new PrimaryClient.Snapshot(
        0, 0, body.size(), body.size(), new ByteArrayInputStream(body.toByteArray()));
  }

  private EtcdClient etcd() {
    return Reflection.newProxy(
        EtcdClient.class,
        (_, method, arguments) ->
            switch (method.getName()) {
              case "head" -> new EtcdClient.Head(CLUSTER, revision());
              case "watch" -> watch((long) arguments[0]);
              case "leases", "endpoints", "probe" -> List.of();
              case "logPosition" -> new EtcdClient.LogPosition(1, revision(), revision());
              case "range" -> range((RangeRequest) arguments[0]);
              case "members" -> throw new IOException("these tests need no check");
              case "hangUp" -> true;
              case "leaseIds" -> Set.of();
              case "authState" ->
                  new EtcdClient.AuthState(false, OptionalLong.of(Accounts.NONE.revision()));
              default -> throw new AssertionError(method);
            });
  }

  private RangeResponse range(RangeRequest asked) {
    int present =
        keys
            + revisions.stream()
                .filter(it -> it.number() > asked.getRevision())
                .mapToInt(it -> it.events().size())
                .sum();
    String end = asked.getRangeEnd().toStringUtf8();
    var page = RangeResponse.newBuilder();
    for (int i = 0; i < present; i++) {
      String name = "%03d".formatted(i);
      if (name.compareTo(asked.getKey().toStringUtf8()) >= 0
          && (end.equals("\0") || name.compareTo(end) < 0)) {
        page.addKvs(EtcdRangeReader.message(new KeyValue(key(i), VALUE, 1, 1, 1, 0)));
      }
    }
    return page.build();
  }

  private EtcdClient.Watch watch(long first) {
    return new EtcdClient.Watch() {
      private long next = first;

      @Override
      public List<EtcdClient.Revision> next(Duration wait) {
        var unseen = revisions.stream().filter(it -> it.number() >= next).toList();
        next += unseen.size();
        return unseen;
      }

      @Override
      public void close() {}
    };
  }

  private final class Members implements LocalClusterAccess {
    @Override
    public void execute(StandbyCommand command) throws IOException {
      if (diskFull && command instanceof StandbyCommand.LoadEnd) {
        throw new IOException("the disk is full");
      }
      log.apply(command);
    }

    @Override
    public UUID id() {
      return new UUID(0, 1);
    }

    @Override
    public ReadableState state() {
      return log.state;
    }

    @Override
    public boolean supports(int featureLevel) {
      return true;
    }

    @Override
    public long memoryLimitBytes() {
      return memoryLimit;
    }

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public long wallNanos() {
      return nanos;
    }

    @Override
    public UUID newId() {
      return new UUID(1, nanos);
    }
  }
}
