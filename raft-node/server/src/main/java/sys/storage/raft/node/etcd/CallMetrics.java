package sys.storage.raft.node.etcd;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.node.telemetry.RequestMetrics;

/**
 * Counts calls under etcd's metric names, so that dashboards and alerts for etcd work here too.
 * Thread-safe.
 */
final class CallMetrics extends ServerStreamTracer.Factory {

  private final MeterRegistry registry;
  private final ConcurrentHashMap<String, Meters> methods = new ConcurrentHashMap<>();

  CallMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
    return new Call();
  }

  /**
   * Traces one call. A call to an unknown method is not counted, because clients could otherwise
   * create any number of meters by inventing method names.
   */
  private final class Call extends ServerStreamTracer {

    private final long sinceNanos = System.nanoTime();
    private volatile Optional<Meters> meters = Optional.empty();

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> call) {
      MethodDescriptor<?, ?> method = call.getMethodDescriptor();
      Meters found = methods.computeIfAbsent(method.getFullMethodName(), _ -> new Meters(method));
      found.started.increment();
      meters = Optional.of(found);
    }

    @Override
    public void streamClosed(Status status) {
      meters.ifPresent(it -> it.handled(status.getCode(), System.nanoTime() - sinceNanos));
    }
  }

  /** The meters of one method. */
  private final class Meters {

    private final Tags tags;
    private final Counter started;
    private final Timer time;
    private final ConcurrentHashMap<Status.Code, Counter> handled = new ConcurrentHashMap<>();

    private Meters(MethodDescriptor<?, ?> method) {
      tags =
          Tags.of(
              "grpc_type", inGo(method.getType()),
              "grpc_service", String.valueOf(method.getServiceName()),
              "grpc_method", String.valueOf(method.getBareMethodName()));
      started =
          Counter.builder("grpc.server.started")
              .description("Calls of the etcd API that began")
              .tags(tags)
              .register(registry);
      time =
          RequestMetrics.timer("grpc.server.handling", "Time that calls of the etcd API took")
              .tags(tags)
              .register(registry);
    }

    private void handled(Status.Code code, long nanos) {
      time.record(nanos, TimeUnit.NANOSECONDS);
      handled
          .computeIfAbsent(
              code,
              _ ->
                  Counter.builder("grpc.server.handled")
                      .description("Calls of the etcd API that ended")
                      .tags(tags)
                      .tag("grpc_code", inGo(code))
                      .register(registry))
          .increment();
    }
  }

  private static String inGo(MethodDescriptor.MethodType type) {
    return type.name().toLowerCase(Locale.ROOT).replace("streaming", "stream");
  }

  /**
   * Spells a status code as Go does, to match etcd's metric labels: {@code NOT_FOUND} becomes
   * {@code NotFound}.
   */
  private static String inGo(Status.Code code) {
    if (code == Status.Code.OK) {
      return "OK";
    }
    if (code == Status.Code.CANCELLED) {
      return "Canceled";
    }
    var name = new StringBuilder();
    for (String word : code.name().split("_", -1)) {
      name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
    }
    return name.toString();
  }
}
