package sys.storage.raft.engine.etcdfile;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.User;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.Role;

/**
 * Reads the users and roles of an etcd database. The password hashes are imported too, so the
 * users' passwords remain valid.
 */
final class AuthBucketReader {

  private static final int TOKEN_KEY_BYTES = 32;

  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();

  private final BoltFile file;
  private final SortedMap<String, User> users = new TreeMap<>();
  private final SortedMap<String, List<Permission>> roles = new TreeMap<>();
  private boolean enabled;
  private long revision = Accounts.NONE.revision();

  private AuthBucketReader(BoltFile file) {
    this.file = file;
  }

  /**
   * Reads the users, the roles and the authentication settings.
   *
   * @throws IOException when the file is damaged, or the accounts exceed this store's size limit
   */
  static Accounts read(BoltFile file) throws IOException {
    var found = new AuthBucketReader(file);
    file.forEach("auth", found::setting);
    file.forEach("authUsers", found::user);
    file.forEach("authRoles", found::role);
    return found.accounts();
  }

  private Accounts accounts() throws IOException {
    var tokenKey = new byte[enabled ? TOKEN_KEY_BYTES : 0];
    new SecureRandom().nextBytes(tokenKey);
    var accounts = new Accounts(enabled, revision, ByteString.copyFrom(tokenKey), users, roles);
    long bytes = accounts.digest().bytes();
    if (bytes > Accounts.MAX_BYTES) {
      throw new DataTooLarge(
          "the %d users and %d roles in the etcd snapshot take %d bytes, but this store allows %d in total: delete some in etcd"
              .formatted(users.size(), roles.size(), bytes, Accounts.MAX_BYTES));
    }
    return accounts;
  }

  private void setting(BoltEntry entry) throws IOException {
    byte[] value = file.value(entry).readNBytes(Long.BYTES);
    switch (file.text(entry)) {
      case "authEnabled" -> enabled = value.length > 0 && value[0] == 1;
      case "authRevision" -> {
        if (value.length == Long.BYTES) {
          revision = Math.max(revision, ByteBuffer.wrap(value).getLong());
        }
      }
      default -> {
        // Ignore the settings of later etcd releases.
      }
    }
  }

  private void user(BoltEntry entry) throws IOException {
    try {
      var user = sys.storage.raft.etcd.api.User.parseFrom(file.value(entry));
      Optional<String> hash =
          user.getOptions().getNoPassword()
              ? Optional.empty()
              : Optional.of(user.getPassword().toStringUtf8());
      users.put(file.text(entry), new User(hash, new TreeSet<>(user.getRolesList()), revision));
    } catch (InvalidProtocolBufferException malformed) {
      throw file.damaged(entry.valueAt(), "a user record cannot be decoded");
    }
  }

  private void role(BoltEntry entry) throws IOException {
    try {
      roles.put(
          file.text(entry),
          Role.parseFrom(file.value(entry)).getKeyPermissionList().stream()
              .sorted(
                  Comparator.comparing(Permission::getKey, ORDER)
                      .thenComparing(Permission::getRangeEnd, ORDER))
              .toList());
    } catch (InvalidProtocolBufferException malformed) {
      throw file.damaged(entry.valueAt(), "a role record cannot be decoded");
    }
  }
}
