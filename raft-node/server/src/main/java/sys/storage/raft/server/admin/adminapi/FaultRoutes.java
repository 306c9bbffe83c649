package sys.storage.raft.server.admin.adminapi;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FsyncProbe;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.admin.AdminErrorMapper;
import sys.storage.raft.engine.admin.AdminPreconditions;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.server.admin.fault.MemberFaultInjector;
import sys.storage.raft.server.http.RequestBodyReader;

/**
 * The routes that inject, list and remove faults. A member that was started without fault injection
 * refuses all these calls.
 */
public final class FaultRoutes {

  private static final String PATH = "/admin/faults";

  /**
   * The size limit for a request body. It is enough for the maximum number of rules, each of the
   * maximum length.
   */
  private static final int MAX_BYTES = 256 << 10;

  private final Optional<Injection> injection;

  /**
   * The parts of a member that fault injection needs.
   *
   * @param send sends messages to other members, subject to the injected network faults
   */
  public record Injection(
      MemberFaultInjector faults, MemberId self, Consumer<List<Message>> send, Fsync fsync) {}

  /** One fsync of the data directory. */
  @FunctionalInterface
  public interface Fsync {
    void run() throws IOException;
  }

  /**
   * Creates the routes.
   *
   * @param injection if empty, every call is refused
   */
  public FaultRoutes(Optional<Injection> injection) {
    this.injection = injection;
  }

  /** A handler that runs only when fault injection is enabled. */
  @FunctionalInterface
  private interface Call {
    void handle(Context ctx, Injection injection);
  }

  void addTo(RoutesConfig routes) {
    routes.get(PATH, allowed(FaultRoutes::report));
    routes.get(
        PATH + "/elections",
        allowed((ctx, injecting) -> AdminJsonCodec.write(ctx, injecting.faults().elections())));
    routes.post(PATH, allowed(FaultRoutes::inject));
    routes.delete(PATH, allowed(FaultRoutes::removeAll));
    routes.delete(PATH + "/{token}", allowed(FaultRoutes::remove));
    routes.post(PATH + "/probe", allowed(FaultRoutes::probe));
    routes.post(PATH + "/probe-fsync", allowed(FaultRoutes::probeFsync));
  }

  private Handler allowed(Call call) {
    return ctx -> {
      if (!ctx.queryParamMap().isEmpty()) {
        throw ProblemException.badRequest(
            "%s takes no parameters, but the request has '%s'"
                .formatted(ctx.path(), ctx.queryParamMap().keySet().iterator().next()));
      }
      call.handle(
          ctx,
          injection.orElseThrow(() ->
              ProblemException.forbidden(
                  Problem.FORBIDDEN,
                  "fault injection is disabled on this member. "
                      + Remedy.SET_VARIABLE.text("RAFT_FAULT_INJECTION=true"))));
    };
  }

  private static void report(Context ctx, Injection injection) {
    AdminJsonCodec.write(ctx, injection.faults().report());
  }

  private static void inject(Context ctx, Injection injection) {
    var request = RequestBodyReader.json(ctx, MAX_BYTES, FaultRequest.Inject.class);
    try {
      injection.faults().inject(request, injection.self().name());
    } catch (IllegalArgumentException e) {
      throw ProblemException.badRequest(String.valueOf(e.getMessage()));
    }
    report(ctx, injection);
  }

  private static void removeAll(Context ctx, Injection injection) {
    injection.faults().removeAll();
    report(ctx, injection);
  }

  private static void remove(Context ctx, Injection injection) {
    try {
      injection.faults().remove(ctx.pathParam("token"));
    } catch (IllegalArgumentException e) {
      throw ProblemException.badRequest(String.valueOf(e.getMessage()));
    }
    report(ctx, injection);
  }

  private static void probe(Context ctx, Injection injection) {
    var request = RequestBodyReader.json(ctx, MAX_BYTES, FaultRequest.Probe.class);
    MemberId peer = AdminPreconditions.id(request.peer());
    if (peer.name().equals(injection.self().name())) {
      throw ProblemException.badRequest(
          "peer '%s' is this member itself: specify another member".formatted(peer.name()));
    }
    UUID clusterId = request.clusterId();
    injection.send().accept(List.of(MemberFaultInjector.probe(clusterId, injection.self(), peer)));
    report(ctx, injection);
  }

  private static void probeFsync(Context ctx, Injection injection) {
    long before = System.nanoTime();
    try {
      injection.fsync().run();
    } catch (IOException e) {
      throw AdminErrorMapper.diskFailed("the fsync failed", e);
    }
    long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - before);
    AdminJsonCodec.write(ctx, new FsyncProbe(micros));
  }
}
