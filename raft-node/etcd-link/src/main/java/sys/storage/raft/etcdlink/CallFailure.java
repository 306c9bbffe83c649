package sys.storage.raft.etcdlink;

import com.google.common.base.Throwables;
import io.grpc.Status;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.io.Serial;
import java.net.ConnectException;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.etcd.EtcdClient;

/** The status with which a call to one endpoint failed, and what to do about it. */
final class CallFailure extends IOException {
  @Serial private static final long serialVersionUID = 1;

  private final Status.Code code;
  private final String url;
  private final String description;

  CallFailure(String url, Status status) {
    super(status.getCause());
    this.url = url;
    this.code = status.getCode();
    this.description = Objects.requireNonNullElse(status.getDescription(), code.name());
  }

  /**
   * Whether the error has this text. etcd's errors share their codes, so only the text identifies
   * one.
   */
  boolean says(String text) {
    return description.contains(text);
  }

  boolean isUnimplemented() {
    return code == Status.Code.UNIMPLEMENTED;
  }

  boolean isTimeout() {
    return code == Status.Code.DEADLINE_EXCEEDED;
  }

  boolean isTooLarge() {
    return says("gRPC message exceeds maximum size");
  }

  /** Whether the token is missing, has expired, or is older than a change of the users. */
  boolean needsLogin() {
    return says("invalid auth token")
        || says("revision of auth store is old")
        || says("revision in header is old")
        || says("user name is empty")
        || says("user name not found")
        || says("permission denied");
  }

  /** Whether etcd runs there. An error from a proxy in front of etcd does not show that. */
  boolean isAnswer() {
    return says("etcdserver: ") || needsLogin() || isHandshakeRefused();
  }

  boolean isConnectionRefused() {
    // Timeouts and unreachable networks have the same class of exception.
    return Throwables.getRootCause(this) instanceof ConnectException failure
        && String.valueOf(failure.getMessage()).contains("Connection refused");
  }

  private boolean isHandshakeRefused() {
    return Throwables.getCausalChain(this).stream()
        .anyMatch(it ->
            it instanceof SSLHandshakeException && !(it instanceof SslHandshakeTimeoutException));
  }

  /** Returns the exception that {@link EtcdClient} promises for this failure. */
  IOException translated() {
    if (says("required revision has been compacted")) {
      return new EtcdClient.Compacted(url + ": " + description);
    }
    if (isTooLarge()) {
      return new EtcdClient.TooLarge(url + ": " + description);
    }
    if (says("authentication failed") || says("permission denied") || says("user name ")) {
      return new PrimaryClient.LoginRefused(getMessage());
    }
    return isAnswer() ? new PrimaryClient.Refused(getMessage()) : this;
  }

  String reason() {
    return Optional.ofNullable(getCause())
        .map(Throwables::getRootCause)
        .filter(cause -> !(cause instanceof NotSslRecordException)) // Its text is a hex dump.
        .map(Throwable::getMessage)
        .orElseGet(() -> description.lines().findFirst().orElse(code.name()));
  }

  @Override
  public String getMessage() {
    if (says("shutdownNow invoked")) {
      // A change of the role does this, so the message must not blame etcd or the network.
      return url + ": this member has aborted its call, and connects again";
    }
    return "%s: %s: %s".formatted(url, reason(), nextStep());
  }

  private String nextStep() {
    if (says("authentication failed")) {
      return "correct the user or the password for etcd";
    }
    if (needsLogin()) {
      return "give the password or the certificate of an etcd user with the role root";
    }
    if (isHandshakeRefused()) {
      return "check the CA, the client certificate, and that the server's certificate names this host";
    }
    if (says(EtcdOnlyCalls.REFUSAL) || isUnimplemented()) {
      return "use the client URL of an etcd 3.4 or later";
    }
    if (isAnswer()) {
      return "check etcd with `etcdctl endpoint status`";
    }
    return isConnectionRefused()
        ? "start etcd, or correct the endpoint"
        : "check that the members can reach etcd, and whether it needs http, https or a client certificate";
  }
}
