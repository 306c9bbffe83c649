package sys.storage.harness.simulation.runs.standby;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raft.engine.standby.Fencing;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient;
import sys.storage.raft.engine.standby.etcd.EtcdRelease;

/** What the leader does about an etcd that cannot simply be copied or replaced. */
class EtcdObstaclesTest {
  private static final int STEP_MILLIS = 200;

  private final World world = new World(1, () -> {});
  private final ModelEtcd etcd = new ModelEtcd(world.draws());
  private final EtcdCopy cluster = new EtcdCopy(world, etcd);
  private final EtcdFollower leader = new EtcdFollower(world, etcd, cluster);

  @BeforeEach
  void follow() {
    while (etcd.revision() < 10) {
      etcd.write();
    }
    work(2);
  }

  @AfterEach
  void close() {
    leader.close();
    cluster.close();
  }

  @Test
  void anotherClusterIsRefused() {
    work(1, answering(etcd.id + 1, etcd.revision()));
    assertRefused("cluster ID");
  }

  @Test
  void aRevisionThatWentBackIsRefused() {
    work(1, answering(etcd.id, etcd.revision() - 1));
    assertRefused("went back");
  }

  @Test
  void aLongKeyIsReportedAndEtcdKeepsItsWrites() {
    etcd.putLongKey();
    cluster.promote();
    work(60);
    assertRefused("too long");
    assertThat(etcd.acceptsWrites()).isTrue();
  }

  @Test
  void aForcedSwitchPastALongKeyStopsEtcdAndReportsTheLoss() {
    etcd.putLongKey();
    cluster.forced = true;
    cluster.promote();
    work(12);
    assertThat(cluster.lineage().promotion().orElseThrow().lossless()).isFalse();
    assertThat(etcd.acceptsWrites()).isFalse();
  }

  @Test
  void passwordsThatCannotBeCheckedStopTheSwitch() {
    cluster.promote();
    work(
        5,
        new EtcdCalls(world, etcd, cluster) {
          @Override
          public AuthState authState() {
            return new AuthState(true, OptionalLong.empty());
          }
        });
    assertRefused("password");
  }

  @Test
  void etcdGetsItsWritesBackIfTheLastChecksKeepFailing() {
    var failing =
        new EtcdCalls(world, etcd, cluster) {
          @Override
          public List<Member> members() throws IOException {
            if (etcd.acceptsWrites()) {
              return super.members();
            }
            throw new IOException("no answer");
          }
        };
    cluster.promote();
    work(5, failing);
    assertThat(etcd.acceptsWrites()).isFalse();
    world.pass(30_000);
    leader.work(failing);
    leader.work(failing);
    assertThat(etcd.acceptsWrites()).isTrue();
  }

  @Test
  void aRefusedLoginBreaksTheSeal() {
    seal();
    work(1, failing(new PrimaryClient.LoginRefused("authentication failed")));
    assertThat(cluster.lineage().isSealed()).isFalse();
  }

  @Test
  void anEtcdWithoutALeaderKeepsTheSealAndIsNotReplaced() {
    seal();
    work(60, failing(new PrimaryClient.Refused("no leader")));
    assertThat(cluster.lineage().isSealed()).isTrue();
  }

  @Test
  void silenceNeedsAConfirmationOfTheSameAttempt() {
    seal();
    String earlier = leader.question().orElseThrow();
    cluster.follow();
    seal();
    etcd.cutOff = true;
    leader.confirm(earlier);
    work(600);
    assertThat(cluster.isPrimary()).isFalse();
    String code = leader.question().orElseThrow();
    assertThat(leader.status().message()).contains("nothing proves", "--code=" + code);

    leader.confirm(code);
    work(1);
    assertThat(cluster.isPrimary()).isTrue();
  }

  @Test
  void aConfirmationThatEtcdDisprovesDoesNotCoverALaterPartition() {
    seal();
    leader.confirm(leader.question().orElseThrow());
    work(1);
    etcd.cutOff = true;
    work(60);
    assertThat(cluster.isPrimary()).isFalse();
  }

  @Test
  void aChangeIsNoticedAfterTheEndpointHasMoved() {
    seal();
    etcd.endpointMoved = true;
    etcd.authRevision++;
    work(1);
    assertThat(cluster.lineage().isSealed()).isFalse();
  }

  @Test
  void forceAcceptsNoRisk() {
    etcd.release = EtcdRelease.parse("3.5.35");
    cluster.forced = true;
    cluster.promote();
    work(60);
    assertRefused("3.5.36");
    assertThat(cluster.isPrimary()).isFalse();
  }

  @Test
  void anUndoWithdrawsAnAcceptedRisk() {
    etcd.release = EtcdRelease.parse("3.4.23");
    work(31);
    cluster.riskAccepted = true;
    leader.confirm(leader.question().orElseThrow());
    seal();
    cluster.follow();
    cluster.promote();
    work(5);
    assertRefused("snapshot file");
    assertThat(etcd.acceptsWrites()).isTrue();
  }

  @Test
  void theRequestToStopEtcdEndsWithTheUndo() {
    seal();
    cluster.follow();
    leader.catchUp();
    assertThat(leader.isAt(EtcdSwitch.UNDOING)).isTrue();
    assertThat(leader.status().message()).doesNotContain("stop etcd");
  }

  @Test
  void aClusterThatHasTakenOverDoesNotFollowEtcdAgain() {
    seal();
    assertThat(Fencing.objectionToFollowingEtcd(leader.state())).isEmpty();
    etcd.running = false;
    work(1);
    assertThat(Fencing.objectionToFollowingEtcd(leader.state()).orElseThrow())
        .contains("has taken over");
  }

  private void seal() {
    cluster.promote();
    work(5);
    assertThat(leader.status().message()).contains("stop etcd");
  }

  private void assertRefused(String reason) {
    assertThat(leader.status().state()).isEqualTo(Copying.REFUSED);
    assertThat(leader.status().message()).contains(reason);
  }

  private EtcdClient answering(long clusterId, long revision) {
    return new EtcdCalls(world, etcd, cluster) {
      @Override
      public Head head() {
        return new Head(clusterId, revision);
      }
    };
  }

  private EtcdClient failing(IOException failure) {
    return new EtcdCalls(world, etcd, cluster) {
      @Override
      public Head head() throws IOException {
        throw failure;
      }
    };
  }

  private void work(int seconds) {
    repeat(seconds, leader::work);
  }

  private void work(int seconds, EtcdClient calls) {
    repeat(seconds, () -> leader.work(calls));
  }

  private void repeat(int seconds, Runnable step) {
    for (int millis = 0; millis < seconds * 1_000; millis += STEP_MILLIS) {
      world.pass(STEP_MILLIS);
      leader.catchUp();
      step.run();
    }
  }
}
