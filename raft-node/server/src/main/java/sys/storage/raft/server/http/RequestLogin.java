package sys.storage.raft.server.http;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.Tokens;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.server.clients.login.Passwords;

/**
 * The login of one request, which may be a watch or a stream that stays open for days. Credentials
 * that were accepted stay valid until the accounts revoke them. One thread at a time may use this.
 */
public final class RequestLogin {

  private final Passwords passwords;
  private final Tokens tokens;
  private final InetSocketAddress client;
  private final Credentials credentials;

  private boolean tokenWasAccepted;
  private Optional<PasswordCheck> lastCheck = Optional.empty();

  /** Whether the request's password matches a hash, which is empty if the user has none. */
  private record PasswordCheck(Optional<String> hash, boolean matches) {}

  RequestLogin(
      Passwords passwords, Tokens tokens, InetSocketAddress client, Credentials credentials) {
    this.passwords = passwords;
    this.tokens = tokens;
    this.client = client;
    this.credentials = credentials;
  }

  /**
   * Returns the caller that the credentials identify in these accounts. May wait for bcrypt.
   *
   * @throws EtcdFailure if the credentials are invalid, or if too many logins are waiting
   */
  public Caller caller(Accounts accounts) throws EtcdFailure {
    if (!accounts.enabled()) {
      return Caller.ANONYMOUS;
    }
    return switch (credentials) {
      case Credentials.None _ -> Caller.ANONYMOUS;
      case Credentials.Malformed _ -> throw new EtcdFailure(Reason.AUTH_FAILED);
      case Credentials.Certificate(String user) -> accounts.certifiedCaller(user);
      case Credentials.TrustedConnection _ -> accounts.caller(Accounts.ROOT);
      case Credentials.Token(String token) -> byToken(accounts, token);
      case Credentials.Password(String user, String password) ->
          byPassword(accounts, user, password);
    };
  }

  /**
   * Like {@link #caller}, but never waits. A password that is not remembered identifies no user.
   */
  Caller callerAtOnce(Accounts accounts) throws EtcdFailure {
    return credentials instanceof Credentials.Password(String user, String password)
        ? passwords.recall(accounts, client, user, password).orElse(Caller.ANONYMOUS)
        : caller(accounts);
  }

  boolean hasPassword() {
    return credentials instanceof Credentials.Password;
  }

  private Caller byToken(Accounts accounts, String token) throws EtcdFailure {
    Caller caller =
        tokens
            .check(accounts, token, tokenWasAccepted)
            .orElseThrow(() -> new EtcdFailure(Reason.INVALID_AUTH_TOKEN));
    tokenWasAccepted = true;
    return caller;
  }

  private Caller byPassword(Accounts accounts, String user, String password) throws EtcdFailure {
    Optional<String> hash = accounts.passwordHash(user);
    if (lastCheck.isEmpty() || !lastCheck.get().hash().equals(hash)) {
      lastCheck = Optional.of(new PasswordCheck(hash, matches(accounts, user, password)));
    }
    if (!lastCheck.orElseThrow().matches()) {
      throw new EtcdFailure(Reason.AUTH_FAILED);
    }
    return accounts.caller(user);
  }

  private boolean matches(Accounts accounts, String user, String password) throws EtcdFailure {
    try {
      var _ = passwords.check(accounts, client, user, password).join();
      return true;
    } catch (CompletionException failure) {
      if (!(failure.getCause() instanceof EtcdFailure refused)) {
        throw failure;
      }
      if (refused.reason() != Reason.AUTH_FAILED) {
        throw refused;
      }
      return false;
    }
  }
}
