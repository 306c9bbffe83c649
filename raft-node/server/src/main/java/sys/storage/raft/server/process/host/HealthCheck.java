package sys.storage.raft.server.process.host;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks a member whether it is ready. Docker repeats this for the life of a container, so the class
 * loads no library. A member answers health checks in plain text even if it requires TLS.
 */
public final class HealthCheck {
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final int MOST_BYTES = 8 << 10;

  private HealthCheck() {}

  /** Prints the answer, and returns 0 if the member is ready, and otherwise 1. */
  public static int run(String bindAddress, int port, PrintWriter out) {
    try (var socket = new Socket(Proxy.NO_PROXY)) {
      InetAddress bound = InetAddress.getByName(bindAddress);
      InetAddress host = bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
      socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write("GET /health/ready HTTP/1.0\r\n\r\n".getBytes(US_ASCII));
      var answer = new String(socket.getInputStream().readNBytes(MOST_BYTES), US_ASCII);
      if (answer.startsWith("HTTP/1.1 200 ") && answer.contains("{\"status\":\"ok\"}")) {
        out.println("ready");
        return 0;
      }
      Matcher reason = Pattern.compile("\"reason\":\"([ !#-~]*)").matcher(answer);
      out.println(
          "not ready: "
              + (reason.find() ? reason.group(1) : "another program answers: check --client-port"));
    } catch (IOException | IllegalArgumentException e) {
      out.println(
          "not ready: no answer on port "
              + port
              + " ("
              + e.getMessage()
              + "). If the member has started, check --bind-address and --client-port");
    }
    return 1;
  }
}
