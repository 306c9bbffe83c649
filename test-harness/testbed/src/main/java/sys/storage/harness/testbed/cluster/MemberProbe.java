package sys.storage.harness.testbed.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;

/** Checks that a member answers at a pod's address, with one request that carries no secret. */
final class MemberProbe {

  private static final int CONNECT_TIMEOUT_MILLIS = 500;

  /** Generous, because a member that has just started answers slowly on a busy machine. */
  private static final int ANSWER_TIMEOUT_MILLIS = 10_000;

  private static final int MAX_ANSWER_BYTES = 1 << 20;
  private static final ObjectMapper JSON = new ObjectMapper();

  private MemberProbe() {}

  /**
   * Whether the pod's member answers at this address. An accepted connection proves too little: a
   * proxy or a VPN may accept connections to any private address. That server would then receive
   * the load and the secret of the admin API.
   */
  static boolean isMember(Pod pod, URI api) {
    // With TLS only the health routes answer in plain text, but every later connection verifies
    // the member's certificate.
    return api.getScheme().equals("https")
        ? answer(api, "/health/live").path("status").asText().equals("ok")
        : answer(api, "/status").at("/member/name").asText().equals(pod.getMetadata().getName());
  }

  /** Returns the JSON response to a plain-text GET, or a missing node if there is none. */
  private static JsonNode answer(URI api, String path) {
    try {
      var connection =
          (HttpURLConnection)
              URI.create("http://" + api.getAuthority() + path)
                  .toURL()
                  .openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
      connection.setReadTimeout(ANSWER_TIMEOUT_MILLIS);
      connection.setInstanceFollowRedirects(false);
      try (InputStream body = connection.getInputStream()) {
        return JSON.readTree(body.readNBytes(MAX_ANSWER_BYTES));
      }
    } catch (IOException e) {
      return JSON.missingNode();
    }
  }
}
