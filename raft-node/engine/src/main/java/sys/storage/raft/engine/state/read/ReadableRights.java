package sys.storage.raft.engine.state.read;

import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.settings.ClusterSecret;

/**
 * What the APIs need to authenticate a caller and to check its permissions.
 *
 * <p>Any thread may call these methods, but an event loop may call only those that never block.
 */
public interface ReadableRights {

  /** The secret part of the key that signs tokens. Never blocks. */
  ClusterSecret secret();

  /** The permissions of callers, as of the last applied entry. Never blocks. */
  PermissionChecker rights();
}
