package sys.storage.raft.server.etcd;

import com.google.common.base.Suppliers;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.ElectionGrpc;
import sys.storage.raft.etcd.api.InspectionGrpc;
import sys.storage.raft.etcd.api.LockGrpc;
import sys.storage.raft.server.etcd.rpc.ApiMethod;
import sys.storage.raft.server.process.telemetry.RequestMetrics;

/**
 * Counts calls under etcd's metric names, so that dashboards and alerts for etcd work here too.
 * Thread-safe.
 *
 * <p>A call that its client cancels in the last tenth of its timeout counts as {@code
 * DeadlineExceeded}, except for a stream, Lock or Campaign.
 */
final class CallMetrics extends ServerStreamTracer.Factory {

  /**
   * These calls wait for other clients, for bcrypt or for a sample of the requests. Their durations
   * would raise etcd's alert on slow requests in a healthy cluster.
   */
  private static final Set<MethodDescriptor<?, ?>> UNTIMED =
      Set.of(
          LockGrpc.getLockMethod(),
          InspectionGrpc.getUsageMethod(),
          ElectionGrpc.getCampaignMethod(),
          AuthGrpc.getAuthenticateMethod());

  private final MeterRegistry registry;
  private final List<ServerServiceDefinition> services;
  private final Counter sentBytes;
  private final ConcurrentHashMap<String, Meters> methods = new ConcurrentHashMap<>();

  CallMetrics(MeterRegistry registry, List<ServerServiceDefinition> services) {
    this.registry = registry;
    this.services = services;
    this.sentBytes =
        Counter.builder("etcd.network.client.grpc.sent.bytes")
            .description("Bytes in the responses of the etcd API, encoded as protobuf")
            .register(registry);
  }

  /**
   * Registers the counters that are still zero, because {@code rate()} misses the events with which
   * a series begins. There are hundreds of them, so this is no part of a member's start.
   */
  void registerAll() {
    for (ApiMethod method : ApiMethod.allOf(services)) {
      Meters meters = metersOf(method.definition().getMethodDescriptor());
      EnumSet.allOf(Status.Code.class).forEach(meters::counter);
    }
  }

  void sent(long bytes) {
    sentBytes.increment((double) bytes);
  }

  private Meters metersOf(MethodDescriptor<?, ?> method) {
    return methods.computeIfAbsent(method.getFullMethodName(), _ -> new Meters(method));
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
      Meters found = metersOf(call.getMethodDescriptor());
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
    private final boolean timed;
    private final Supplier<Timer> time = Suppliers.memoize(this::newTimer);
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
      timed = !UNTIMED.contains(method);
    }

    private Timer newTimer() {
      return RequestMetrics.timer(
              "grpc.server.handling",
              "Time that calls of the etcd API took, except Lock, Campaign and Authenticate")
          .tags(tags)
          .register(registry);
    }

    private void handled(Status.Code code, long nanos) {
      if (timed) {
        time.get().record(nanos, TimeUnit.NANOSECONDS);
      }
      counter(code).increment();
    }

    private Counter counter(Status.Code code) {
      return handled.computeIfAbsent(
          code,
          _ ->
              Counter.builder("grpc.server.handled")
                  .description("Calls of the etcd API that ended")
                  .tags(tags)
                  .tag("grpc_code", inGo(code))
                  .register(registry));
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
