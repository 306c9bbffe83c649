package sys.storage.raft.engine.state.auth;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import sys.storage.raft.etcd.api.Permission;

/** Encodes {@link Accounts} for a snapshot: a head, the users and the roles, each with a count. */
public final class AccountsCodec {

  /** The bits of a user's first byte. No user has an owner below feature level 13. */
  private static final int HAS_PASSWORD = 1;

  private static final int HAS_OWNER = 2;

  private AccountsCodec() {}

  /** Equal accounts produce equal bytes. */
  public static byte[] encode(Accounts accounts) {
    var out = new ByteArrayOutputStream();
    out.writeBytes(head(accounts.enabled(), accounts.revision(), accounts.tokenKey()));
    out.writeBytes(Ints.toByteArray(accounts.users().size()));
    accounts.users().forEach((name, user) -> out.writeBytes(user(name, user)));
    out.writeBytes(Ints.toByteArray(accounts.roles().size()));
    accounts.roles().forEach((name, permissions) -> out.writeBytes(role(name, permissions)));
    return out.toByteArray();
  }

  static byte[] head(boolean enabled, long revision, ByteString tokenKey) {
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    out.writeBoolean(enabled);
    out.writeLong(revision);
    write(tokenKey.toByteArray(), out);
    return out.toByteArray();
  }

  static byte[] role(String name, List<Permission> permissions) {
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    write(name, out);
    out.writeInt(permissions.size());
    permissions.forEach(permission -> write(permission.toByteArray(), out));
    return out.toByteArray();
  }

  static byte[] user(String name, User user) {
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    write(name, out);
    out.writeByte(
        (user.passwordHash().isPresent() ? HAS_PASSWORD : 0)
            | (user.owner().isEmpty() ? 0 : HAS_OWNER));
    if (!user.owner().isEmpty()) {
      write(user.owner(), out);
    }
    if (user.passwordHash().isPresent()) {
      write(user.passwordHash().get(), out);
    }
    out.writeLong(user.since());
    out.writeInt(user.roles().size());
    user.roles().forEach(role -> write(role, out));
    return out.toByteArray();
  }

  private static void write(String text, ByteArrayDataOutput out) {
    write(ByteString.copyFromUtf8(text).toByteArray(), out);
  }

  private static void write(byte[] bytes, ByteArrayDataOutput out) {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IOException if the data is malformed
   */
  public static Accounts decode(DataInputStream in) throws IOException {
    boolean enabled = in.readBoolean();
    long revision = in.readLong();
    ByteString tokenKey = ByteString.copyFrom(readBytes(in));
    SortedMap<String, User> users = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      users.put(readText(in), readUser(in));
    }
    SortedMap<String, List<Permission>> roles = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      String name = readText(in);
      List<Permission> permissions = new ArrayList<>();
      for (int more = in.readInt(); more > 0; more--) {
        permissions.add(Permission.parseFrom(readBytes(in)));
      }
      roles.put(name, List.copyOf(permissions));
    }
    return new Accounts(enabled, revision, tokenKey, users, roles);
  }

  private static User readUser(DataInputStream in) throws IOException {
    int parts = in.readUnsignedByte();
    String owner = (parts & HAS_OWNER) != 0 ? readText(in) : "";
    Optional<String> hash =
        (parts & HAS_PASSWORD) != 0 ? Optional.of(readText(in)) : Optional.empty();
    long since = in.readLong();
    SortedSet<String> roles = new TreeSet<>();
    for (int left = in.readInt(); left > 0; left--) {
      roles.add(readText(in));
    }
    return new User(hash, roles, since, owner);
  }

  private static String readText(DataInputStream in) throws IOException {
    return ByteString.copyFrom(readBytes(in)).toStringUtf8();
  }

  private static byte[] readBytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > Accounts.MAX_BYTES) {
      throw new IOException(
          "a length of %d in the stored users and roles is outside 0..%d"
              .formatted(length, Accounts.MAX_BYTES));
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }
}
