package sys.storage.raft.engine.store.query;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Optional;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;

/** Checks the permission for a read of the HTTP API. */
public final class KeyPermissions {
  /** In etcd's notation, this key is the open end of a range. */
  private static final ByteString OPEN_END = ByteString.copyFrom(new byte[1]);

  private KeyPermissions() {}

  public static void requireKey(PermissionChecker rights, Caller caller, Key key)
      throws EtcdFailure {
    rights.require(PermissionChecker.Use.READ, caller, bytes(key), ByteString.EMPTY);
  }

  /**
   * @param prefix empty for all keys
   */
  public static void requirePrefix(PermissionChecker rights, Caller caller, Optional<Key> prefix)
      throws EtcdFailure {
    KeyRange range = prefix.map(KeyRange::withPrefix).orElse(KeyRange.ALL);
    rights.require(
        PermissionChecker.Use.READ,
        caller,
        range.from().map(KeyPermissions::bytes).orElse(OPEN_END),
        range.to().map(KeyPermissions::bytes).orElse(OPEN_END));
  }

  private static ByteString bytes(Key key) {
    return UnsafeByteOperations.unsafeWrap(key.bytes());
  }
}
