package sys.storage.harness.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/** A dedicated connection for one client. {@code KvClient} shares its connections among callers. */
final class HttpConnection implements AutoCloseable {

  private final URI node;
  private final Socket socket;
  private final InputStream in;

  /**
   * Connects to a member.
   *
   * @throws UncheckedIOException if the member accepts no more connections
   */
  HttpConnection(URI node) {
    this.node = node;
    try {
      this.socket = new Socket(node.getHost(), node.getPort());
      this.socket.setTcpNoDelay(true);
      this.in = new BufferedInputStream(socket.getInputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(node + " accepts no more connections", e);
    }
  }

  /** Writes a value. Returns the reason for a failure, or empty on success. */
  Optional<String> put(String key, byte[] value) {
    String head =
        """
        PUT /kv/%s HTTP/1.1\r
        Host: %s\r
        Content-Type: application/octet-stream\r
        Content-Length: %d\r
        \r
        """
            .formatted(key, node.getAuthority(), value.length);
    byte[] request = new byte[head.length() + value.length];
    System.arraycopy(head.getBytes(ISO_8859_1), 0, request, 0, head.length());
    System.arraycopy(value, 0, request, head.length(), value.length);
    try {
      socket.getOutputStream().write(request);
      String status = line();
      int length = 0;
      for (String field = line(); !field.isEmpty(); field = line()) {
        if (field.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
          length = Integer.parseInt(field.substring("content-length:".length()).strip());
        }
      }
      String body = new String(in.readNBytes(length), UTF_8);
      return status.contains(" 200") ? Optional.empty() : Optional.of(status + ": " + body);
    } catch (IOException e) {
      return Optional.of(e.toString());
    }
  }

  private String line() throws IOException {
    var line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the member has closed the connection");
      }
      if (next != '\r') {
        line.append((char) next);
      }
    }
    return line.toString();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
