package sys.storage.raft.server.clients.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.PasswordHashes;
import sys.storage.raft.engine.state.auth.User;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.server.clients.clientlog.ClientLog;

class PasswordsTest {
  private static final Caller ALICE = new Caller("alice", 1);
  private static final InetSocketAddress CLIENT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
  private static final InetSocketAddress GUESSER =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);
  private static final Accounts ACCOUNTS = withHash(PasswordHashes.of("right"));

  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private final Passwords passwords = new Passwords(new ClientLog(), metrics);

  private static Accounts withHash(String hash) {
    var user = new User(Optional.of(hash), new TreeSet<>(), 1);
    return new Accounts(
        true, 1, ByteString.EMPTY, new TreeMap<>(Map.of("alice", user)), new TreeMap<>());
  }

  private CompletableFuture<Caller> check(InetSocketAddress client, String password) {
    return passwords.check(ACCOUNTS, client, "alice", password);
  }

  private Optional<Caller> recall(InetSocketAddress client, String password) {
    return passwords.recall(ACCOUNTS, client, "alice", password);
  }

  private static void assertRefused(CompletableFuture<Caller> login) {
    assertThatThrownBy(login::join).hasRootCauseMessage(EtcdFailure.Reason.AUTH_FAILED.text());
  }

  @Test
  void recallsOnlyAPasswordThatWasAccepted() {
    assertThat(recall(CLIENT, "right")).isEmpty();
    assertRefused(check(CLIENT, "wrong"));
    assertThat(check(CLIENT, "right").join()).isEqualTo(ALICE);

    assertThat(recall(CLIENT, "wrong")).isEmpty();
    assertThat(recall(CLIENT, "right")).contains(ALICE);
    assertThat(passwords.recall(ACCOUNTS, CLIENT, "bob", "right")).isEmpty();
  }

  /** Bcrypt gives a run of zero bytes the hash of the empty text. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 72})
  void anEmptyPasswordDoesNotOpenAnAccountThatHasItsHash(int zeroBytes) {
    Accounts accounts = withHash(PasswordHashes.of(""));

    assertRefused(passwords.check(accounts, CLIENT, "alice", "\0".repeat(zeroBytes)));
  }

  @Test
  void aPasswordChangeOutdatesBothVerdicts() {
    assertRefused(check(CLIENT, "new"));
    assertThat(check(CLIENT, "right").join()).isEqualTo(ALICE);

    Accounts changed = withHash(PasswordHashes.of("new"));

    assertRefused(passwords.check(changed, CLIENT, "alice", "right"));
    assertThat(passwords.check(changed, CLIENT, "alice", "new").join()).isEqualTo(ALICE);
  }

  @Test
  void aGuessEndsTheQuickAnswersForTheGuesserOnly() {
    assertThat(check(CLIENT, "right").join()).isEqualTo(ALICE);

    assertThat(recall(GUESSER, "guess")).isEmpty();

    assertThat(recall(CLIENT, "right")).contains(ALICE);
    assertThat(recall(GUESSER, "right")).isEmpty();
  }

  @Test
  void aRepeatedWrongPasswordCostsOneHash() {
    Stream.generate(() -> check(CLIENT, "old"))
        .limit(150)
        .toList()
        .forEach(PasswordsTest::assertRefused);

    assertThat(metrics.get("raft.password.hashes").counter().count()).isOne();
  }

  @Test
  void cancelledWorkLeavesTheQueue() throws EtcdFailure {
    var work = new ArrayList<CompletableFuture<?>>();
    for (int i = 0; i < 100; i++) {
      work.add(check(GUESSER, "guess " + i));
      work.add(passwords.hash(CLIENT, "new", true));
    }
    Gauge queue = metrics.get("raft.password.queue.length").gauge();
    assertThat(queue.value()).isPositive();

    work.forEach(it -> it.cancel(false));

    assertThat(queue.value()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "$2a$10$short"})
  void aMalformedHashMatchesNoPassword(String hash) {
    assertRefused(passwords.check(withHash(hash), CLIENT, "alice", ""));
  }
}
