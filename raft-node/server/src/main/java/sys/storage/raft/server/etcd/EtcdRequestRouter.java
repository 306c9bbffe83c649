package sys.storage.raft.server.etcd;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import sys.storage.raft.engine.member.Admission;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.store.Retries;
import sys.storage.raft.engine.store.Route;
import sys.storage.raft.engine.store.Store;

/**
 * Runs a call on the {@link Route} that the {@link Store} chooses. While there is no route, the
 * call waits for an election or a connection. A write that may have been executed is never sent
 * again. Thread-safe and non-blocking.
 */
final class EtcdRequestRouter {
  private static final Duration LEADER_WAIT = Duration.ofSeconds(5);

  /**
   * How long a call waits for the end of a switch from etcd. etcd's address may lead here a moment
   * before that, and Go's client does not repeat a refused write.
   */
  private static final Duration SWITCH_WAIT = Duration.ofSeconds(10);

  private final Store store;

  EtcdRequestRouter(Store store) {
    this.store = store;
  }

  /** One attempt at a call through the store. Runs in the context of the call. */
  @FunctionalInterface
  interface Attempt<A> {
    CompletableFuture<A> run(MemberView member, Route route) throws EtcdFailure;
  }

  /** Repeats an attempt until a leader has taken it. */
  <A> CompletableFuture<A> run(Attempt<A> attempt) {
    Context call = Context.current();
    boolean switching = admission().switchesFromEtcd();
    Supplier<CompletableFuture<A>> routed =
        () -> {
          Context previous = call.attach();
          try {
            return once(store.route(), attempt);
          } catch (EtcdFailure | StatusRuntimeException refused) {
            return CompletableFuture.failedFuture(EtcdErrors.of(refused));
          } finally {
            call.detach(previous);
          }
        };
    Retries<A> retries =
        store.retries(
            switching ? SWITCH_WAIT : LEADER_WAIT, routed, failure -> refusal(failure, switching));
    return retries.after(routed.get());
  }

  private <A> CompletableFuture<A> once(Route route, Attempt<A> attempt) throws EtcdFailure {
    if (Context.current().isCancelled()) {
      // A client that has cancelled a write does not expect the write to be applied later.
      throw EtcdErrors.timedOut();
    }
    if (!route.isOpen()) {
      throw EtcdErrors.noLeader();
    }
    GrpcCallLogger.loggedId().ifPresent(store::announce);
    return attempt.run(store.node().view().orElseThrow(), route);
  }

  private Admission admission() {
    return store.node().view().map(MemberView::admission).orElse(Admission.OPEN);
  }

  private Optional<RetryableRefusal.Why> refusal(Throwable failure, boolean switching) {
    if (switching && EtcdErrors.isOfStandby(failure)) {
      boolean undone = !admission().switchesFromEtcd() && admission().readRefusal().isPresent();
      return undone ? Optional.empty() : Optional.of(RetryableRefusal.Why.STANDBY);
    }
    if (!EtcdErrors.isNotExecuted(failure)) {
      return Optional.empty();
    }
    return Optional.of(
        EtcdErrors.isLeaderBusy(failure)
            ? RetryableRefusal.Why.OVERLOADED
            : RetryableRefusal.Why.NOT_LEADING);
  }

  static <A> void respond(CompletableFuture<A> answer, StreamObserver<A> out) {
    var _ =
        answer.whenComplete((found, failure) -> {
          if (failure != null) {
            out.onError(EtcdErrors.of(failure));
            return;
          }
          try {
            out.onNext(found);
            out.onCompleted();
          } catch (StatusRuntimeException _) {
            // The client has disconnected.
          }
        });
  }
}
