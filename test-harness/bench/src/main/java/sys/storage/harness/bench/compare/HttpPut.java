package sys.storage.harness.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/** A fixed write that is sent as JSON over HTTP. The JDK reuses the connection between requests. */
record HttpPut(String method, URI address, String json) {

  private static final int TIMEOUT_MILLIS = 30_000;

  /** Returns when the store has acknowledged the write. */
  void send() {
    try {
      var request = (HttpURLConnection) address.toURL().openConnection();
      request.setRequestMethod(method);
      request.setRequestProperty("Content-Type", "application/json");
      request.setReadTimeout(TIMEOUT_MILLIS);
      request.setDoOutput(true);
      try (OutputStream body = request.getOutputStream()) {
        body.write(json.getBytes(UTF_8));
      }
      try (InputStream answer = request.getInputStream()) {
        answer.transferTo(OutputStream.nullOutputStream());
      }
    } catch (IOException e) {
      throw new LaboratoryException(
          "a write to %s failed: %s".formatted(address, e.getMessage()), e);
    }
  }
}
