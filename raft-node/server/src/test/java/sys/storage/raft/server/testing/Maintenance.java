package sys.storage.raft.server.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.Function;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.AlarmRequest;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.SnapshotRequest;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.server.TestNode;

/** The maintenance calls of the etcd API at one node. */
public final class Maintenance {

  private Maintenance() {}

  public static <T> T call(
      TestNode node, Function<MaintenanceGrpc.MaintenanceBlockingStub, T> call) {
    try (var client = new EtcdClient(node.etcd())) {
      return call.apply(MaintenanceGrpc.newBlockingStub(client.channel()).withWaitForReady());
    }
  }

  /** Returns the file that {@code etcdctl snapshot save} would write. */
  public static byte[] save(MaintenanceGrpc.MaintenanceBlockingStub stub) {
    var file = new ByteArrayOutputStream();
    stub.snapshot(SnapshotRequest.getDefaultInstance())
        .forEachRemaining(part -> file.writeBytes(part.getBlob().toByteArray()));
    return file.toByteArray();
  }

  public static AlarmMember alarm(TestNode node, AlarmType type) {
    long id =
        call(node, it -> it.status(StatusRequest.getDefaultInstance())).getHeader().getMemberId();
    return AlarmMember.newBuilder().setMemberID(id).setAlarm(type).build();
  }

  /** Waits until each node lists exactly these alarms. */
  public static void awaitAlarms(List<TestNode> nodes, AlarmMember... expected) {
    for (TestNode node : nodes) {
      await()
          .atMost(PATIENCE)
          .untilAsserted(() ->
              assertThat(
                      call(node, it -> it.alarm(AlarmRequest.getDefaultInstance())).getAlarmsList())
                  .containsExactly(expected));
    }
  }
}
