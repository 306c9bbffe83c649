package sys.storage.raft.etcdlink;

import io.grpc.Metadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import sys.storage.raft.engine.standby.etcd.EtcdClient.Probe;
import sys.storage.raft.engine.standby.etcd.EtcdClient.Probe.Outcome;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/**
 * Finds out who answers at some URLs. It opens a watch, because that is the one call to which every
 * release of etcd responds with its cluster ID, even without a login and without a leader.
 *
 * <p>The watch stays open. A refused connection does not show that etcd has ended: after SIGTERM it
 * serves open streams for several seconds, and a firewall may refuse in its place. Thread-safe.
 */
final class AddressProbe {
  private static final WatchRequest ONE_KEY =
      WatchRequest.newBuilder()
          .setCreateRequest(WatchCreateRequest.newBuilder().setKey(EtcdConnection.ZERO))
          .build();

  private final EtcdConnector connector;
  private final Map<String, OpenWatch> watches = new ConcurrentHashMap<>();

  private record OpenWatch(EtcdConnection connection, Responses<WatchResponse> responses) {}

  AddressProbe(EtcdConnector connector) {
    this.connector = connector;
  }

  List<Probe> run(List<String> urls, Duration timeout) throws InterruptedException {
    List<Callable<Probe>> probes =
        urls.stream().<Callable<Probe>>map(url -> () -> probe(url, timeout)).toList();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      return threads.invokeAll(probes).stream().map(Future::resultNow).toList();
    }
  }

  private Probe probe(String url, Duration timeout) throws InterruptedException {
    try {
      long id = watch(url, timeout).getHeader().getClusterId();
      // etcd's gRPC proxy may send an empty header.
      OptionalLong cluster = id == 0 ? OptionalLong.empty() : OptionalLong.of(id);
      return new Probe(url, Outcome.ANSWERED, cluster, "etcd answers");
    } catch (CallFailure failure) {
      Outcome outcome = outcome(failure);
      OpenWatch earlier = watches.get(url);
      return outcome == Outcome.REFUSED && earlier != null && !earlier.responses.hasEnded()
          ? new Probe(
              url,
              Outcome.STILL_CONNECTED,
              OptionalLong.empty(),
              "new connections are refused, but an older one is still open")
          : new Probe(url, outcome, OptionalLong.empty(), failure.reason());
    } catch (IllegalArgumentException _) {
      // An etcd member may advertise a Unix socket.
      return new Probe(url, Outcome.TIMED_OUT, OptionalLong.empty(), "the URL cannot be called");
    }
  }

  private WatchResponse watch(String url, Duration timeout)
      throws CallFailure, InterruptedException {
    var headers = new Metadata();
    headers.put(EtcdOnlyCalls.HEADER, EtcdOnlyCalls.PROBE);
    EtcdConnection connection = connector.connect(url);
    try {
      Responses<WatchResponse> responses =
          connection.start(WatchGrpc.getWatchMethod(), ONE_KEY, headers);
      WatchResponse answer = responses.take(timeout);
      Optional.ofNullable(watches.put(url, new OpenWatch(connection, responses)))
          .ifPresent(replaced -> replaced.connection.close());
      return answer;
    } catch (CallFailure | InterruptedException e) {
      connection.close();
      throw e;
    }
  }

  void hangUp() {
    watches.values().forEach(it -> it.connection.close());
    watches.clear();
  }

  private static Outcome outcome(CallFailure failure) {
    if (failure.says(EtcdOnlyCalls.REFUSAL)) {
      return Outcome.REPLACED;
    }
    // etcd never says this to a watch. Our own members do, if waiting calls fill their memory.
    if (failure.isAnswer() && !failure.says("too many requests")) {
      return Outcome.ANSWERED;
    }
    return failure.isConnectionRefused() ? Outcome.REFUSED : Outcome.TIMED_OUT;
  }
}
