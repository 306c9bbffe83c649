package sys.storage.raft.engine.state.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.state.command.Caller;

/** A token that is used stays good, and one that is not ends after an hour. */
class TokensTest {

  private static final Caller ALICE = new Caller("alice", 3);
  private static final Duration NEARLY = Tokens.LIFETIME.minusMinutes(1);

  private long nowMillis = 1_700_000_000_000L;
  private final Tokens tokens = new Tokens(() -> ByteString.EMPTY, () -> nowMillis);
  private final Accounts accounts = accounts("key", 3);
  private final String token = tokens.sign(accounts, ALICE);

  private static Accounts accounts(String key, long since) {
    SortedMap<String, User> users = new TreeMap<>();
    users.put("alice", new User(Optional.of("hash"), new TreeSet<>(), since));
    return new Accounts(
        true, since, ByteString.copyFromUtf8(key), users, Collections.emptySortedMap());
  }

  private void pass(Duration time) {
    nowMillis += time.toMillis();
  }

  @Test
  void eachUseGivesATokenItsWholeTimeAgain() {
    for (int i = 0; i < 5; i++) {
      pass(NEARLY);
      assertThat(tokens.check(accounts, token, false)).contains(ALICE);
    }
    pass(Tokens.LIFETIME.plusMillis(1));
    assertThat(tokens.check(accounts, token, false)).isEmpty();
  }

  @Test
  void reportsOfAUseArePassedOnAndEndAnHourAfterIt() {
    var second = new Tokens(() -> ByteString.EMPTY, () -> nowMillis);
    var third = new Tokens(() -> ByteString.EMPTY, () -> nowMillis);
    pass(NEARLY);
    assertThat(tokens.check(accounts, token, false)).contains(ALICE);
    pass(NEARLY);
    second.learn(tokens.uses());
    third.learn(second.uses());
    assertThat(third.check(accounts("other", 3), token, false)).isEmpty();
    assertThat(third.check(accounts, token, false)).contains(ALICE);
    pass(Duration.ofMinutes(2));
    assertThat(second.check(accounts, token, false)).isEmpty();
    assertThat(second.uses()).isEmpty();
  }

  @Test
  void callsThatMembersPassOnPushNoTokenOutOfUse() {
    pass(NEARLY);
    assertThat(tokens.check(accounts, token, false)).contains(ALICE);
    for (int i = 0; i < 12_000; i++) {
      pass(Duration.ofMillis(1));
      assertThat(tokens.check(accounts, tokens.sign(accounts, ALICE), false)).isPresent();
    }
    pass(Duration.ofMinutes(30));
    assertThat(tokens.check(accounts, token, false)).contains(ALICE);
  }

  /** A client may watch for days, and begin another watch on the same stream then. */
  @Test
  void aTokenDoesNotGrowOldOnAStreamThatWasOpenedWithIt() {
    pass(Duration.ofDays(3));
    assertThat(tokens.check(accounts, token, true)).contains(ALICE);
    assertThat(tokens.check(accounts, token, false)).as("it was used").contains(ALICE);
  }

  @Test
  void aTokenInUseEndsWithThePasswordTheUserAndTheKey() {
    assertThat(tokens.check(accounts, token, false)).contains(ALICE);
    for (boolean inHand : new boolean[] {false, true}) {
      assertThat(tokens.check(accounts("key", 4), token, inHand)).isEmpty();
      assertThat(tokens.check(accounts("other", 3), token, inHand)).isEmpty();
      assertThat(tokens.check(Accounts.NONE, token, inHand)).isEmpty();
      assertThat(tokens.check(accounts, token + "A", inHand)).isEmpty();
    }
    assertThat(tokens.check(accounts, token, false)).contains(ALICE);
  }
}
