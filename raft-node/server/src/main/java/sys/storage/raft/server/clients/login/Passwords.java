package sys.storage.raft.server.clients.login;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.PasswordHashes;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.login.BcryptWorker.Turn;
import sys.storage.raft.server.clients.login.PasswordCache.Attempt;
import sys.storage.raft.server.clients.login.PasswordCache.Verdict;

/**
 * Checks and hashes passwords for all ports of a member. A returned future fails with an {@link
 * EtcdFailure}, and cancelling it drops the work. Thread-safe and non-blocking.
 */
public final class Passwords {

  /** The schedule's account for the new passwords of administrators. */
  private static final String NEW_PASSWORDS = "";

  private final PasswordCache cache = new PasswordCache();
  private final BcryptWorker worker = new BcryptWorker();
  private final ClientLog log;
  private final Counter hashes;

  public Passwords(ClientLog log, MeterRegistry metrics) {
    this.log = log;
    this.hashes =
        Counter.builder("raft.password.hashes")
            .description("Runs of bcrypt, for logins and new passwords")
            .register(metrics);
    Gauge.builder("raft.password.queue.length", worker, BcryptWorker::waiting)
        .description("Logins and new passwords that are waiting for bcrypt")
        .register(metrics);
  }

  /**
   * Hashes a new password.
   *
   * @param permitted whether the client seems to be allowed to set passwords. If not, the work is
   *     throttled like the login of an unknown user
   */
  public CompletableFuture<String> hash(
      InetSocketAddress client, String password, boolean permitted) throws EtcdFailure {
    PasswordHashes.checkLength(password);
    var hash = new CompletableFuture<String>();
    worker.submit(
        client,
        permitted ? NEW_PASSWORDS : PasswordHashes.LOCKED,
        hash,
        () -> {
          hashes.increment();
          hash.complete(PasswordHashes.of(password));
          return permitted ? Turn.SUCCEEDED : Turn.FAILED;
        });
    return hash;
  }

  /** Checks a user's password, and logs a failure. */
  public CompletableFuture<Caller> check(
      Accounts accounts, InetSocketAddress client, String name, String password) {
    if (!accounts.enabled()) {
      return CompletableFuture.failedFuture(new EtcdFailure(Reason.AUTH_NOT_ENABLED));
    }
    var login = new PendingLogin(accounts, client, name, password);
    if (!login.answerFromCache()) {
      login.logIfOverloaded();
      worker.submit(client, login.attempt.hash(), login.result, login::takeTurn);
    }
    return login.result;
  }

  /** Returns the caller if {@link #check} would accept the password at once. Queues no work. */
  public Optional<Caller> recall(
      Accounts accounts, InetSocketAddress client, String name, String password) {
    return cache.lookUp(attempt(accounts, client, name, password)) == Verdict.RIGHT
        ? Optional.of(accounts.caller(name))
        : Optional.empty();
  }

  /** An unknown user costs a bcrypt too, so that a quick refusal does not reveal who exists. */
  private Attempt attempt(
      Accounts accounts, InetSocketAddress client, String name, String password) {
    return cache.attempt(
        client, accounts.passwordHash(name).orElse(PasswordHashes.LOCKED), name, password);
  }

  private final class PendingLogin {
    private final CompletableFuture<Caller> result = new CompletableFuture<>();
    private final Attempt attempt;
    private final Caller caller;
    private final String password;
    private final boolean userExists;

    private PendingLogin(
        Accounts accounts, InetSocketAddress client, String name, String password) {
      this.attempt = attempt(accounts, client, name, password);
      this.caller = accounts.caller(name);
      this.password = password;
      this.userExists = accounts.users().containsKey(name);
    }

    private void logIfOverloaded() {
      var _ =
          result.whenComplete((_, failure) -> {
            if (failure instanceof EtcdFailure refused
                && refused.reason() == Reason.TOO_MANY_LOGINS) {
              log.failedLogin(attempt.client(), caller.user(), "too many logins are waiting");
            }
          });
    }

    private boolean answerFromCache() {
      Verdict verdict = cache.lookUp(attempt);
      if (verdict != Verdict.UNKNOWN) {
        answer(verdict == Verdict.RIGHT);
      }
      return verdict != Verdict.UNKNOWN;
    }

    private Turn takeTurn() {
      if (answerFromCache()) {
        return Turn.UNUSED;
      }
      hashes.increment();
      boolean matches = PasswordHashes.matches(attempt.hash(), password);
      cache.remember(attempt, matches);
      answer(matches);
      return matches ? Turn.SUCCEEDED : Turn.FAILED;
    }

    private void answer(boolean matches) {
      if (matches) {
        result.complete(caller);
      } else {
        log.failedLogin(
            attempt.client(), caller.user(), userExists ? "wrong password" : "unknown user");
        result.completeExceptionally(new EtcdFailure(Reason.AUTH_FAILED));
      }
    }
  }
}
