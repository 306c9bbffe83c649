package sys.storage.raft.server.http.jetty;

import jakarta.servlet.ServletRequest;
import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.core.Frame;
import org.eclipse.jetty.websocket.core.OpCode;
import org.eclipse.jetty.websocket.core.WebSocketConnection;
import org.eclipse.jetty.websocket.core.WebSocketCoreSession;

/**
 * The server's end of a WebSocket that also accepts frames without a mask.
 *
 * <p>RFC 6455 requires masks so that a script in a browser cannot poison the cache of an HTTP
 * proxy. Members connect to each other directly, and Jetty's masking is the largest single cost of
 * replicating large values. Ports for clients must not use this class.
 *
 * <p>While bytes arrive, the connection sends unsolicited pongs as receipts (RFC 6455, section
 * 5.5.3). They tell the sender that its large frame is moving, although its pings wait behind it.
 */
public final class OptionalMaskConnection extends WebSocketConnection {

  /** Longer than the interval of the pings, whose answers make receipts unnecessary. */
  private static final long RECEIPT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(550);

  private final WebSocketCoreSession session;
  private volatile long pongNanos = System.nanoTime();
  private volatile boolean sendingReceipt;

  private OptionalMaskConnection(
      WebSocketConnection original, Connector connector, WebSocketCoreSession session) {
    super(
        original.getEndPoint(),
        original.getExecutor(),
        connector.getScheduler(),
        connector.getByteBufferPool(),
        session);
    this.session = session;
    setUseInputDirectByteBuffers(original.isUseInputDirectByteBuffers());
    setUseOutputDirectByteBuffers(original.isUseOutputDirectByteBuffers());
    connector.getEventListeners().forEach(this::addEventListener);
  }

  /** Makes masks optional on the WebSocket to which a request is about to be upgraded. */
  public static void useFor(ServletRequest upgrade) {
    Request request = ServletContextRequest.getServletContextRequest(upgrade);
    request.addHttpStreamWrapper(stream ->
        new HttpStream.Wrapper(stream) {
          @Override
          public void succeeded() {
            replaceUnopenedConnection(request);
            super.succeeded();
          }
        });
  }

  private static void replaceUnopenedConnection(Request request) {
    if (request.getAttribute(HttpStream.UPGRADE_CONNECTION_ATTRIBUTE)
        instanceof WebSocketConnection original) {
      WebSocketCoreSession session = sessionOf(original);
      Connector connector = request.getConnectionMetaData().getConnector();
      var replacement = new OptionalMaskConnection(original, connector, session);
      session.setWebSocketConnection(replacement);
      request.setAttribute(HttpStream.UPGRADE_CONNECTION_ATTRIBUTE, replacement);
    }
  }

  /** Jetty's API reveals a session only after its connection has been opened. */
  private static WebSocketCoreSession sessionOf(WebSocketConnection connection) {
    try {
      Field session = WebSocketConnection.class.getDeclaredField("coreSession");
      session.setAccessible(true);
      return (WebSocketCoreSession) session.get(connection);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this Jetty release has no WebSocketConnection.coreSession", e);
    }
  }

  @Override
  public void onFillable() {
    super.onFillable();
    long now = System.nanoTime();
    if (now - pongNanos > RECEIPT_INTERVAL_NANOS && !sendingReceipt && session.isOutputOpen()) {
      pongNanos = now;
      sendingReceipt = true;
      session.sendFrame(new Frame(OpCode.PONG), Callback.from(() -> sendingReceipt = false), false);
    }
  }

  @Override
  protected void onFrame(Frame.Parsed frame) {
    if (frame.getOpCode() == OpCode.PING) {
      pongNanos = System.nanoTime(); // Jetty answers it.
    }
    if (!frame.isMasked()) {
      // Jetty's session refuses a frame without a mask, and a mask of zeros changes no byte.
      frame.setMask(new byte[Integer.BYTES]);
    }
    super.onFrame(frame);
  }
}
