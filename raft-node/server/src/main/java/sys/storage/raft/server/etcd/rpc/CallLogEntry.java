package sys.storage.raft.server.etcd.rpc;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.raft.server.clients.clientlog.AnsweredRequest;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.clientlog.RequestCost;

/** Collects what the {@link ClientLog} says about one call. Thread-safe. */
final class CallLogEntry {

  private final MethodDescriptor<?, ?> method;
  private final long sinceNanos = System.nanoTime();
  private final AtomicLong responseBytes = new AtomicLong();
  private volatile Optional<Message> request = Optional.empty();
  private volatile String user = "";

  CallLogEntry(MethodDescriptor<?, ?> method) {
    this.method = method;
  }

  void identify(String name) {
    user = name;
  }

  void received(Message message) {
    // The account does not count the requests of a stream after their delivery.
    if (method.getType().clientSendsOneMessage()) {
      request = Optional.of(message);
    }
  }

  void sent(long bytes) {
    responseBytes.addAndGet(bytes);
  }

  /**
   * Logs the call if it was refused, slow or large.
   *
   * @param longLived whether the call may take any time without being slow
   */
  void write(ClientLog log, SocketAddress client, Status status, boolean longLived) {
    if (log.requests().isCounting()) {
      log.requests().add(client, user);
    }
    Optional<String> refusal = TooManyRequests.reasonOf(status);
    if (refusal.isPresent()) {
      log.refused(client, refusal.get(), () -> describe(status));
    } else if (request.isPresent()) {
      var cost =
          new RequestCost(
              System.nanoTime() - sinceNanos,
              request.get().getSerializedSize(),
              responseBytes.get());
      if (longLived ? cost.isLarge() : cost.isSlowOrLarge()) {
        log.expensive(client, cost, () -> describe(status));
      }
    }
    // A slow client keeps this object after the account has freed the request's memory.
    request = Optional.empty();
  }

  private AnsweredRequest describe(Status status) {
    return new AnsweredRequest(
        user,
        method.getFullMethodName(),
        request.map(RequestKeys::of).orElse(List.of()),
        status.getCode().name());
  }
}
