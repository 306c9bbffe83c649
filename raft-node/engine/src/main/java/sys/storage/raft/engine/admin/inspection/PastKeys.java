package sys.storage.raft.engine.admin.inspection;

import java.io.IOException;
import sys.storage.raft.etcd.api.KeysRequest;
import sys.storage.raft.etcd.api.KeysResponse;

/** The keys of one revision. */
public interface PastKeys extends AutoCloseable {
  /** The revision, in etcd's numbering. */
  long revision();

  KeysResponse read(KeysRequest request) throws IOException, InterruptedException;

  @Override
  default void close() {}
}
