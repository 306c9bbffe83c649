package sys.storage.raft.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.Tokens;
import sys.storage.raft.engine.state.auth.User;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.login.Passwords;

class RequestLoginTest {

  private long nowMillis;
  private final Tokens tokens = new Tokens(() -> ByteString.EMPTY, () -> nowMillis);

  private RequestLogin with(String token) {
    return new RequestLogin(
        new Passwords(new ClientLog(), new SimpleMeterRegistry()),
        tokens,
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
        new Credentials.Token(token));
  }

  @Test
  void aTokenDoesNotExpireWhileItsStreamIsOpen() throws EtcdFailure {
    var users = new TreeMap<>(Map.of("alice", new User(Optional.empty(), new TreeSet<>(), 1)));
    var accounts = new Accounts(true, 1, ByteString.copyFromUtf8("key"), users, new TreeMap<>());
    Caller alice = accounts.caller("alice");
    String token = tokens.sign(accounts, alice);
    RequestLogin stream = with(token);
    assertThat(stream.caller(accounts)).isEqualTo(alice);

    nowMillis += Duration.ofHours(2).toMillis();

    assertThatThrownBy(() -> with(token).caller(accounts)).isInstanceOf(EtcdFailure.class);
    assertThat(stream.caller(accounts)).isEqualTo(alice);
  }
}
