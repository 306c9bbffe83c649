package sys.storage.harness.simulation.world.network;

import java.util.ArrayList;
import java.util.List;
import sys.storage.harness.simulation.world.choice.Choices;
import sys.storage.harness.simulation.world.choice.Draws;

/** One direction of the connection between two endpoints. */
final class Link {

  private final Draws losses;
  private final Draws doubles;
  private final Draws delays;
  private List<Runnable> clogged = new ArrayList<>();
  private boolean cut;
  private boolean clog;
  private long bytesPerSecond = Network.UNLIMITED;
  private long busyUntilNanos;

  /**
   * Uses separate random streams, so that a loss does not change later delays: see {@link Choices}.
   */
  Link(String way, Choices choices) {
    this.losses = choices.of("losses " + way);
    this.doubles = choices.of("doubles " + way);
    this.delays = choices.of("delays " + way);
  }

  Draws losses() {
    return losses;
  }

  Draws doubles() {
    return doubles;
  }

  Draws delays() {
    return delays;
  }

  void limit(long bandwidth) {
    bytesPerSecond = bandwidth;
  }

  boolean isLimited() {
    return bytesPerSecond != Network.UNLIMITED;
  }

  /** Queues a message behind the earlier ones, and returns the time until its last byte is out. */
  long transmit(long bytes, long nowNanos) {
    if (!isLimited()) {
      return 0;
    }
    busyUntilNanos = Math.max(busyUntilNanos, nowNanos) + bytes * 1_000_000_000 / bytesPerSecond;
    return busyUntilNanos - nowNanos;
  }

  boolean isCut() {
    return cut;
  }

  void cut(boolean isCut) {
    cut = isCut;
  }

  boolean isClogged() {
    return clog;
  }

  void clog() {
    clog = true;
  }

  /** Stops holding messages, and returns the held deliveries in order. */
  List<Runnable> unclog() {
    clog = false;
    List<Runnable> waited = clogged;
    clogged = new ArrayList<>();
    return waited;
  }

  void hold(Runnable delivery) {
    clogged.add(delivery);
  }
}
