package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.util.function.Consumer;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.state.standby.DataTooLarge;

/** Gets snapshots of an etcd in the format that a standby loads. */
@FunctionalInterface
public interface EtcdSnapshots {

  /**
   * Blocks until the snapshot can be read.
   *
   * @param progress receives status messages, on any thread
   * @throws DataTooLarge if this cluster cannot hold etcd's data
   */
  PrimaryClient.Snapshot fetch(EtcdClient etcd, long etcdClusterId, Consumer<String> progress)
      throws IOException, InterruptedException;
}
