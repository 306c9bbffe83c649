package sys.storage.raft.node.etcd;

import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.node.gateway.Gateway;
import sys.storage.raft.node.http.ClientQuota;

/**
 * A server channel that immediately closes connections over the quota, because every open
 * connection uses memory.
 */
final class ConnectionLimitingServerChannel extends NioServerSocketChannel {

  private final ClientQuota quota;
  private final Optional<OptionalTlsNegotiator> tls;
  private final Gateway gateway;

  /**
   * @param tls empty if the port accepts only plain text
   * @param gateway serves clients that do not speak gRPC
   */
  ConnectionLimitingServerChannel(
      ClientQuota quota, Optional<OptionalTlsNegotiator> tls, Gateway gateway) {
    this.quota = quota;
    this.tls = tls;
    this.gateway = gateway;
  }

  @Override
  protected int doReadMessages(List<Object> accepted) throws Exception {
    int count = super.doReadMessages(accepted);
    if (count <= 0 || !(accepted.getLast() instanceof Channel connection)) {
      return count;
    }
    if (!(connection.remoteAddress() instanceof InetSocketAddress client)
        || quota.take(client.getAddress()).isPresent()) {
      accepted.removeLast();
      connection.unsafe().closeForcibly();
      return 0;
    }
    var grpc = new GrpcOutputBufferingHandler();
    connection.pipeline().addFirst(new ProtocolSwitch(grpc, gateway), grpc);
    tls.ifPresent(it -> it.take(connection));
    var unused = connection.closeFuture().addListener(_ -> quota.giveBack(client.getAddress()));
    return count;
  }
}
