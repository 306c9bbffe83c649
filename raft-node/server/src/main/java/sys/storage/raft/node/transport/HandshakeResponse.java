package sys.storage.raft.node.transport;

import java.util.Optional;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.websocket.client.JettyUpgradeListener;

/** Captures a peer's response to a WebSocket upgrade, including a refusal. */
final class HandshakeResponse implements JettyUpgradeListener {

  private volatile Optional<String> place = Optional.empty();
  private volatile Optional<String> refusal = Optional.empty();

  @Override
  public void onHandshakeResponse(Request request, Response response) {
    place = Optional.ofNullable(response.getHeaders().get(HandshakeHeaders.PLACE));
    refusal = Optional.ofNullable(response.getHeaders().get(HandshakeHeaders.REFUSED));
  }

  /**
   * Returns the peer's {@link HandshakeHeaders#PLACE} header, or empty if the peer runs an earlier
   * release that does not send it.
   */
  Optional<String> place() {
    return place;
  }

  Optional<String> refusal() {
    return refusal;
  }
}
