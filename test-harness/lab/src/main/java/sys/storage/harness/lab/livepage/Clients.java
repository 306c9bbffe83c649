package sys.storage.harness.lab.livepage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import sys.storage.harness.lab.livepage.Moment.Request;
import sys.storage.harness.linearizability.Checker;
import sys.storage.harness.linearizability.CheckerOptions;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.HistoryBuilder;
import sys.storage.harness.linearizability.model.KeyValue;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.linearizability.verdict.Verdict;
import sys.storage.harness.simulation.display.recording.Camera;
import sys.storage.harness.simulation.script.ClientStep;
import sys.storage.harness.simulation.script.Outcome;
import sys.storage.harness.simulation.script.Step;
import sys.storage.harness.simulation.script.play.Player;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Claim;

/**
 * The clients of one simulated cluster. Each client sends one request to the leader on its side of
 * the partition, and retries until it gets a response. A client retries after a delay, or when the
 * leader changes.
 */
final class Clients {

  /** The key that all clients write and read. */
  private static final int KEY = 1;

  private static final String UNWRITTEN = "0";
  private static final long AGAIN_NANOS = 100_000_000;

  private final Player player;
  private final Camera camera;
  private final Consumer<Step> steps;
  private final HistoryBuilder<Input, Output> history = History.builder();
  private final List<Client> clients = new ArrayList<>();
  private Optional<Boolean> linearizable = Optional.of(true);
  private long values;

  /** A logical clock for the history, needed because many events share the same virtual time. */
  private long clock;

  /** The leader that a client last sent its request to. */
  private record Asked(int leader, long term) {}

  private static final class Client {
    private final String name;
    private final int side;
    private final boolean write;
    private long value;
    private Optional<Asked> asked = Optional.empty();
    private long againNanos;
    private Optional<Integer> answeredBy = Optional.empty();
    private Optional<Long> index = Optional.empty();

    Client(String name, int side, boolean write, long value) {
      this.name = name;
      this.side = side;
      this.write = write;
      this.value = value;
    }
  }

  /**
   * Starts with no clients.
   *
   * @param steps executes the clients' steps
   */
  Clients(Player player, Camera camera, Consumer<Step> steps) {
    this.player = player;
    this.camera = camera;
    this.steps = steps;
  }

  /** Adds a client on each side that writes a new, unique value. */
  void write(ClusterDisplayFrame now) {
    for (SortedSet<Integer> side : now.sides()) {
      long value = ++values;
      var client = new Client("writer-" + value, place(side, now), true, value);
      history.invoke(client.name, new Input.Put("k", Long.toString(value)), ++clock);
      clients.add(client);
    }
  }

  /** Adds a client on each side that reads. */
  void read(ClusterDisplayFrame now) {
    for (SortedSet<Integer> side : now.sides()) {
      var client = new Client("reader-" + (clients.size() + 1), place(side, now), false, 0);
      history.invoke(client.name, new Input.Get("k"), ++clock);
      clients.add(client);
    }
  }

  /** Places a client next to the side's leader or electable member, or else its first member. */
  private static int place(SortedSet<Integer> side, ClusterDisplayFrame now) {
    return now.claims().stream()
        .filter(claim -> side.contains(claim.member()))
        .max(Comparator.comparingLong(Claim::term))
        .map(Claim::member)
        .orElseGet(() -> Collections.min(side));
  }

  /** Returns whether a client has a new response, or is due to retry. */
  boolean areDue(long nowNanos) {
    return clients.stream().anyMatch(it -> it.answeredBy.isEmpty() && isDue(it, nowNanos));
  }

  private boolean isDue(Client client, long nowNanos) {
    return player
        .outcome(client.name)
        .map(outcome ->
            switch (outcome) {
              case Outcome.Waiting _ -> false;
              case Outcome.Acknowledged _, Outcome.Answered _ -> true;
              case Outcome.Refused _, Outcome.Unknown _, Outcome.Done _ ->
                  nowNanos >= client.againNanos;
            })
        .orElse(false);
  }

  /** Records new responses, and sends or retries the requests that are due. */
  void look(ClusterDisplayFrame now) {
    boolean answered = false;
    for (Client client : clients) {
      if (client.answeredBy.isEmpty()) {
        answered |= isAnswered(client);
        if (client.answeredBy.isEmpty()) {
          ask(client, now);
        }
      }
    }
    if (answered) {
      linearizable = check();
    }
  }

  private boolean isAnswered(Client client) {
    Optional<Output> output =
        player.outcome(client.name).flatMap(outcome -> output(client, outcome));
    if (output.isEmpty()) {
      return false;
    }
    history.ok(client.name, output.get(), ++clock);
    client.answeredBy = client.asked.map(Asked::leader);
    client.index =
        client.write
            ? client.asked.flatMap(it -> camera.indexOf(pod(it.leader), client.value))
            : Optional.empty();
    return true;
  }

  private static Optional<Output> output(Client client, Outcome outcome) {
    return switch (outcome) {
      case Outcome.Acknowledged() -> Optional.of(new Output.Done());
      case Outcome.Answered(long value) -> {
        client.value = value;
        yield Optional.of(new Output.Value(Optional.of(Long.toString(value))));
      }
      case Outcome.Waiting _, Outcome.Done _, Outcome.Unknown _, Outcome.Refused _ ->
          Optional.empty();
    };
  }

  private void ask(Client client, ClusterDisplayFrame now) {
    Optional<Asked> leader = leader(client.side, now);
    boolean isDue = isDue(client, now.atNanos());
    if (isDue) {
      client.againNanos = now.atNanos() + AGAIN_NANOS;
    }
    if (leader.isEmpty() || (leader.equals(client.asked) && !isDue)) {
      return;
    }
    String node = pod(leader.get().leader);
    boolean again = client.asked.isPresent();
    client.asked = leader;
    client.againNanos = now.atNanos() + AGAIN_NANOS;
    steps.accept(
        again
            ? new ClientStep.Retry(client.name, node)
            : client.write
                ? new ClientStep.Write(client.name, KEY, client.value, node)
                : new ClientStep.Read(client.name, KEY, false, node));
  }

  private static Optional<Asked> leader(int side, ClusterDisplayFrame now) {
    // If the client's member has been removed, the client uses a leader on any side.
    boolean gone = now.sides().stream().noneMatch(it -> it.contains(side));
    return now.sides().stream()
        .filter(it -> gone || it.contains(side))
        .flatMap(it -> now.claims().stream().filter(claim -> it.contains(claim.member())))
        .filter(Claim::leads)
        .max(Comparator.comparingLong(Claim::term))
        .map(claim -> new Asked(claim.member(), claim.term()));
  }

  private Optional<Boolean> check() {
    var checker =
        new Checker<>(KeyValue.startingWith(UNWRITTEN), CheckerOptions.standard().withWorkers(1));
    return switch (checker.check(history.build())) {
      case Verdict.Linearizable<Input, Output> _ -> Optional.of(true);
      case Verdict.Violation<Input, Output> _ -> Optional.of(false);
      case Verdict.Unknown<Input, Output> _ -> Optional.empty();
    };
  }

  Optional<Boolean> linearizable() {
    return linearizable;
  }

  /** Returns all requests so far, with their outcomes. */
  List<Request> requests(ClusterDisplayFrame now) {
    return clients.stream()
        .map(it ->
            new Request(it.write, it.value, it.side, it.answeredBy, it.index, isLost(it, now)))
        .toList();
  }

  private boolean isLost(Client client, ClusterDisplayFrame now) {
    return client.index.isPresent()
        && now.members().stream()
            .allMatch(it -> camera.indexOf(pod(it.number()), client.value).isEmpty());
  }

  /** Returns the outcome that each client has seen, so that a scenario can assert it. */
  List<Told> told() {
    return clients.stream()
        .flatMap(it -> player.outcome(it.name).stream().map(outcome -> new Told(it.name, outcome)))
        .toList();
  }

  /** See {@link #told}. */
  record Told(String client, Outcome outcome) {}

  static String pod(int member) {
    return "demo-" + member;
  }
}
