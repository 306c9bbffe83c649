package sys.storage.raft.server.etcd;

import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthGrpc;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import java.util.List;
import java.util.Set;
import sys.storage.raft.etcd.api.ElectionGrpc;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.server.etcd.gateway.Gateway;
import sys.storage.raft.server.etcd.rpc.ApiCall;
import sys.storage.raft.server.etcd.rpc.CallRegistry;
import sys.storage.raft.server.etcd.rpc.GoAway;

/**
 * Sends the clients of the etcd port away. It works in sweeps, because a connection may still be in
 * its handshake, and a call may still be on its way. Runs on the port's event loop.
 */
final class ConnectionDrain {

  static final long SWEEP_MILLIS = 100;

  /** The streams that outlast their last request. Snapshots and ranges end by themselves. */
  private static final Set<MethodDescriptor<?, ?>> ENDLESS =
      Set.of(
          WatchGrpc.getWatchMethod(), ElectionGrpc.getObserveMethod(), HealthGrpc.getWatchMethod());

  private final ChannelGroup connections;
  private final CallRegistry calls;
  private final Gateway gateway;

  /** A stream lives for one more sweep, in which a single renewal gets its response. */
  private List<ApiCall> earlier = List.of();

  private volatile boolean drained;

  ConnectionDrain(ChannelGroup connections, CallRegistry calls, Gateway gateway) {
    this.connections = connections;
    this.calls = calls;
    this.gateway = gateway;
  }

  void sweep() {
    gateway.sendClientsAway();
    // GOAWAY precedes the end of a stream, so that its client resumes on another connection.
    connections.forEach(connection -> GoAway.of(connection).ifPresent(GoAway::begin));
    for (ApiCall call : earlier) {
      if (call.expectsRequests() || ENDLESS.contains(call.getMethodDescriptor())) {
        call.fail(EtcdErrors.stopped().getStatus());
      }
    }
    earlier = calls.inProgress();
    drained = earlier.isEmpty() && connections.stream().allMatch(ConnectionDrain::isIdle);
  }

  private static boolean isIdle(Channel connection) {
    return GoAway.of(connection).map(GoAway::isDrained).orElseGet(() -> Gateway.isIdle(connection));
  }

  /** Returns whether the last sweep found no request in progress. Any thread may ask. */
  boolean isDrained() {
    return drained;
  }
}
