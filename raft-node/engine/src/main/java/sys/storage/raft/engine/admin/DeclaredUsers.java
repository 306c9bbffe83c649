package sys.storage.raft.engine.admin;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.BiConsumer;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.state.auth.PasswordHashes;
import sys.storage.raft.engine.state.auth.Tenants;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.quota.Quotas;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.DeclareUserRequest;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.RemoveUserRequest;

/**
 * Turns the description of a user into a command. The operator repeats each description every few
 * seconds, so one that changes nothing costs neither a log entry nor bcrypt. Thread-safe.
 */
public final class DeclaredUsers {
  private static final int MOST_VERIFIED = 10_000;

  private final ReadableState state;
  private final BiConsumer<EtcdCommand.Kind, MessageLite> commands;

  /** A digest of the password that matches each bcrypt hash. */
  private final Cache<String, HashCode> verified =
      CacheBuilder.newBuilder().maximumSize(MOST_VERIFIED).build();

  /**
   * @param commands executes a command with all permissions, and throws if that fails
   */
  public DeclaredUsers(ReadableState state, BiConsumer<EtcdCommand.Kind, MessageLite> commands) {
    this.state = state;
    this.commands = commands;
  }

  /** Blocks until the user matches. The caller must have confirmed that the state is current. */
  public UsersApi.Declared declare(AdminRequest.DeclareUser wanted) {
    Tenants before = tenants();
    var refusals = new ArrayList<String>();
    DeclareUserRequest whole = withoutPassword(wanted);
    DeclareUserRequest.Builder request =
        (wanted.skipRefusedQuotas().orElse(false)
                ? before.withoutRefusedQuotas(whole, refusals::add)
                : whole)
            .toBuilder();
    try {
      // A description that is refused must not cost a hash each time.
      var _ = before.after(request.build());
      wanted
          .password()
          .ifPresent(it ->
              request.setPasswordHash(hashOf(it, before.accounts().passwordHash(wanted.name()))));
      boolean matches = before.after(request.build()).equals(before);
      if (!matches) {
        commands.accept(EtcdCommand.Kind.DECLARE_USER, request.build());
      }
      return new UsersApi.Declared(
          matches,
          state.rights().accounts().enabled(),
          state
              .quotas()
              .counters()
              .filter(it -> it.quota().user().equals(wanted.name()))
              .map(Quotas.Counter::status)
              .toList(),
          state.rights().accounts().passwordHash(wanted.name()).isPresent(),
          refusals.stream().findFirst());
    } catch (EtcdFailure refused) {
      throw ProblemException.forbidden(
          Problem.FORBIDDEN,
          refused.detail().isEmpty() ? refused.reason().text() : refused.detail());
    }
  }

  public UsersApi.Owners remove(AdminRequest.RemoveUser user) {
    if (user.owner().equals(owners().owners().get(user.name()))) {
      commands.accept(
          EtcdCommand.Kind.REMOVE_USER,
          RemoveUserRequest.newBuilder().setName(user.name()).setOwner(user.owner()).build());
    }
    return owners();
  }

  public UsersApi.Owners owners() {
    return new UsersApi.Owners(tenants().owners());
  }

  private Tenants tenants() {
    return state.read(() -> new Tenants(state.rights().accounts(), state.quotas().limits()));
  }

  private static DeclareUserRequest withoutPassword(AdminRequest.DeclareUser wanted) {
    var request = DeclareUserRequest.newBuilder().setName(wanted.name()).setOwner(wanted.owner());
    for (UsersApi.Prefix prefix : wanted.prefixes()) {
      ByteString start = ByteString.copyFromUtf8(prefix.prefix());
      if (start.isEmpty() || start.size() > Key.MAX_BYTES || !(prefix.read() || prefix.write())) {
        throw ProblemException.badRequest(
            "each prefix needs 1 to %d bytes, and read or write".formatted(Key.MAX_BYTES));
      }
      // UTF-8 has no byte 255, so the range always has an end.
      Key end = KeyRange.withPrefix(Key.of(start.toByteArray())).to().orElseThrow();
      request
          .addPermissionsBuilder()
          .setPermType(typeOf(prefix))
          .setKey(start)
          .setRangeEnd(ByteString.copyFrom(end.bytes()));
      request
          .addQuotasBuilder()
          .setPrefix(start)
          .setMaxKeys(prefix.maxKeys())
          .setMaxBytes(prefix.maxBytes());
    }
    return request.build();
  }

  private static Permission.Type typeOf(UsersApi.Prefix prefix) {
    if (!prefix.write()) {
      return Permission.Type.READ;
    }
    return prefix.read() ? Permission.Type.READWRITE : Permission.Type.WRITE;
  }

  /** Keeps a hash that matches, because a new one would end the user's tokens and watches. */
  private String hashOf(String password, Optional<String> present) {
    if (password.isEmpty()) {
      return "";
    }
    String hash =
        present
            .filter(it ->
                digest(it, password).equals(verified.getIfPresent(it))
                    || (PasswordHashes.isWellFormed(it) && PasswordHashes.matches(it, password)))
            .orElseGet(() -> PasswordHashes.of(password));
    verified.put(hash, digest(hash, password));
    return hash;
  }

  private static HashCode digest(String hash, String password) {
    return Hashing.sha256().hashUnencodedChars(hash + password);
  }
}
