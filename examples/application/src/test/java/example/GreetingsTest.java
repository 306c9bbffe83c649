package example;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sys.storage.harness.linearizability.Checker;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.model.Register;
import sys.storage.harness.linearizability.model.Register.Input;
import sys.storage.harness.linearizability.model.Register.Output;
import sys.storage.raft.client.kv.Outcome;

class GreetingsTest {

  private final Checker<?, Input, Output> checker = new Checker<>(new Register());

  @Test
  void anUnansweredGreetingIsNotDone() throws IOException {
    int port;
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
    var nobody = List.of(URI.create("http://127.0.0.1:" + port));
    try (var greetings = new Greetings(nobody, Duration.ofMillis(300))) {
      assertFalse(greetings.set("hello") instanceof Outcome.Done<?>);
      assertFalse(greetings.get() instanceof Outcome.Done<?>);
    }
  }

  @Test
  void theCheckerTellsAStaleReadFromAConcurrentOne() {
    assertTrue(checker.isLinearizable(readOfNothing(15)));
    assertFalse(checker.isLinearizable(readOfNothing(30)));
  }

  /**
   * Builds a history in which Alice writes from time 10 to 20. Bob reads from the given time to 40,
   * and finds no value.
   */
  private static History<Input, Output> readOfNothing(long from) {
    var events = History.<Input, Output>builder();
    events.invoke("alice", new Input.Write("hello"), 10);
    if (from < 20) {
      events.invoke("bob", new Input.Read(), from);
    }
    events.ok("alice", new Output.Written(), 20);
    if (from > 20) {
      events.invoke("bob", new Input.Read(), from);
    }
    events.ok("bob", new Output.Value(Optional.empty()), 40);
    return events.build();
  }
}
