package sys.storage.raft.server.cluster.routing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.testing.ProxiedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** Sends the same generated requests to any new cluster, first without users and then with them. */
final class RequestScript {

  static final Login ROOT = new Login("root", "secret");
  private static final Login LIMITED = new Login("limited", "secret");

  /** These calls leave no leases, users or roles behind, so they can be repeated. */
  private static final String RPCS =
      """
      LeaseGrant ID: 7 TTL: 9999
      LeaseGrant ID: 7 TTL: 9999
      LeaseGrant ID: 8 TTL: 99999999999
      Put key: 'a/leased' value: '\\000\\377' lease: 7 prev_kv: true
      Put key: 'b' value: 'v' lease: 7
      Put key: 'b' lease: 8
      LeaseKeepAlive ID: 7
      LeaseKeepAlive ID: 8
      LeaseTimeToLive ID: 7 keys: true
      LeaseTimeToLive ID: 8
      LeaseLeases
      Range key: 'a' range_end: 'c' limit: 2 sort_order: DESCEND
      Range key: 'b' serializable: true
      Range key: 'b' revision: 99999
      RangeStream key: 'a' range_end: 'b'
      Txn compare {key: 'b' target: VALUE value: 'v'} success {request_put {key: 'a/t' value: 't'}}
      Txn success {request_range {key: 'b'}}
      Watch create_request {key: 'b'}
      DeleteRange key: 'a/t' range_end: 'a/u' prev_kv: true
      Compact revision: 1
      Lock name: 'lock' lease: 7
      Unlock key: 'lock/7'
      Campaign name: 'vote' lease: 7 value: 'first'
      Proclaim leader {name: 'vote' key: 'vote/7' lease: 7 rev: CAMPAIGN} value: 'second'
      Leader name: 'vote'
      Observe name: 'vote'
      Resign leader {name: 'vote' key: 'vote/7' lease: 7 rev: CAMPAIGN}
      LeaseRevoke ID: 7
      LeaseRevoke ID: 7
      MemberList linearizable: true
      MemberAdd
      MemberRemove ID: 1
      MemberUpdate ID: 1
      MemberPromote ID: 1
      Alarm
      Alarm action: DEACTIVATE alarm: NOSPACE
      Status
      Defragment
      Hash
      HashKV
      Snapshot
      MoveLeader targetID: 1
      Downgrade version: '3.5'
      AuthStatus
      RoleAdd name: 'r'
      RoleAdd name: 'r'
      RoleGrantPermission name: 'r' perm {permType: WRITE key: 'k'}
      RoleGet role: 'r'
      RoleList
      UserAdd name: 'u' options {no_password: true}
      UserGrantRole user: 'u' role: 'r'
      UserGet name: 'u'
      UserList
      UserRevokeRole name: 'u' role: 'r'
      RoleRevokePermission role: 'r' key: 'k'
      RoleDelete role: 'r'
      UserDelete name: 'u'
      """;

  private static final String ENABLE_USERS =
      """
      AuthEnable
      UserAdd name: 'root' password: 'secret'
      UserGrantRole user: 'root' role: 'root'
      UserAdd name: 'limited' password: 'first'
      UserChangePassword name: 'limited' password: 'secret'
      RoleAdd name: 'a'
      RoleGrantPermission name: 'a' perm {permType: READWRITE key: 'a' range_end: 'b'}
      UserGrantRole user: 'limited' role: 'a'
      AuthEnable
      """;

  /** Their responses describe a member, so only their status is compared. */
  private static final Set<String> ABOUT_A_MEMBER =
      Set.of("Status", "MemberList", "Hash", "Snapshot", "MoveLeader");

  private final ProxiedCluster cluster;
  private final Receiver receiver;
  private final HttpCalls generator = new HttpCalls(new Random(TestSeed.ofCase(0)));
  private final List<Step> steps = new ArrayList<>();
  private String rootToken = "";
  private String limitedToken = "";
  private String campaignRevision = "0";

  /**
   * @param name of the route or the RPC
   * @param stored all keys and values at the leader after the request
   */
  record Step(String name, String request, String result, String stored) {}

  interface Request {
    String sendTo(TestNode member) throws Exception;
  }

  /** Chooses the member for each request. */
  interface Receiver {
    String receive(String name, Request request) throws Exception;
  }

  RequestScript(ProxiedCluster cluster, Receiver receiver) {
    this.cluster = cluster;
    this.receiver = receiver;
  }

  List<Step> run() throws Exception {
    sendRoutes();
    sendStream(Optional.empty());
    sendRpcs(false);
    sendRpcs(true);
    for (String line : ENABLE_USERS.lines().toList()) {
      sendRpc(line, false, "");
    }
    rootToken = field(sendRpc("Authenticate name: 'root' password: 'secret'", false, ""), "token");
    limitedToken =
        field(sendRpc("Authenticate name: 'limited' password: 'secret'", true, ""), "token");
    sendRoutes();
    sendStream(Optional.of(LIMITED));
    sendRpcs(false);
    sendRpcs(true);
    sendRpc("AuthDisable", false, limitedToken);
    sendRpc("AuthDisable", true, rootToken);
    return steps;
  }

  private void sendRoutes() throws Exception {
    for (HttpRoute route : HttpRoute.values()) {
      for (HttpCall call : generator.of(route)) {
        generator.vary(
            call.headers(),
            "Authorization",
            ROOT.authorization(),
            ROOT.authorization(),
            LIMITED.authorization(),
            LIMITED.authorization(),
            "Bearer forged",
            "");
        send(route.name(), call.toString(), member -> result(route, call, member.api()));
      }
    }
  }

  private static String result(HttpRoute route, HttpCall call, URI port) throws Exception {
    if (HttpRoute.has(route.path(), HttpRoute.Trait.WITHOUT_USER)
        || route == HttpRoute.STANDBY_LOG
        || route == HttpRoute.STANDBY_SNAPSHOT) {
      return call.withoutBody(port); // The body describes the member or its log.
    }
    return route == HttpRoute.WATCH ? call.firstLine(port) : call.whole(port);
  }

  private void sendStream(Optional<Login> login) throws Exception {
    var client = new UUID(2, 2);
    for (String name : List.of("a/stream", "b")) {
      byte[] key = name.getBytes(UTF_8);
      for (StreamRequest request :
          List.of(
              new StreamRequest.Put(1, client, 0, key, new byte[] {0, -1}),
              new StreamRequest.Get(1, Consistency.LINEARIZABLE, key),
              new StreamRequest.Read(1, Consistency.LEASE, key),
              new StreamRequest.Delete(1, client, 0, key))) {
        send(
            HttpRoute.STREAM.name(),
            request.getClass().getSimpleName() + " " + name,
            member -> overStream(member, login, request));
      }
    }
  }

  /** A stream does not wait for a link. It refuses, and its client repeats the request. */
  private static String overStream(TestNode member, Optional<Login> login, StreamRequest request) {
    Duration limit = Duration.ofMinutes(1);
    StreamReply reply =
        await("a reply that is no refusal")
            .atMost(TestCluster.PATIENCE)
            .until(
                () -> {
                  try (var stream =
                      StreamClient.connectForwarding(TestNode.HTTP, member.api(), login, limit)) {
                    return stream.ask(_ -> request, limit);
                  }
                },
                it ->
                    it.status() != StreamReply.Status.NOT_LEADER
                        && it.status() != StreamReply.Status.NO_LEADER);
    return "%s %d %s"
        .formatted(reply.status(), reply.revision(), HexFormat.of().formatHex(reply.payload()));
  }

  private void sendRpcs(boolean gateway) throws Exception {
    for (String template : RPCS.lines().toList()) {
      String line = template.replace("CAMPAIGN", campaignRevision);
      if (!rootToken.isEmpty()) {
        sendRpc(line, gateway, gateway ? generator.oneOf("", "forged") : limitedToken);
      }
      String result = sendRpc(line, gateway, rootToken);
      if (line.startsWith("Campaign")) {
        campaignRevision = field(result, "rev");
      }
    }
  }

  private String sendRpc(String line, boolean gateway, String token) throws Exception {
    Rpc rpc = Rpc.parse(line);
    var headers = new TreeMap<String, String>();
    generator.vary(headers, "x-request-id", "", "generated");
    if (gateway) {
      generator.vary(headers, "Content-Type", "", "application/json", "text/plain");
    } else {
      generator.vary(headers, "hasleader", "", "true");
    }
    String request =
        "%s %s %s as %s"
            .formatted(
                gateway ? "JSON" : "gRPC",
                line,
                headers,
                token.equals(rootToken) ? "root" : "another user");
    generator.vary(
        headers, gateway ? "Authorization" : generator.oneOf("token", "authorization"), token);
    return send(
        rpc.method().getName(),
        request,
        member ->
            gateway
                ? rpc.overGateway(member, headers)
                : rpc.overGrpc(cluster.members.etcd(member), headers));
  }

  private String send(String name, String description, Request request) throws Exception {
    String result = receiver.receive(name, request);
    String stored =
        Rpc.parse("Range key: '\\0' range_end: '\\0' serializable: true")
            .overGrpc(
                cluster.members.etcd(cluster.leader),
                rootToken.isEmpty() ? Map.of() : Map.of("token", rootToken));
    String compared = ABOUT_A_MEMBER.contains(name) ? result.split(" ", 2)[0] : result;
    steps.add(new Step(name, description, comparable(compared), comparable(stored)));
    return result;
  }

  /** Masks what differs between two clusters that have received the same requests. */
  private static String comparable(String result) {
    return result
        .replaceAll("\"(member_id|raft_term|index|token|hash)\":[^,}]+", "$1")
        .replaceAll("index \\d+", "index")
        .replaceAll("\"TTL\":\"9\\d{3}\",\"grantedTTL", "TTL,\"grantedTTL");
  }

  private static String field(String result, String name) throws IOException {
    assertThat(result).contains("\"" + name + "\"");
    return Json.MAPPER.readTree(result.substring(result.indexOf('{'))).findPath(name).asText();
  }
}
