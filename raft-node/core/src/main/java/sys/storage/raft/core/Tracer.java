package sys.storage.raft.core;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/**
 * Describes each step of the protocol as a line of text, for a check against the TLA+
 * specification. The steps carry the names of the specification's actions.
 * docs/internals/specification.md has the format.
 */
final class Tracer {

  private final Node node;

  /** While this is empty, no method allocates anything. */
  private Optional<Consumer<String>> lines = Optional.empty();

  private boolean turnHasSteps;

  Tracer(Node node) {
    this.node = node;
  }

  void start(Consumer<String> to) {
    lines = Optional.of(to);
    write("Restart", node.snapshot().index() + " " + list(node.vote().stream().toList()));
  }

  boolean isOn() {
    return lines.isPresent();
  }

  void step(String name) {
    if (isOn()) {
      write(name, "");
    }
  }

  void step(String name, long number) {
    if (isOn()) {
      write(name, Long.toString(number));
    }
  }

  void step(String name, MemberId other) {
    if (isOn()) {
      write(name, other.toString());
    }
  }

  void learnedCommit(long index) {
    if (isOn()) {
      write("LearnCommit", index + " " + node.log.termAt(index));
    }
  }

  /** Call this after the leader has appended the requested configuration. */
  void reconfigured(Event.ChangeMembership request) {
    if (isOn()) {
      Configuration result = node.configuration();
      write(
          request.change().getClass().getSimpleName(),
          String.join(
              " ",
              Long.toString(request.expectedConfigurationIndex()),
              Long.toString(request.operatorEpoch()),
              list(result.voters()),
              list(result.outgoing()),
              list(result.learners())));
    }
  }

  /** Names the batch that makes the steps of this turn durable. */
  void endTurn() {
    if (turnHasSteps) {
      step("EndTurn", node.durability.nextNumber() - 1);
      turnHasSteps = false;
    }
  }

  private static String list(Collection<MemberId> members) {
    return members.isEmpty()
        ? "-"
        : members.stream().map(MemberId::toString).collect(Collectors.joining(","));
  }

  private void write(String name, String arguments) {
    turnHasSteps = true;
    String log = node.log.lastIndex() + " " + node.log.lastTerm() + " " + node.effective().index();
    lines
        .orElseThrow()
        .accept((node.self + " " + name + " " + node.term() + " " + log + " " + arguments).strip());
  }
}
