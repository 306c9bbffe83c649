package sys.storage.raft.node.state.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdFailure;

class PasswordsTest {
  private static final Caller ALICE = new Caller("alice", 1);

  private final Passwords passwords = new Passwords();

  private Accounts withPassword(String password) throws EtcdFailure {
    var user = new User(Optional.of(passwords.hash(password)), new TreeSet<>(), 1);
    return new Accounts(
        true, 1, ByteString.EMPTY, new TreeMap<>(Map.of("alice", user)), new TreeMap<>());
  }

  @Test
  void recallsOnlyAPasswordThatWasAccepted() throws EtcdFailure {
    Accounts accounts = withPassword("right");
    assertThat(passwords.recall(accounts, "alice", "right")).isEmpty();

    assertThat(passwords.check(accounts, "alice", "right")).isEqualTo(ALICE);
    assertThatThrownBy(() -> passwords.check(accounts, "alice", "wrong"))
        .isInstanceOf(EtcdFailure.class);

    assertThat(passwords.recall(accounts, "alice", "right")).contains(ALICE);
    assertThat(passwords.recall(accounts, "alice", "wrong")).isEmpty();
    assertThat(passwords.recall(accounts, "bob", "right")).isEmpty();
  }

  @Test
  void refusesAKnownPasswordAfterItHasChanged() throws EtcdFailure {
    assertThat(passwords.check(withPassword("old"), "alice", "old")).isEqualTo(ALICE);

    Accounts changed = withPassword("new");

    assertThat(passwords.recall(changed, "alice", "old")).isEmpty();
    assertThatThrownBy(() -> passwords.check(changed, "alice", "old"))
        .isInstanceOf(EtcdFailure.class);
  }
}
