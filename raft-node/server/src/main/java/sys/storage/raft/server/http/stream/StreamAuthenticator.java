package sys.storage.raft.server.http.stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Optional;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.read.ReadableRights;

/**
 * Authenticates the user of a {@code /stream} WebSocket. The stream's credentials are verified
 * again after every change to users or roles, because the change may have enabled authentication or
 * replaced a password.
 */
final class StreamAuthenticator {

  private final ReadableRights state;
  private final Login login;
  private final String address;

  /** The result of the last verification. It is replaced atomically. */
  private volatile Verification known;

  /** The credentials that a stream presented when it was opened. */
  @FunctionalInterface
  interface Login {

    /**
     * Returns the caller that the credentials identify now; may block.
     *
     * @throws EtcdFailure if the credentials are invalid
     */
    Caller caller() throws EtcdFailure;
  }

  /**
   * @param rights the users and roles that the login was verified against
   * @param refusal why the login is invalid, if it is
   */
  private record Verification(
      PermissionChecker rights, Caller caller, Optional<EtcdFailure> refusal) {}

  /**
   * Verifies the login; may block.
   *
   * @param state holds the user's permissions
   * @throws EtcdFailure if the login is invalid
   */
  StreamAuthenticator(ReadableRights state, Login login, String address) throws EtcdFailure {
    this.address = address;
    this.state = state;
    this.login = login;
    this.known = new Verification(state.rights(), login.caller(), Optional.empty());
  }

  /** Returns whether users and roles are unchanged since the last verification. */
  boolean isKnown() {
    return known.rights().equals(state.rights());
  }

  /**
   * Verifies the login again if users or roles have changed; may block.
   *
   * @return false if the login could not be verified, because too many logins are waiting
   */
  boolean look() {
    PermissionChecker rights = state.rights();
    if (known.rights().equals(rights)) {
      return true;
    }
    try {
      known = new Verification(rights, login.caller(), Optional.empty());
    } catch (EtcdFailure wrong) {
      if (wrong.reason() == EtcdFailure.Reason.TOO_MANY_LOGINS) {
        return false;
      }
      known = new Verification(rights, Caller.ANONYMOUS, Optional.of(wrong));
    }
    return true;
  }

  /** Returns the user's name, which is empty without a valid login. */
  String name() {
    return known.caller().user();
  }

  /** Returns the client's address. */
  String address() {
    return address;
  }

  Holder holder() {
    return state.rights().accounts().holder(known.caller(), address);
  }

  private Caller caller() throws EtcdFailure {
    Verification now = known;
    if (now.refusal().isPresent()) {
      throw now.refusal().get();
    }
    return now.caller();
  }

  /** Adds the user to a command if authentication is enabled. */
  byte[] named(byte[] command) throws EtcdFailure {
    return state.rights().areChecked() ? state.rights().named(caller(), command) : command;
  }

  /** Returns why the user may not read a key, or empty if the read is allowed. */
  Optional<String> refusal(Key key) {
    if (!state.rights().areChecked()) {
      return Optional.empty();
    }
    try {
      ByteString bytes = UnsafeByteOperations.unsafeWrap(key.bytes());
      state.rights().require(PermissionChecker.Use.READ, caller(), bytes, ByteString.EMPTY);
      return Optional.empty();
    } catch (EtcdFailure refused) {
      return Optional.of(refused.reason().text());
    }
  }
}
