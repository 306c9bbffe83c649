package sys.storage.harness.lab.members.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;

/** An HTTP request in plain text whose response is never read. */
final class StalledPost implements AutoCloseable {

  private final Socket socket = new Socket();

  StalledPost(URI address, String body) throws IOException {
    // The kernel would otherwise take megabytes of the response in the client's place.
    socket.setReceiveBufferSize(Pace.PART_BYTES);
    socket.connect(new InetSocketAddress(address.getHost(), address.getPort()));
    String request =
        "POST %s HTTP/1.1\r\nHost: %s\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(address.getPath(), address.getAuthority(), body.length(), body);
    socket.getOutputStream().write(request.getBytes(UTF_8));
  }

  boolean hasBegun() throws IOException {
    return socket.getInputStream().available() > 0;
  }

  /**
   * The member's FIN waits behind the unread response, so only a write can tell. TCP keeps an
   * urgent byte out of the stream, so the member does not take it for a sign of life.
   */
  boolean isCutOff() {
    try {
      socket.sendUrgentData(0);
      return false;
    } catch (IOException _) {
      return true;
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
