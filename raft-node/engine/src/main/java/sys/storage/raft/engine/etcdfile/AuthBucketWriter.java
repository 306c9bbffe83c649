package sys.storage.raft.engine.etcdfile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.User;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.Role;
import sys.storage.raft.etcd.api.UserAddOptions;

/** Writes what {@link AuthBucketReader} reads. Both stores hash passwords with bcrypt. */
final class AuthBucketWriter {

  /** etcd searches names in the order of their UTF-8 bytes, which is not that of Java's strings. */
  private static final Comparator<String> ORDER =
      Comparator.comparing(name -> name.getBytes(UTF_8), Arrays::compareUnsigned);

  private AuthBucketWriter() {}

  static void write(Accounts accounts, BoltWriter file) throws IOException {
    BoltWriter.Tree settings = file.bucket("auth");
    settings.put("authEnabled".getBytes(UTF_8), new byte[] {(byte) (accounts.enabled() ? 1 : 0)});
    settings.put("authRevision".getBytes(UTF_8), Longs.toByteArray(accounts.revision()));
    write(accounts.users(), AuthBucketWriter::user, file.bucket("authUsers"));
    write(accounts.roles(), AuthBucketWriter::role, file.bucket("authRoles"));
  }

  private static <T> void write(
      Map<String, T> byName, BiFunction<ByteString, T, MessageLite> record, BoltWriter.Tree bucket)
      throws IOException {
    for (var entry : byName.entrySet().stream().sorted(Map.Entry.comparingByKey(ORDER)).toList()) {
      ByteString name = ByteString.copyFromUtf8(entry.getKey());
      if (name.size() > BoltWriter.MAX_KEY_BYTES) {
        throw new IOException(
            "the name of the user or role %.40s… has %d bytes, but etcd allows %d: delete it, and save another snapshot"
                .formatted(entry.getKey(), name.size(), BoltWriter.MAX_KEY_BYTES));
      }
      bucket.put(name.toByteArray(), record.apply(name, entry.getValue()).toByteArray());
    }
  }

  private static MessageLite user(ByteString name, User user) {
    return sys.storage.raft.etcd.api.User.newBuilder()
        .setName(name)
        .setPassword(ByteString.copyFromUtf8(user.passwordHash().orElse("")))
        .addAllRoles(user.roles().stream().sorted(ORDER).toList())
        .setOptions(UserAddOptions.newBuilder().setNoPassword(user.passwordHash().isEmpty()))
        .build();
  }

  private static MessageLite role(ByteString name, List<Permission> permissions) {
    return Role.newBuilder().setName(name).addAllKeyPermission(permissions).build();
  }
}
