package sys.storage.raft.node.standby.etcd;

import java.io.IOException;
import java.io.Serial;

/** Thrown when a person must act before the cluster can follow an etcd, or switch from it. */
final class CopyRefused extends IOException {
  @Serial private static final long serialVersionUID = 1;

  CopyRefused(String message) {
    super(message);
  }
}
