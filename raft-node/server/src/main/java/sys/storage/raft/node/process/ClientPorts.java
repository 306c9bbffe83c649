package sys.storage.raft.node.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import sys.storage.raft.node.api.ApiPort;
import sys.storage.raft.node.api.ShutdownDrain;
import sys.storage.raft.node.clientlog.ClientLog;
import sys.storage.raft.node.earlierrelease.GrpcLeaderForwarder;
import sys.storage.raft.node.earlierrelease.HttpLeaderForwarder;
import sys.storage.raft.node.etcd.EtcdPort;
import sys.storage.raft.node.etcd.MetricsPort;
import sys.storage.raft.node.etcd.PortBinding;
import sys.storage.raft.node.login.Passwords;
import sys.storage.raft.node.page.MemberFeed;
import sys.storage.raft.node.settings.NodeSettings;
import sys.storage.raft.node.standby.etcd.SharedEtcdPort;
import sys.storage.raft.node.tls.NodeTls;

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
      Optional<NodeTls> tls,
      Engine engine,
      BackgroundWork background,
      MemberFeed feed,
      PortBinding etcdBinding)
      throws IOException {
    var clientLog = new ClientLog();
    // The ports share this object, so that the process verifies only one password at a time.
    var passwords = new Passwords(clientLog, engine.metrics.registry());
    var drain = new ShutdownDrain();
    var api =
        new ApiPort(
            engine.standby.cluster(),
            passwords,
            engine.tokens,
            clientLog,
            engine.addresses,
            engine.calls,
            new HttpLeaderForwarder(engine.calls, engine.store),
            tls,
            engine.metrics,
            engine.account,
            feed,
            background.gate(),
            drain,
            settings.readReplica,
            settings.connectionsPerClient,
            settings.bindAddress,
            settings.clientPort);
    Optional<EtcdPort> etcd =
        settings.etcdPort == 0
            ? Optional.empty()
            : Optional.of(
                EtcdPort.open(
                    engine.state(),
                    engine.addresses,
                    engine.store,
                    background.alarms(),
                    background.gate(),
                    new GrpcLeaderForwarder(engine.store, engine.addresses, tls),
                    passwords,
                    engine.tokens,
                    clientLog,
                    tls,
                    engine.metrics,
                    engine.account,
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
                    new MetricsPort.Health(
                        etcd.orElseThrow(), api::livenessProblem, api::readinessProblem),
                    engine.metrics,
                    clientLog,
                    engine.account));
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
