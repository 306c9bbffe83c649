package sys.storage.raft.node.etcd;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.etcd.api.ClusterGrpc;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.MemberView;
import sys.storage.raft.node.member.NodeView;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.memory.MemoryExhaustedException;
import sys.storage.raft.node.rpc.CallMemory;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdChecks;
import sys.storage.raft.node.state.command.EtcdCommand;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.store.Store;
import sys.storage.raft.node.store.Store.WhenBehind;
import sys.storage.raft.node.tls.NodeTls;
import sys.storage.raft.node.transport.PeerAddresses;

/**
 * Runs a request at the leader, which may be this member or another one. A write that may have been
 * executed is never sent again. While no leader is known, the request waits for an election to
 * finish. Thread-safe and non-blocking.
 */
final class EtcdRequestRouter implements AutoCloseable {

  private static final Duration LEADER_WAIT = Duration.ofSeconds(5);

  /**
   * Calls that are safe to repeat, and are therefore retried at the next leader if a leader dies
   * before it answers. The retry matters to Patroni, which demotes its PostgreSQL primary after a
   * single failed lease renewal.
   */
  private static final Set<String> IDEMPOTENT =
      Stream.of(
              LeaseGrpc.getLeaseKeepAliveMethod(),
              LeaseGrpc.getLeaseTimeToLiveMethod(),
              LeaseGrpc.getLeaseLeasesMethod(),
              ClusterGrpc.getMemberListMethod())
          .map(MethodDescriptor::getFullMethodName)
          .collect(Collectors.toUnmodifiableSet());

  private final NodeView node;
  private final PeerAddresses addresses;
  private final Store store;
  private final LeaderChannel channel;
  private final CallerAuthenticator authenticator;
  private final Metadata mark;
  private final Executor eventLoop;

  /**
   * @param tls empty if the node does not use TLS
   * @param eventLoop the thread that reads the clients' requests
   */
  EtcdRequestRouter(
      NodeView node,
      PeerAddresses addresses,
      Store store,
      Optional<NodeTls> tls,
      CallerAuthenticator authenticator,
      Executor eventLoop) {
    this.eventLoop = eventLoop;
    this.node = node;
    this.addresses = addresses;
    this.store = store;
    this.channel = new LeaderChannel(tls, store::timeOutForwarded);
    this.authenticator = authenticator;
    this.mark = CallHeadersInterceptor.forwardedBy(node.self().name());
  }

  /** The work that the leader does for a request. */
  @FunctionalInterface
  interface AtLeader<Q, A> {
    CompletableFuture<A> answer(MemberView member, Q request);
  }

  /** Turns the state machine's reply into a response. */
  @FunctionalInterface
  private interface Decoder<A> {
    /**
     * @param member the header fields that the responding member adds
     */
    A decode(byte[] reply, ResponseHeader member) throws EtcdFailure;
  }

  private static <A extends MessageLite> Decoder<A> parsing(Parser<A> parser) {
    return (reply, header) -> EtcdCommand.response(reply, parser, header);
  }

  /** Answers a call with the leader's response. */
  <Q, A> void answer(
      MethodDescriptor<Q, A> method, Q request, StreamObserver<A> out, AtLeader<Q, A> atLeader) {
    respond(ask(method, request, atLeader), out);
  }

  static <A> void respond(CompletableFuture<A> answer, StreamObserver<A> out) {
    var unused =
        answer.whenComplete(
            (found, failure) -> {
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

  /** Runs a request on whichever member leads. */
  <Q, A> CompletableFuture<A> ask(
      MethodDescriptor<Q, A> method, Q request, AtLeader<Q, A> atLeader) {
    return ask(method, request, atLeader, () -> false);
  }

  /**
   * Runs a request that a follower may be able to send to the leader through the {@link Store}.
   *
   * @param byStore whether {@code work} can now run on a follower
   */
  <Q, A> CompletableFuture<A> ask(
      MethodDescriptor<Q, A> method, Q request, AtLeader<Q, A> work, BooleanSupplier byStore) {
    return ask(new Question<>(method, request, work, byStore));
  }

  Executor eventLoop() {
    return eventLoop;
  }

  /** Executes a command for the caller on whichever member leads. */
  <Q extends MessageLite> CompletableFuture<EncodedResponse> command(
      MethodDescriptor<Q, EncodedResponse> method, EtcdCommand.Kind kind, Q request) {
    CallMemory memory = CallMemory.current();
    Decoder<EncodedResponse> decoder =
        (reply, header) -> EncodedResponse.ofReply(reply, header, memory);
    AtLeader<Q, EncodedResponse> execution =
        (member, asked) -> prepare(member, kind, asked, decoder).get();
    return ask(method, request, execution, store::takesCommands);
  }

  /**
   * A request for the leader.
   *
   * @param method the RPC to call if the leader cannot be reached through the {@link Store}
   * @param byStore whether a follower can use the store instead of forwarding the RPC
   */
  private record Question<Q, A>(
      MethodDescriptor<Q, A> method, Q request, AtLeader<Q, A> atLeader, BooleanSupplier byStore) {}

  private <Q, A> CompletableFuture<A> ask(Question<Q, A> question) {
    boolean mayForward = !CallHeadersInterceptor.isForwarded();
    Context call = Context.current();
    return store.retry(
        LEADER_WAIT,
        () -> attempt(question, mayForward, call),
        failure ->
            mayForward && mayRepeat(question, failure)
                ? Optional.of(why(failure))
                : Optional.empty());
  }

  private <Q, A> CompletableFuture<A> attempt(
      Question<Q, A> question, boolean mayForward, Context call) {
    if (call.isCancelled()) {
      // Do not submit a request that the client has cancelled, because the client does not expect
      // its write to be applied later.
      return CompletableFuture.failedFuture(EtcdErrors.timedOut());
    }
    Context previous = call.attach();
    try {
      return once(question, mayForward);
    } finally {
      call.detach(previous);
    }
  }

  private static RetryableRefusal.Why why(Throwable refusal) {
    return EtcdErrors.isLeaderBusy(refusal)
        ? RetryableRefusal.Why.OVERLOADED
        : RetryableRefusal.Why.NOT_LEADING;
  }

  private static boolean mayRepeat(Question<?, ?> question, Throwable failure) {
    MethodDescriptor<?, ?> method = question.method();
    return EtcdErrors.isNotExecuted(failure)
        || ((method.isSafe() || IDEMPOTENT.contains(method.getFullMethodName()))
            && EtcdErrors.isUnavailable(failure));
  }

  private <Q, A> CompletableFuture<A> once(Question<Q, A> question, boolean mayForward) {
    Optional<MemberView> member = node.view();
    if (member.isEmpty()) {
      return CompletableFuture.failedFuture(EtcdErrors.noLeader());
    }
    CoreStatus status = member.get().status();
    if (status.role() == Role.LEADER || (mayForward && question.byStore().getAsBoolean())) {
      GrpcCallLogger.loggedId().ifPresent(store::announce);
      return question.atLeader().answer(member.get(), question.request());
    }
    return status
        .leader()
        .filter(leader -> mayForward && !leader.equals(node.self()))
        .map(
            leader ->
                channel
                    .call(
                        question.method(),
                        question.request(),
                        addresses.etcd(leader),
                        authenticator.addTo(mark))
                    .thenCompose(answer -> executedHere(member.get(), answer)))
        .orElseGet(() -> CompletableFuture.failedFuture(EtcdErrors.noLeader()));
  }

  /**
   * Relays the leader's response as this member's own. As in etcd, the member first waits until it
   * has executed the request too, so that the next read or watch here sees the write.
   */
  private <A> CompletableFuture<A> executedHere(MemberView member, A answer) {
    return store
        .executedHere(ResponseHeaders.executedIndex(answer), WhenBehind.FAIL)
        .thenApply(_ -> ResponseHeaders.ofThis(member, answer));
  }

  /**
   * Has the leader execute a command for the current caller.
   *
   * @param parser parses the response for this kind of command
   */
  <A extends MessageLite> CompletableFuture<A> execute(
      MemberView member, EtcdCommand.Kind kind, MessageLite request, Parser<A> parser) {
    return prepare(member, kind, request, parser).get();
  }

  /**
   * Prepares a command that runs when the returned supplier is called. The caller is identified
   * now, while the context of the gRPC call is still available.
   */
  <A extends MessageLite> Supplier<CompletableFuture<A>> prepare(
      MemberView member, EtcdCommand.Kind kind, MessageLite request, Parser<A> parser) {
    return prepare(member, kind, request, parsing(parser));
  }

  private <A> Supplier<CompletableFuture<A>> prepare(
      MemberView member, EtcdCommand.Kind kind, MessageLite request, Decoder<A> decoder) {
    boolean forwarded = CallHeadersInterceptor.isForwarded();
    try {
      Caller caller = authenticator.caller();
      return () -> execute(member, caller, forwarded, kind, request, decoder);
    } catch (EtcdFailure refused) {
      return () -> CompletableFuture.failedFuture(refused);
    }
  }

  /**
   * @param forwarded whether another member forwarded the request and waits for the response
   */
  private <A> CompletableFuture<A> execute(
      MemberView member,
      Caller caller,
      boolean forwarded,
      EtcdCommand.Kind kind,
      MessageLite request,
      Decoder<A> decoder) {
    if (!FeatureLevel.ETCD_API.isActiveAt(member.featureLevel())) {
      return CompletableFuture.failedFuture(
          EtcdErrors.notHere("etcdserver: some members still run a release without this API"));
    }
    if (!FeatureLevel.REPLICATED_SETTINGS.isActiveAt(member.featureLevel())
        && EtcdChecks.writesLongValue(request)) {
      return CompletableFuture.failedFuture(new EtcdFailure(EtcdFailure.Reason.VALUE_TOO_LONG));
    }
    byte[] command = authenticator.named(caller, EtcdCommand.encode(kind, request));
    // A refusal is thrown only later, so that a follower executes the command first in that case
    // too.
    Function<CommandResult, Supplier<A>> receive =
        result -> {
          if (forwarded && result instanceof CommandResult.Executed) {
            store.local().tellCommitted();
          }
          try {
            A response = response(member, forwarded, result, decoder);
            return () -> response;
          } catch (RuntimeException refused) {
            return () -> {
              throw refused;
            };
          }
        };
    return store.execute(command, WhenBehind.FAIL, eventLoop, receive).thenApply(Supplier::get);
  }

  /** Returns the response in a result, or throws the result's error. */
  static <A extends MessageLite> A response(
      MemberView member, CommandResult result, Parser<A> parser) {
    return response(member, false, result, parsing(parser));
  }

  private static <A> A response(
      MemberView member, boolean forwarded, CommandResult result, Decoder<A> decoder) {
    return switch (result) {
      case CommandResult.Executed(long index, byte[] reply) -> {
        ResponseHeader header = ResponseHeaders.withoutRevision(member);
        if (forwarded) {
          header = header.toBuilder().setExecutedIndex(index).build();
        }
        try {
          yield decoder.decode(reply, header);
        } catch (EtcdFailure refused) {
          throw EtcdErrors.of(refused);
        } catch (MemoryExhaustedException noRoom) {
          // A refusal would make the client repeat the command, which has been executed.
          throw EtcdErrors.timedOut();
        }
      }
      case CommandResult.Unknown _ -> throw EtcdErrors.timedOut();
      case RetryableRefusal notNow -> throw EtcdErrors.of(notNow);
    };
  }

  @Override
  public void close() {
    channel.close();
  }
}
