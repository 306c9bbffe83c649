package sys.storage.raft.server.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import sys.storage.raft.engine.standby.etcd.SharedEtcdPort;
import sys.storage.raft.server.clients.port.PortContext;
import sys.storage.raft.server.etcd.EtcdPort;
import sys.storage.raft.server.etcd.MetricsPort;
import sys.storage.raft.server.etcd.PortBinding;
import sys.storage.raft.server.http.api.ApiPort;
import sys.storage.raft.server.http.api.ShutdownDrain;
import sys.storage.raft.server.http.page.MemberFeed;
import sys.storage.raft.server.process.settings.NodeSettings;

/**
 * The ports for clients.
 *
 * @param etcd empty if the etcd API is disabled
 * @param metrics empty unless the user has asked for that port
 */
record ClientPorts(
    ApiPort api, Optional<EtcdPort> etcd, Optional<MetricsPort> metrics, ShutdownDrain drain)
    implements AutoCloseable {

  static PortBinding etcdBinding(NodeSettings settings) {
    // A member starts even if the default port is taken, because it may run beside a real etcd.
    return new PortBinding(
        new InetSocketAddress(settings.bindAddress, settings.etcdPort),
        settings.needsEtcdPort || settings.etcdPort != NodeSettings.ETCD_PORT);
  }

  static ClientPorts open(
      NodeSettings settings,
      Engine engine,
      PortContext context,
      MemberFeed feed,
      PortBinding etcdBinding)
      throws IOException {

    var drain = new ShutdownDrain();
    var api =
        new ApiPort(
            context,
            engine.calls,
            feed,
            drain,
            settings.readReplica,
            settings.connectionsPerClient,
            settings.clientPort);
    Optional<EtcdPort> etcd =
        settings.etcdPort == 0
            ? Optional.empty()
            : Optional.of(
                EtcdPort.open(
                    context,
                    new EtcdPort.Options(
                        settings.connectionsPerClient,
                        settings.maxTxnOps,
                        settings.watchProgressNotifyInterval),
                    etcdBinding,
                    new SharedEtcdPort(
                        engine.standbyFiles,
                        settings.bindAddress + ":" + settings.etcdPort,
                        engine.standby.admission()::followsEtcd)));
    Optional<MetricsPort> metrics =
        settings.metricsPort == 0
            ? Optional.empty()
            : Optional.of(
                new MetricsPort(
                    new InetSocketAddress(settings.bindAddress, settings.metricsPort),
                    context.entrance(),
                    new MetricsPort.Health(
                        etcd.orElseThrow(), api::livenessProblem, api::readinessProblem),
                    engine.metrics,
                    context.clientLog(),
                    engine.account,
                    context.holdings()));
    return new ClientPorts(api, etcd, metrics, drain);
  }

  /** Returns a number that grows while clients use a departing member. */
  long arrivals() {
    return drain.arrivals() + etcd.map(EtcdPort::arrivals).orElse(0L);
  }

  @Override
  public void close() {
    metrics.ifPresent(MetricsPort::close);
    etcd.ifPresent(EtcdPort::close);
    api.close();
  }
}
