package sys.storage.raft.server.clients.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BcryptScheduleTest {

  private static final InetSocketAddress GUESSER =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

  private long nanos;
  private int guesses;
  private final BcryptSchedule<String> schedule = new BcryptSchedule<>(() -> nanos);

  @BeforeEach
  void connect() {
    failTimes(1);
  }

  private void queueGuesses(int count) {
    for (int i = 0; i < count; i++) {
      var _ = schedule.add(GUESSER, "alice", "guess " + guesses++);
    }
  }

  private void failTimes(int count) {
    queueGuesses(count);
    for (int i = 0; i < count; i++) {
      schedule.charge(schedule.poll().orElseThrow(), true);
    }
  }

  private Optional<String> next() {
    return schedule.poll().map(BcryptSchedule.Ticket::task);
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.2, 1, alice", "127.0.0.1, 1, bob", "127.0.0.1, 2, alice"})
  void anotherAddressAccountOrConnectionPassesAFullQueue(String address, int port, String account) {
    failTimes(1);
    queueGuesses(2 * BcryptSchedule.CAPACITY);

    assertThat(
            schedule.add(
                new InetSocketAddress(InetAddress.ofLiteral(address), port), account, "other"))
        .contains("guess " + (BcryptSchedule.CAPACITY + 1));
    assertThat(schedule.size()).isEqualTo(BcryptSchedule.CAPACITY);
    assertThat(next()).contains("other");
  }

  @Test
  void onlyAThrottledAccountWaitsForThePause() {
    failTimes(BcryptSchedule.FREE_FAILURES);
    queueGuesses(1);
    var _ = schedule.add(GUESSER, "bob", "other");

    assertThat(next()).contains("other");
    assertThat(next()).isEmpty();
    nanos += BcryptSchedule.PAUSE.toNanos();
    assertThat(next()).isPresent();
  }

  @Test
  void newConnectionsAreThrottledOnlyForTheFailuresOfNewConnections() {
    failTimes(BcryptSchedule.FREE_FAILURES);
    for (int port = 2; port <= BcryptSchedule.FREE_FAILURES + 1; port++) {
      var _ = schedule.add(new InetSocketAddress(GUESSER.getAddress(), port), "alice", "" + port);
      schedule.poll().ifPresent(ticket -> schedule.charge(ticket, true));
    }

    assertThat(schedule.size()).isOne();
  }

  @Test
  void aThrottledTaskIsOverdueSoonerThanOthers() {
    failTimes(BcryptSchedule.FREE_FAILURES);
    var _ = schedule.add(GUESSER, "alice", "throttled");
    var _ = schedule.add(GUESSER, "bob", "other");

    nanos = BcryptSchedule.MAX_THROTTLED_WAIT.toNanos() + 1;
    assertThat(schedule.removeOverdue()).containsExactly("throttled");
    nanos = BcryptSchedule.MAX_WAIT.toNanos() + 1;
    assertThat(schedule.removeOverdue()).containsExactly("other");
  }

  @Test
  void oldFailuresAreForgiven() {
    failTimes(BcryptSchedule.FREE_FAILURES);
    nanos += BcryptSchedule.FORGIVEN_AFTER.toNanos();
    failTimes(1);
    queueGuesses(1);

    assertThat(next()).isPresent();
  }
}
