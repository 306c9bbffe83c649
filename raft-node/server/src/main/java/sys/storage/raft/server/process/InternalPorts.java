package sys.storage.raft.server.process;

import java.io.IOException;
import java.util.Map;
import sys.storage.raft.engine.admin.AdminOperations;
import sys.storage.raft.engine.admin.MemberStatusBuilder;
import sys.storage.raft.server.admin.adminapi.AdminPort;
import sys.storage.raft.server.admin.adminapi.AdvertisedUrls;
import sys.storage.raft.server.admin.adminapi.ClusterRoleRoutes;
import sys.storage.raft.server.admin.adminapi.EtcdMoveRoutes;
import sys.storage.raft.server.admin.adminapi.FaultRoutes;
import sys.storage.raft.server.admin.adminapi.LogRoutes;
import sys.storage.raft.server.admin.usage.MemberActivity;
import sys.storage.raft.server.clients.login.TokenExchange;
import sys.storage.raft.server.clients.port.PortContext;
import sys.storage.raft.server.http.jetty.HttpPort;
import sys.storage.raft.server.peers.clock.ClockProbe;
import sys.storage.raft.server.peers.transport.PeerSecretRequirement;
import sys.storage.raft.server.process.settings.NodeSettings;

/** The ports for the other members and for administrators. */
record InternalPorts(HttpPort peer, AdminPort admin, PeerSecretRequirement peerSecret)
    implements AutoCloseable {

  static InternalPorts open(
      NodeSettings settings,
      Credentials credentials,
      Engine engine,
      PortContext context,
      MemberStatusBuilder view)
      throws IOException {
    var administration =
        new AdminOperations(
            engine.node,
            engine.options.safetyMode(),
            member -> engine.addresses.admin(member).toString(),
            engine.transport::reaches,
            view);
    HttpPort peer = engine.transport.listen(context.entrance(), settings.peerPort);
    engine.peerSecret.start(engine.node, engine.transport);
    var admin =
        new AdminPort(
            context,
            credentials.admin(),
            administration,
            new LogRoutes(engine.node, engine.store, engine.archive),
            new ClusterRoleRoutes(administration, engine.standby, engine.standbyFiles),
            new EtcdMoveRoutes(administration, engine.standby, engine.reports),
            engine.root,
            new FaultRoutes(
                engine.faults.map(injected ->
                    new FaultRoutes.Injection(
                        injected,
                        engine.node.self(),
                        engine.send,
                        () -> engine.directory.disk().syncDirectory(engine.directory.root())))),
            Map.of(
                AdvertisedUrls.PATH,
                engine.addresses::own,
                MemberActivity.PATH,
                context.usage()::activity,
                ClockProbe.PATH,
                engine.clocks::report,
                TokenExchange.PATH,
                engine.tokenUses::report),
            settings.adminPort);
    return new InternalPorts(peer, admin, engine.peerSecret);
  }

  @Override
  public void close() {
    peerSecret.close();
    admin.close();
    peer.close();
  }
}
