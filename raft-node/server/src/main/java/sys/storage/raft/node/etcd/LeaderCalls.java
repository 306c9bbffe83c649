package sys.storage.raft.node.etcd;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.node.http.RequestLog;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.NotNow;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.Rules;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdChecks;
import sys.storage.raft.node.state.command.EtcdCommand;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.store.Store;
import sys.storage.raft.node.store.Store.WhenBehind;
import sys.storage.raft.node.tls.NodeTls;
import sys.storage.raft.node.transport.PeerAddresses;

/**
 * Lets the leader answer a request: this member, or the one that leads. A write is sent once. While
 * no leader is known it waits for an election to end. Any thread; nothing here blocks.
 */
final class LeaderCalls implements AutoCloseable {

  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long LOOK_AGAIN_MILLIS = 10;

  private static final Executor LATER =
      CompletableFuture.delayedExecutor(
          LOOK_AGAIN_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

  /**
   * Calls that go to the next leader when a leader dies before it answers. Patroni demotes its
   * primary after a single failed renewal.
   */
  private static final Set<MethodDescriptor<?, ?>> IDEMPOTENT =
      Set.of(
          LeaseGrpc.getLeaseKeepAliveMethod(),
          LeaseGrpc.getLeaseTimeToLiveMethod(),
          LeaseGrpc.getLeaseLeasesMethod(),
          KVGrpc.getRangeMethod());

  private final RaftNode node;
  private final PeerAddresses addresses;
  private final Store store;
  private final LeaderChannel channel;
  private final Credentials credentials;
  private final Metadata mark;

  /**
   * @param tls empty: the node speaks none
   */
  LeaderCalls(
      RaftNode node,
      PeerAddresses addresses,
      Store store,
      Optional<NodeTls> tls,
      Credentials credentials) {
    this.node = node;
    this.addresses = addresses;
    this.store = store;
    this.channel = new LeaderChannel(tls);
    this.credentials = credentials;
    this.mark = CallHeaders.forwardedBy(node.self().name());
  }

  /** What the leader does. */
  @FunctionalInterface
  interface AtLeader<Q, A> {
    CompletableFuture<A> answer(RaftMember member, Q request);
  }

  /** Answers a call with what the leader says. */
  <Q, A> void answer(
      MethodDescriptor<Q, A> method, Q request, StreamObserver<A> out, AtLeader<Q, A> atLeader) {
    respond(ask(method, request, atLeader), out);
  }

  static <A> void respond(CompletableFuture<A> answer, StreamObserver<A> out) {
    var unused =
        answer.whenComplete(
            (found, failure) -> {
              if (failure != null) {
                out.onError(Failures.of(failure));
                return;
              }
              try {
                out.onNext(found);
                out.onCompleted();
              } catch (StatusRuntimeException _) {
                // The client has gone.
              }
            });
  }

  /** Lets the leader answer, wherever it is. */
  <Q, A> CompletableFuture<A> ask(
      MethodDescriptor<Q, A> method, Q request, AtLeader<Q, A> atLeader) {
    return ask(new Question<>(method, request, atLeader, false));
  }

  /**
   * Lets the leader execute a command of the caller, wherever the leader is.
   *
   * @param parser of the response that the kind of command has
   */
  <Q extends MessageLite, A extends MessageLite> CompletableFuture<A> command(
      MethodDescriptor<Q, A> method, EtcdCommand.Kind kind, Q request, Parser<A> parser) {
    AtLeader<Q, A> execution = (member, asked) -> execute(member, kind, asked, parser);
    return ask(new Question<>(method, request, execution, true));
  }

  /**
   * What is to be answered.
   *
   * @param method by which a leader is asked that cannot be asked by the {@link Store}
   * @param isCommand whether nothing is asked of the leader but to execute a command
   */
  private record Question<Q, A>(
      MethodDescriptor<Q, A> method, Q request, AtLeader<Q, A> atLeader, boolean isCommand) {}

  private <Q, A> CompletableFuture<A> ask(Question<Q, A> question) {
    boolean mayForward = !CallHeaders.isForwarded();
    Executor inContext = Context.current().fixedContextExecutor(Runnable::run);
    return attempt(question, mayForward, System.nanoTime() + PATIENCE_NANOS, inContext);
  }

  private <Q, A> CompletableFuture<A> attempt(
      Question<Q, A> question, boolean mayForward, long deadline, Executor inContext) {
    if (Context.current().isCancelled()) {
      // A client that has gone must not find later that its write was made after all.
      return CompletableFuture.failedFuture(Failures.timedOut());
    }
    CompletableFuture<A> answer = once(question, mayForward);
    return answer.exceptionallyCompose(
        failure ->
            mayForward && mayRepeat(question, failure) && System.nanoTime() - deadline < 0
                ? CompletableFuture.supplyAsync(() -> true, LATER)
                    .thenComposeAsync(_ -> attempt(question, true, deadline, inContext), inContext)
                : CompletableFuture.failedFuture(failure));
  }

  private static boolean mayRepeat(Question<?, ?> question, Throwable failure) {
    return Failures.isNotExecuted(failure)
        || (IDEMPOTENT.contains(question.method())
            && Failures.of(failure).getStatus().getCode() == Status.Code.UNAVAILABLE);
  }

  private <Q, A> CompletableFuture<A> once(Question<Q, A> question, boolean mayForward) {
    Optional<RaftMember> member = node.member();
    if (member.isEmpty()) {
      return CompletableFuture.failedFuture(Failures.noLeader());
    }
    CoreStatus status = member.get().status();
    // By the store, the leader's log would not name the request.
    boolean byStore = question.isCommand() && mayForward && !RequestLog.isOn();
    if (status.role() == Role.LEADER || (byStore && store.takesCommands())) {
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
                        credentials.addTo(mark))
                    .thenCompose(answer -> executedHere(member.get(), answer)))
        .orElseGet(() -> CompletableFuture.failedFuture(Failures.noLeader()));
  }

  /**
   * Makes the leader's answer this member's own. As in etcd, that is given when this member has
   * executed the request as well: whoever reads or watches here next finds what it has written.
   */
  private <A> CompletableFuture<A> executedHere(RaftMember member, A answer) {
    return store
        .executedHere(member, Headers.executedIndex(answer), WhenBehind.FAIL)
        .thenApply(_ -> Headers.ofThis(member, answer));
  }

  /**
   * Lets the leader execute a command for the caller of the present call.
   *
   * @param parser of the response that the kind of command has
   */
  <A extends MessageLite> CompletableFuture<A> execute(
      RaftMember member, EtcdCommand.Kind kind, MessageLite request, Parser<A> parser) {
    return prepare(member, kind, request, parser).get();
  }

  /** A command for the caller of the present call, to be executed later. */
  <A extends MessageLite> Supplier<CompletableFuture<A>> prepare(
      RaftMember member, EtcdCommand.Kind kind, MessageLite request, Parser<A> parser) {
    boolean forwarded = CallHeaders.isForwarded();
    try {
      Caller caller = credentials.caller();
      return () -> execute(member, caller, forwarded, kind, request, parser);
    } catch (EtcdFailure refused) {
      return () -> CompletableFuture.failedFuture(refused);
    }
  }

  /** Lets the leader execute a command of the cluster itself. */
  <A extends MessageLite> CompletableFuture<A> executeForCluster(
      RaftMember member, EtcdCommand.Kind kind, MessageLite request, Parser<A> parser) {
    return execute(member, Caller.CLUSTER, false, kind, request, parser);
  }

  /**
   * @param forwarded whether another member waits for the answer
   */
  private <A extends MessageLite> CompletableFuture<A> execute(
      RaftMember member,
      Caller caller,
      boolean forwarded,
      EtcdCommand.Kind kind,
      MessageLite request,
      Parser<A> parser) {
    if (member.state().featureLevel() < KeyValueState.LEVEL_OF_ETCD) {
      return CompletableFuture.failedFuture(
          Failures.notHere("etcdserver: some members still run a release without this API"));
    }
    if (member.state().featureLevel() < Rules.LEVEL && EtcdChecks.writesLongValue(request)) {
      return CompletableFuture.failedFuture(new EtcdFailure(EtcdFailure.Reason.VALUE_TOO_LONG));
    }
    byte[] command = credentials.named(caller, EtcdCommand.encode(kind, request));
    CompletableFuture<CommandResult> result =
        caller.equals(Caller.CLUSTER)
            ? member.executeForCluster(command)
            : store.execute(command, WhenBehind.FAIL);
    return result.thenApply(end -> response(member, forwarded, end, parser));
  }

  private static <A extends MessageLite> A response(
      RaftMember member, boolean forwarded, CommandResult result, Parser<A> parser) {
    return switch (result) {
      case CommandResult.Executed(long index, byte[] reply) -> {
        ResponseHeader header = Headers.withoutRevision(member);
        if (forwarded) {
          header = header.toBuilder().setExecutedIndex(index).build();
          member.tellCommitted();
        }
        try {
          yield EtcdCommand.response(reply, parser, header);
        } catch (EtcdFailure refused) {
          throw Failures.of(refused);
        }
      }
      case CommandResult.Unknown _ -> throw Failures.timedOut();
      case NotNow notNow -> throw Failures.of(notNow);
    };
  }

  @Override
  public void close() {
    channel.close();
  }
}
