package sys.storage.raft.server.etcd;

import com.google.common.base.Throwables;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.server.admin.usage.Holdings;
import sys.storage.raft.server.clients.clientlog.ClientLog;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.etcd.gateway.HealthIndicators;
import sys.storage.raft.server.etcd.gateway.MonitoringEndpoints;
import sys.storage.raft.server.http.ClientQuota;
import sys.storage.raft.server.process.telemetry.NodeMetrics;

/**
 * Serves the etcd port's probes and metrics in plain text, without any of its services. Unlike the
 * etcd port, it answers outside a cluster and during a catch-up, because a liveness probe would
 * otherwise restart the member.
 */
public final class MetricsPort implements AutoCloseable {

  private static final int CONNECTIONS = 256;

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final EtcdServer server;

  /**
   * The health of a member whose etcd port may be closed.
   *
   * @param liveness says why the process needs a restart
   * @param readiness says why clients should use another member
   */
  public record Health(
      EtcdPort etcd, Supplier<Optional<String>> liveness, Supplier<Optional<String>> readiness)
      implements HealthIndicators {

    @Override
    public Optional<String> alarm() {
      return etcd.health().alarm();
    }

    @Override
    public boolean knowsLeader() {
      return etcd.health().knowsLeader();
    }

    @Override
    public boolean isLearner() {
      return etcd.health().isLearner();
    }

    @Override
    public Optional<String> faultOfRead(boolean linearizable) {
      return linearizable
          ? readiness.get().or(() -> etcd.health().faultOfRead(true))
          : liveness.get();
    }
  }

  /**
   * Opens the port.
   *
   * @throws IOException if the address cannot be bound
   */
  public MetricsPort(
      InetSocketAddress address,
      Entrance entrance,
      Health health,
      NodeMetrics metrics,
      ClientLog clientLog,
      MemoryAccount account,
      Holdings holdings)
      throws IOException {
    ClientQuota quota = ClientQuota.divided(Limit.METRICS_CONNECTIONS, CONNECTIONS, 0);
    holdings.add(quota.allowance());
    var pages =
        new MonitoringEndpoints(MaintenanceService.PROTOCOL_VERSION, health, metrics::scrape);
    server =
        new EtcdServer(
            address,
            entrance,
            loop,
            new EtcdServer.Api(
                List.of(), new CallMetrics(metrics.registry(), List.of()), clientLog, pages),
            Runnable::run,
            account,
            quota,
            Optional.empty());
    try {
      server.start();
    } catch (IOException e) {
      close();
      throw new IOException(
          "cannot listen on port %d of %s: %s. Free the port, or set --metrics-port to another port"
              .formatted(
                  address.getPort(),
                  address.getHostString(),
                  Throwables.getRootCause(e).getMessage()),
          e);
    }
    var _ = loop.scheduleWithFixedDelay(server::cutOffStalledClients, 1, 1, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    server.shutdownNow();
    var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
