package sys.storage.raft.server.http.page;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.server.http.jetty.NodeHttpClient;
import sys.storage.raft.server.peers.transport.PeerAddresses;

/** Reads the event streams of other members. Thread-safe. Calls block. */
final class MemberEventStreamClient {

  /** A stream is reopened after this long, because the web page may have been closed meanwhile. */
  private static final Duration LONGEST = Duration.ofMinutes(1);

  private static final int OK = 200;
  private static final String DATA = "data: ";

  private final PeerAddresses addresses;
  private final NodeHttpClient calls;
  private final Map<String, String> headers;

  MemberEventStreamClient(PeerAddresses addresses, NodeHttpClient calls, MemberId self) {
    this.addresses = addresses;
    this.calls = calls;
    this.headers = Map.of(KvHeaders.FORWARDED, self.name());
  }

  /**
   * Passes on a member's reports until its stream ends.
   *
   * @param alive runs for each line, also for one that only keeps the stream open
   * @return false if the member does not respond
   */
  boolean follow(MemberId member, Runnable alive, Consumer<MemberObservation> taker)
      throws InterruptedException {
    URI client = addresses.client(member);
    NodeHttpClient.Answer answer;
    try {
      answer = calls.get(client.resolve("/events?alone=true"), headers, LONGEST);
    } catch (IOException e) {
      return false;
    }
    try (InputStream body = answer.body()) {
      if (answer.status() == OK) {
        pass(body, alive, taker);
        return true;
      }
    } catch (IOException e) {
      return true; // The next call shows whether the member is still reachable.
    }
    return false;
  }

  private static void pass(InputStream body, Runnable alive, Consumer<MemberObservation> taker)
      throws IOException {
    try (var lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        alive.run();
        if (line.startsWith(DATA)) {
          byte[] event = line.substring(DATA.length()).getBytes(StandardCharsets.UTF_8);
          taker.accept(MemberObservation.of(Json.read(event, MemberEvent.class)));
        }
      }
    }
  }
}
