package sys.storage.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.node.state.KeyRange;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.store.Store;

class SlowLeaderTest {

  @Test
  void aFollowerWaitsForALeaderThatNeedsLongerForALargeCommand(@TempDir Path directory)
      throws IOException {
    try (var cluster = new TestCluster(directory, TestNode.patientOptions())) {
      cluster.growWithEtcd(2);
      EtcdClient follower = cluster.etcd(cluster.follower());
      follower.put("a", "v");
      var leader = (KeyValueState) cluster.leader().process().node().member().orElseThrow().state();

      var range =
          DeleteRangeRequest.newBuilder()
              .setKey(EtcdClient.bytes("a"))
              .setRangeEnd(EtcdClient.bytes("z"));

      // A reader is woken on the apply thread, so the leader's command takes this long.
      Duration delay = Duration.ofMillis(Store.TIMEOUT_MILLIS + 1_500);
      try (var reader = leader.subscribe(() -> Uninterruptibles.sleepUninterruptibly(delay))) {
        reader.resume();
        reader.add(KeyRange.ALL);
        assertThat(reader.pause(leader.revision() + 1)).isTrue();

        assertThat(follower.keys.deleteRange(range.build()).getDeleted()).isOne();
      }
    }
  }
}
