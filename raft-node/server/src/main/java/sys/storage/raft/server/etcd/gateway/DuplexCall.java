package sys.storage.raft.server.etcd.gateway;

import io.grpc.StatusRuntimeException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import sys.storage.raft.server.etcd.rpc.CallRegistry;

/** A call that responds while its body is still arriving. Runs on the connection's event loop. */
final class DuplexCall implements AutoCloseable {

  private final JsonRequestStream requests;
  private final JsonCall call;
  private boolean receiving = true;

  DuplexCall(CallRegistry port, GatewayHttpExchange exchange, Routes.Route route) {
    requests = new JsonRequestStream(port.account(), route.method().request());
    call = new JsonCall(port, exchange, route, requests);
  }

  void begin() {
    call.begin();
  }

  /** Whether the connection's next input belongs to this call's body. */
  boolean isReceiving() {
    return receiving;
  }

  void receive(HttpContent part) {
    receiving = !(part instanceof LastHttpContent);
    try {
      requests.add(part.content().nioBuffer(), !receiving);
      call.received();
    } catch (StatusRuntimeException refused) {
      call.fail(refused.getStatus());
    }
  }

  /** Discards the unread requests. The call must have ended. */
  @Override
  public void close() {
    requests.close();
  }
}
