package sys.storage.raft.engine.state.auth;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.etcd.api.Permission;

/**
 * All users and roles.
 *
 * @param enabled whether authentication is enabled
 * @param revision counts the changes, starting at 1
 * @param tokenKey one part of the key with which members sign tokens. Backups contain it, so the
 *     key also has the cluster's secret; replaced whenever authentication is enabled
 * @param users the users by name
 * @param roles maps each role's name to its permissions, which are sorted by key
 */
public record Accounts(
    boolean enabled,
    long revision,
    ByteString tokenKey,
    SortedMap<String, User> users,
    SortedMap<String, List<Permission>> roles) {

  /**
   * The name of the administrator role, and also of the user that must exist before authentication
   * can be enabled.
   */
  public static final String ROOT = "root";

  /**
   * The size limit for the result of {@link #encode}. The accounts are held entirely in memory, and
   * are written to each snapshot in one piece.
   */
  public static final int MAX_BYTES = 8 << 20;

  public static final Accounts NONE =
      new Accounts(
          false, 1, ByteString.EMPTY, Collections.emptySortedMap(), Collections.emptySortedMap());

  /** The bits of a user's first byte. No user has an owner below feature level 13. */
  private static final int HAS_PASSWORD = 1;

  private static final int HAS_OWNER = 2;

  public Accounts {
    users = Collections.unmodifiableSortedMap(users);
    roles = Collections.unmodifiableSortedMap(roles);
  }

  /**
   * Returns the caller for a user who has just authenticated. An unknown user has no permissions.
   */
  public Caller caller(String user) {
    User found = users.get(user);
    return new Caller(user, found == null ? 0 : found.since());
  }

  /**
   * Returns the caller for the common name of a client certificate. A declared user with a password
   * is anonymous, because it may still have a certificate from before its login was changed.
   */
  public Caller certifiedCaller(String user) {
    User found = users.get(user);
    return found != null && !found.owner().isEmpty() && found.passwordHash().isPresent()
        ? Caller.ANONYMOUS
        : caller(user);
  }

  /** Returns who holds what a caller takes from an address. */
  public Holder holder(Caller caller, String address) {
    User found = enabled ? users.get(caller.user()) : null;
    if (found == null) {
      return Holder.ofAddress(address);
    }
    return found.roles().contains(ROOT)
        ? new Holder(caller.user(), address, true)
        : Holder.ofUser(caller.user());
  }

  /** Like {@link #holder}, for a call with which an administrator looks for trouble. */
  public Holder inspector(Caller caller, String address) {
    Holder usual = holder(caller, address);
    return usual.root() || !enabled ? Holder.ofAdministrator(address) : usual;
  }

  /** Returns a user's password hash, or empty if the user is unknown or has no password. */
  public Optional<String> passwordHash(String user) {
    return Optional.ofNullable(users.get(user)).flatMap(User::passwordHash);
  }

  /** Encodes the accounts for a snapshot. Equal accounts produce equal bytes. */
  public byte[] encode() {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeBoolean(enabled);
      out.writeLong(revision);
      write(tokenKey.toByteArray(), out);
      out.writeInt(users.size());
      for (Map.Entry<String, User> user : users.entrySet()) {
        write(user.getKey(), out);
        write(user.getValue(), out);
      }
      out.writeInt(roles.size());
      for (Map.Entry<String, List<Permission>> role : roles.entrySet()) {
        write(role.getKey(), out);
        out.writeInt(role.getValue().size());
        for (Permission permission : role.getValue()) {
          write(permission.toByteArray(), out);
        }
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  private static void write(User user, DataOutputStream out) throws IOException {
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
    for (String role : user.roles()) {
      write(role, out);
    }
  }

  private static void write(String text, DataOutputStream out) throws IOException {
    write(ByteString.copyFromUtf8(text).toByteArray(), out);
  }

  private static void write(byte[] bytes, DataOutputStream out) throws IOException {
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
    if (length < 0 || length > MAX_BYTES) {
      throw new IOException(
          "a length of %d in the stored users and roles is outside 0..%d"
              .formatted(length, MAX_BYTES));
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }
}
