package sys.storage.raft.node.etcdlink;

import io.grpc.Metadata;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.node.etcd.EtcdOnlyCalls;
import sys.storage.raft.node.standby.etcd.EtcdClient.Probe;
import sys.storage.raft.node.standby.etcd.EtcdClient.Probe.Outcome;

/**
 * Finds out who answers at some URLs. It opens a watch, because that is the one call to which every
 * release of etcd responds with its cluster ID, even without a login and without a leader.
 */
final class AddressProbe {
  private static final WatchRequest ONE_KEY =
      WatchRequest.newBuilder()
          .setCreateRequest(WatchCreateRequest.newBuilder().setKey(EtcdConnection.ZERO))
          .build();

  private AddressProbe() {}

  static List<Probe> run(EtcdConnector connector, List<String> urls, Duration timeout)
      throws InterruptedException {
    List<Callable<Probe>> probes =
        urls.stream().<Callable<Probe>>map(url -> () -> probe(connector, url, timeout)).toList();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      return threads.invokeAll(probes).stream().map(Future::resultNow).toList();
    }
  }

  private static Probe probe(EtcdConnector connector, String url, Duration timeout)
      throws InterruptedException {
    var headers = new Metadata();
    headers.put(EtcdOnlyCalls.HEADER, EtcdOnlyCalls.PROBE);
    try (EtcdConnection connection = connector.connect(url)) {
      WatchResponse answer =
          connection.start(WatchGrpc.getWatchMethod(), ONE_KEY, headers).take(timeout);
      long id = answer.getHeader().getClusterId();
      // etcd's gRPC proxy may send an empty header.
      OptionalLong cluster = id == 0 ? OptionalLong.empty() : OptionalLong.of(id);
      return new Probe(url, Outcome.ANSWERED, cluster, "etcd answers");
    } catch (CallFailure failure) {
      return new Probe(url, outcome(failure), OptionalLong.empty(), failure.reason());
    } catch (IllegalArgumentException _) {
      // An etcd member may advertise a Unix socket.
      return new Probe(url, Outcome.TIMED_OUT, OptionalLong.empty(), "the URL cannot be called");
    }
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
