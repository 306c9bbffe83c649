package sys.storage.raft.server.process.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.function.ToDoubleFunction;
import sys.storage.raft.server.peers.clock.ClockProbe;

/** Exports the clocks of the other members, and the round trips to them. */
public final class ClockMetrics {

  private ClockMetrics() {}

  public static void register(NodeMetrics metrics, ClockProbe probe, long electionTimeoutNanos) {
    Gauge.builder("raft.election.timeout.seconds", () -> electionTimeoutNanos / 1e9)
        .description("The configured election timeout")
        .register(metrics.registry());
    byPeer(
        metrics,
        probe,
        MultiGauge.builder("raft.peer.clock.offset.seconds")
            .description("How far a peer's clock is ahead of this member's; negative if behind"),
        it -> it.offset().toMillis() / 1e3);
    byPeer(
        metrics,
        probe,
        MultiGauge.builder("raft.peer.round.trip.seconds")
            .description("Duration of a small call to a peer, measured every 30 seconds"),
        it -> it.roundTrip().toNanos() / 1e9);
  }

  private static void byPeer(
      NodeMetrics metrics,
      ClockProbe probe,
      MultiGauge.Builder builder,
      ToDoubleFunction<ClockProbe.Measurement> value) {
    MultiGauge gauge = builder.register(metrics.registry());
    metrics.beforeScrape(() ->
        gauge.register(
            probe.measurements().stream()
                .<MultiGauge.Row<?>>map(
                    it -> MultiGauge.Row.of(Tags.of("peer", it.peer()), value.applyAsDouble(it)))
                .toList(),
            true));
  }
}
