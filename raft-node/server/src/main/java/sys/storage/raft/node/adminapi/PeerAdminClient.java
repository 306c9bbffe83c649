package sys.storage.raft.node.adminapi;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.admin.PeerReports;
import sys.storage.raft.node.jetty.NodeHttpClient;
import sys.storage.raft.node.transport.PeerAddresses;

/**
 * Reads from the admin API of other members. Thread-safe. A call tries the admin secrets in turn,
 * and blocks for at most a second for each.
 */
public final class PeerAdminClient implements PeerReports {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final int MAX_ANSWER_BYTES = 1 << 20;
  private static final int UNAUTHORIZED = 401;

  private final PeerAddresses addresses;
  private final NodeHttpClient calls;
  private final AdminAuthenticator authenticator;

  /**
   * Creates the client.
   *
   * @param authenticator provides the secrets, which are the same for all members
   */
  public PeerAdminClient(
      PeerAddresses addresses, NodeHttpClient calls, AdminAuthenticator authenticator) {
    this.addresses = addresses;
    this.calls = calls;
    this.authenticator = authenticator;
  }

  @Override
  public <T> T read(MemberId member, String path, Class<T> type)
      throws IOException, InterruptedException {
    URI uri = addresses.admin(member).resolve(path);
    List<String> secrets = authenticator.secrets().values();
    int next = 0;
    while (true) {
      Map<String, String> headers =
          secrets.isEmpty()
              ? Map.of()
              : Map.of(AdminSecrets.HEADER, AdminSecrets.SCHEME + " " + secrets.get(next));
      NodeHttpClient.Answer answer = calls.get(uri, headers, TIMEOUT);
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
