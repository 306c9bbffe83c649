package sys.storage.raft.server.etcd;

import com.google.common.base.CaseFormat;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import sys.storage.raft.engine.member.NodeBusyException;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.state.command.EtcdErrorText;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.server.etcd.rpc.TooManyRequests;

/**
 * Maps failures to etcd's status codes and messages. Both must match etcd's exactly, because client
 * libraries recognize an error by them.
 */
public final class EtcdErrors {

  /**
   * Marks a response from a member that did not execute the request, so that another member may be
   * tried.
   */
  static final Metadata.Key<String> NOT_EXECUTED =
      Metadata.Key.of("raft-not-executed", Metadata.ASCII_STRING_MARSHALLER);

  private static final String STANDBY = "etcdserver: not the primary: ";

  private static final String TOO_LARGE = "etcdserver: request is too large";

  private EtcdErrors() {}

  /**
   * Returns whether a request failed for lack of a leader or a quorum. The refusal of a standby
   * does not count, because a retry is pointless then.
   */
  public static boolean isUnavailable(Throwable failure) {
    return of(failure).getStatus().getCode() == Status.Code.UNAVAILABLE && !isOfStandby(failure);
  }

  /** Returns whether a request was not executed because this cluster is not the primary. */
  static boolean isOfStandby(Throwable failure) {
    return String.valueOf(of(failure).getStatus().getDescription()).startsWith(STANDBY);
  }

  /** Returns whether the cause of a failure is likely to go away by itself. */
  static boolean isTransient(Throwable failure) {
    return isUnavailable(failure) || TooManyRequests.reasonOf(of(failure).getStatus()).isPresent();
  }

  /**
   * Translates the failure of a Lock or Election call. These services of etcd report a refusal as
   * {@code UNKNOWN}. The codes on which clients retry or log in again are kept, and so is that of
   * an exceeded limit.
   */
  static StatusRuntimeException ofCoordination(Throwable failure) {
    StatusRuntimeException error = of(failure);
    return switch (error.getStatus().getCode()) {
      case INVALID_ARGUMENT, NOT_FOUND, PERMISSION_DENIED -> {
        String text = String.valueOf(error.getStatus().getDescription());
        yield text.startsWith(TOO_LARGE) ? error : unknown(text);
      }
      default -> error;
    };
  }

  static StatusRuntimeException unknown(String text) {
    return Status.UNKNOWN.withDescription(text).asRuntimeException();
  }

  /** Creates the error for a request that this member cannot execute now and has not executed. */
  static StatusRuntimeException notHere(String text) {
    return notExecuted(Status.UNAVAILABLE.withDescription(text));
  }

  private static StatusRuntimeException notExecuted(Status status) {
    var trailers = new Metadata();
    trailers.put(NOT_EXECUTED, "true");
    return status.asRuntimeException(trailers);
  }

  public static StatusRuntimeException noLeader() {
    return notHere("etcdserver: no leader");
  }

  public static StatusRuntimeException timedOut() {
    return Status.UNAVAILABLE.withDescription("etcdserver: request timed out").asRuntimeException();
  }

  /** Creates the error for a request whose outcome was still unknown when the member stopped. */
  static StatusRuntimeException stopped() {
    return Status.UNAVAILABLE.withDescription("etcdserver: server stopped").asRuntimeException();
  }

  static StatusRuntimeException tooManyRequests(String reason) {
    return TooManyRequests.because(reason).asRuntimeException();
  }

  /** Returns whether the leader has not executed a write because too many others are waiting. */
  static boolean isLeaderBusy(Throwable failure) {
    return isNotExecuted(failure)
        && of(failure).getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED;
  }

  public static boolean isNotExecuted(Throwable failure) {
    return unwrapped(failure) instanceof StatusRuntimeException status
        && status.getTrailers() != null
        && status.getTrailers().containsKey(NOT_EXECUTED);
  }

  /**
   * Returns whether a request was refused for the given reason, here or by the member that it was
   * forwarded to.
   */
  static boolean isFor(Throwable failure, EtcdFailure.Reason reason) {
    return reason.text().equals(of(failure).getStatus().getDescription());
  }

  public static StatusRuntimeException of(Throwable failure) {
    return switch (unwrapped(failure)) {
      case StatusRuntimeException status ->
          switch (status.getStatus().getCode()) {
            // Do not pass these codes on, because the client would mistake them for its own
            // deadline or cancellation. It would then retry the request, even a write that was
            // already executed.
            case DEADLINE_EXCEEDED, CANCELLED -> timedOut();
            default -> status;
          };
      case EtcdFailure refused ->
          statusOf(refused.reason()).withDescription(refused.getMessage()).asRuntimeException();
      case TimeoutException _ -> timedOut();
      case CancellationException _ -> stopped();
      case MemoryExhaustedException overloaded ->
          TooManyRequests.because(overloaded).asRuntimeException();
      case NodeBusyException busy -> of(busy.reason());
      case Throwable fault ->
          Status.INTERNAL.withDescription(fault.toString()).withCause(fault).asRuntimeException();
    };
  }

  static StatusRuntimeException of(RetryableRefusal notNow) {
    return switch (notNow.why()) {
      case NOT_LEADING -> noLeader();
      case OVERLOADED -> notExecuted(tooManyRequests(notNow.text()).getStatus());
      case FULL ->
          Status.RESOURCE_EXHAUSTED
              .withDescription("etcdserver: mvcc: database space exceeded: " + notNow.text())
              .asRuntimeException();
      case STANDBY ->
          Status.UNAVAILABLE.withDescription(STANDBY + notNow.text()).asRuntimeException();
      case STOPPING -> notHere("etcdserver: server stopped");
    };
  }

  private static Status statusOf(EtcdFailure.Reason reason) {
    return switch (reason) {
      case COMPACTED, FUTURE_REVISION, LEASE_TOO_LONG -> Status.OUT_OF_RANGE;
      case LEASE_NOT_FOUND -> Status.NOT_FOUND;
      case LEASE_EXISTS -> Status.FAILED_PRECONDITION;
      case RESPONSE_TOO_LARGE,
          TOO_MANY_ACCOUNTS,
          TOO_MANY_LOGINS,
          TOO_MANY_LEASES,
          QUOTA_EXCEEDED ->
          Status.RESOURCE_EXHAUSTED;
      case MALFORMED,
          TOO_MUCH_AT_ONCE,
          KEY_NOT_FOUND,
          EMPTY_KEY,
          KEY_TOO_LONG,
          VALUE_TOO_LONG,
          VALUE_PROVIDED,
          LEASE_PROVIDED,
          TOO_MANY_OPERATIONS,
          DUPLICATE_KEY,
          INVALID_SORT,
          INVALID_DECLARATION,
          USER_EMPTY,
          ROLE_EMPTY,
          AUTH_FAILED,
          PERMISSION_NOT_GIVEN,
          INVALID_AUTH_MANAGEMENT,
          INVALID_PASSWORD_HASH,
          PASSWORD_TOO_LONG ->
          Status.INVALID_ARGUMENT;
      case PERMISSION_DENIED -> Status.PERMISSION_DENIED;
      case INVALID_AUTH_TOKEN -> Status.UNAUTHENTICATED;
      case ROOT_USER_MISSING,
          ROOT_ROLE_MISSING,
          USER_EXISTS,
          USER_NOT_FOUND,
          ROLE_EXISTS,
          ROLE_NOT_FOUND,
          ROLE_NOT_GRANTED,
          PERMISSION_NOT_GRANTED,
          AUTH_NOT_ENABLED ->
          Status.FAILED_PRECONDITION;
    };
  }

  /** Formats the reason for cancelling a watch as etcd does. */
  static String text(EtcdFailure refused) {
    Status status = of(refused).getStatus();
    return "rpc error: code = %s desc = %s"
        .formatted(
            CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, status.getCode().name()),
            EtcdErrorText.of(refused.reason().text()).message());
  }

  private static Throwable unwrapped(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
