package sys.storage.raft.server.process.telemetry;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.resources.memory.Share;

/** Exports the use of each share of a member's memory, and the time that requests wait for it. */
public final class MemoryMetrics {

  private MemoryMetrics() {}

  public static void register(MeterRegistry registry, MemoryAccount account) {
    for (Share share : Share.values()) {
      register(registry, Tags.of("share", share.label()), account.pool(share));
    }
  }

  private static void register(MeterRegistry registry, Tags tags, MemoryPool pool) {
    Gauge.builder("raft.memory.limit", pool::limitBytes)
        .description("Size of a share of the member's memory")
        .baseUnit("bytes")
        .tags(tags)
        .register(registry);
    Gauge.builder("raft.memory.used", () -> pool.usage().usedBytes())
        .description("Bytes of a share that are in use")
        .baseUnit("bytes")
        .tags(tags)
        .register(registry);
    Gauge.builder("raft.memory.waiting", () -> pool.usage().waiting())
        .description("Requests that are waiting for memory")
        .tags(tags)
        .register(registry);
    FunctionTimer.builder(
            "raft.memory.wait",
            pool,
            it -> it.usage().waits(),
            it -> it.usage().waitedNanos(),
            TimeUnit.NANOSECONDS)
        .description("Time that requests waited for memory")
        .tags(tags)
        .register(registry);
    FunctionCounter.builder("raft.memory.refusals", pool, it -> it.usage().refusals())
        .description("Requests that got no memory")
        .tags(tags)
        .register(registry);
  }
}
