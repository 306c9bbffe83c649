package sys.storage.harness.simulation.world.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.store.ForwardedRequest;
import sys.storage.raft.engine.store.ForwardedResponse;
import sys.storage.raft.engine.store.LeaderAccess;

/**
 * A connection to one process of another member. Like TCP, a link repeats lost packets and delivers
 * nothing twice. Lost packets may break the link. The link is silent while the other process is
 * paused, and only sending reveals that the other process has ended.
 */
final class SimulatedLink implements LeaderAccess.Link {

  private static final long RETRANSMIT_NANOS = 70_000_000;
  private static final long HANDSHAKE_NANOS = 1_000_000_000;

  /** The probability that the link breaks instead of repeating a packet. */
  private static final double BREAK_SHARE = 0.05;

  private final String name;
  private final Life life;
  private final MemberId peer;
  private final Surroundings surroundings;
  private final Draws draws;
  private final Map<Long, CompletableFuture<ForwardedResponse>> unanswered = new TreeMap<>();
  private Optional<SimulatedProcess> accepted = Optional.empty();
  private boolean broken;
  private long lastId;

  SimulatedLink(String name, Life life, MemberId peer, Surroundings surroundings, Draws draws) {
    this.name = name;
    this.life = life;
    this.peer = peer;
    this.surroundings = surroundings;
    this.draws = draws;
  }

  /** Starts the handshake, which takes a round trip. */
  void open(UUID clusterId) {
    send(() ->
        surroundings
            .process(peer)
            .ifPresentOrElse(
                process -> process.life().now(() -> accept(process, clusterId)), this::reset));
    life.after(HANDSHAKE_NANOS, () -> broken |= accepted.isEmpty());
  }

  private void accept(SimulatedProcess process, UUID clusterId) {
    if (process.member().filter(member -> member.clusterId().equals(clusterId)).isPresent()) {
      sendBack(() -> accepted = Optional.of(process));
    } else {
      reset();
    }
  }

  boolean isOpen() {
    return accepted.isPresent() && !broken;
  }

  boolean isBroken() {
    return broken;
  }

  @Override
  public CompletableFuture<ForwardedResponse> ask(
      ForwardedRequest.Kind kind, byte[] payload, Executor sender) {
    var request = new ForwardedRequest(++lastId, kind, payload);
    var response = new CompletableFuture<ForwardedResponse>();
    unanswered.put(request.id(), response);
    sender.execute(() -> send(() -> arrive(accepted.orElseThrow(), request)));
    return response;
  }

  private void arrive(SimulatedProcess process, ForwardedRequest request) {
    if (process.life().isOver()) {
      reset();
    } else {
      process.life().now(() -> process.store().answer(request, this::respond));
    }
  }

  private void respond(ForwardedResponse response) {
    sendBack(() -> complete(response));
  }

  private void complete(ForwardedResponse response) {
    CompletableFuture<ForwardedResponse> waiting = unanswered.remove(response.id());
    if (waiting != null) {
      waiting.complete(response);
    }
  }

  private void reset() {
    sendBack(this::breakOff);
  }

  private void breakOff() {
    broken = true;
    for (long id : List.copyOf(unanswered.keySet())) {
      complete(ForwardedResponse.unknown(id, "the connection to the leader broke"));
    }
  }

  private void send(Runnable arrival) {
    new Packet(name, peer.name(), arrival).transmit();
  }

  private void sendBack(Runnable arrival) {
    new Packet(peer.name(), name, () -> life.now(arrival)).transmit();
  }

  private final class Packet {
    private final String from;
    private final String to;
    private final Runnable arrival;
    private boolean arrived;

    private Packet(String from, String to, Runnable arrival) {
      this.from = from;
      this.to = to;
      this.arrival = arrival;
    }

    private void transmit() {
      surroundings.carry(from, to, this::deliver);
      life.after(RETRANSMIT_NANOS, this::repeatIfLost);
    }

    private void deliver() {
      if (!arrived) {
        arrived = true;
        arrival.run();
      }
    }

    private void repeatIfLost() {
      if (arrived || broken) {
        return;
      }
      if (draws.chance(BREAK_SHARE)) {
        breakOff();
      } else {
        transmit();
      }
    }
  }
}
