package sys.storage.raft.server.admin.adminapi;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.PeerReports;
import sys.storage.raft.server.http.jetty.NodeHttpClient;
import sys.storage.raft.server.peers.transport.PeerAddresses;

/**
 * Calls the admin API of other members. Thread-safe. A call tries the admin secrets in turn, and a
 * read blocks for at most a second for each.
 */
public final class PeerAdminClient implements PeerReports {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final Duration POST_TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_ANSWER_BYTES = 1 << 20;
  private static final int UNAUTHORIZED = 401;

  private final PeerAddresses addresses;
  private final NodeHttpClient calls;
  private final Supplier<List<String>> credentials;

  /**
   * Creates the client.
   *
   * @param credentials the bearer tokens to try; none if the members ask for none
   */
  public PeerAdminClient(
      PeerAddresses addresses, NodeHttpClient calls, Supplier<List<String>> credentials) {
    this.addresses = addresses;
    this.calls = calls;
    this.credentials = credentials;
  }

  @Override
  public <T> T read(MemberId member, String path, Class<T> type)
      throws IOException, InterruptedException {
    return send("GET", addresses.admin(member).resolve(path), new byte[0], TIMEOUT, type);
  }

  <T> T post(MemberId member, String path, AdminRequest request, Class<T> type)
      throws IOException, InterruptedException {
    byte[] json = Json.MAPPER.writeValueAsBytes(request);
    return send("POST", addresses.admin(member).resolve(path), json, POST_TIMEOUT, type);
  }

  private <T> T send(String method, URI uri, byte[] json, Duration timeout, Class<T> type)
      throws IOException, InterruptedException {
    var headers = new HashMap<String, String>();
    if (json.length > 0) {
      headers.put("Content-Type", "application/json");
    }
    List<String> secrets = credentials.get();
    int next = 0;
    while (true) {
      if (!secrets.isEmpty()) {
        headers.put(AdminSecrets.HEADER, AdminSecrets.SCHEME + " " + secrets.get(next));
      }
      NodeHttpClient.Answer answer = calls.send(method, uri, headers, json, timeout);
      try (InputStream body = answer.body()) {
        if (answer.status() == 200) {
          return Json.read(body.readNBytes(MAX_ANSWER_BYTES), type);
        }
        next++;
        if (answer.status() != UNAUTHORIZED || next >= secrets.size()) {
          throw new IOException("%s answers with %d".formatted(uri, answer.status()));
        }
      }
    }
  }
}
