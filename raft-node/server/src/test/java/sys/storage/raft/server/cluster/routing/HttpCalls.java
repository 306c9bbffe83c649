package sys.storage.raft.server.cluster.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.server.http.HttpRoute;

/** Generates requests for each route. A new route does not compile until it has a case here. */
final class HttpCalls {

  private static final List<String> CONTENT_TYPES =
      List.of(
          "",
          "application/json",
          "application/octet-stream",
          "application/x-www-form-urlencoded",
          "text/plain; charset=utf-8");
  private static final List<String> VALUES =
      List.of("{\"value\":\"x\"}", "{\"valueBase64\":\"AP8=\"}", "\0\377raw", "");
  private static final String BATCH =
      """
      {"operations":[{"action":"put","key":"a/1","value":"batch"},{"action":"delete","key":"b"}]}\
      """;
  private static final UUID SOME_ID = new UUID(1, 1);

  private final Random random;
  private int sequence = 1;

  HttpCalls(Random random) {
    this.random = random;
  }

  List<HttpCall> of(HttpRoute route) {
    String path = route.path();
    return switch (route) {
      case KEY -> ofSingleKeys();
      case KEYS ->
          Stream.concat(
                  withEachType("POST", path, BATCH).stream(),
                  Stream.of(
                          "",
                          "?prefix=a",
                          "?prefix=a&limit=1&consistency=lease",
                          "?after=a/1&consistency=local",
                          "?revision=2",
                          "?revision=99999",
                          "?limit=x")
                      .map(query -> get(path + query)))
              .toList();
      // The rates in a valid report differ from call to call.
      case USAGE -> List.of(get(path + "?unknown=x"));
      case NO_KEY -> List.of(get(path), call("PUT", path, "", VALUES.getFirst()));
      case WATCH -> List.of(get(path + "?from=1"), get(path + "?from=x"));
      // By design, only a leader accepts a valid action on this route.
      case OPERATE_DATA ->
          withEachType(
              "POST", path, "{\"key\":\"a/1\",\"value\":\"small\",\"action\":\"unknown\"}");
      case STANDBY_LOG -> List.of(get(path), get(path + "?after=0&epoch=" + SOME_ID));
      case STANDBY_SNAPSHOT -> List.of(call("POST", path, "", ""));
      case STANDBY_HAND_OVER ->
          withEachType(
              "POST",
              path,
              "{\"successor\":\"%s\",\"origin\":\"%s\",\"number\":1}".formatted(SOME_ID, SOME_ID));
      case GET_ALL_DATA,
          PAGE,
          EVENTS,
          HEALTH,
          LIVE,
          READY,
          STATUS,
          METRICS,
          STATE,
          STREAM,
          PEER,
          ASK ->
          List.of(get(path));
    };
  }

  private List<HttpCall> ofSingleKeys() {
    var calls = new ArrayList<HttpCall>();
    VALUES.forEach(value -> calls.addAll(withEachType(oneOf("PUT", "POST"), key(), value)));
    for (int i = 0; i < 24; i++) {
      String method = oneOf("GET", "GET", "HEAD", "PUT", "PUT", "DELETE", "OPTIONS");
      HttpCall call =
          switch (method) {
            case "PUT" -> call(method, key(), oneOf("", "application/json"), VALUES.getFirst());
            case "GET" -> get(key() + oneOf("", "?consistency=lease", "?consistency=local"));
            default -> call(method, key(), "", "");
          };
      vary(call.headers(), oneOf("If-Match", "If-None-Match"), "", "*", "\"1\", \"9\"", "W/");
      calls.add(call);
    }
    calls.add(get("/kv/absent"));
    Collections.shuffle(calls, random);
    return calls;
  }

  private String key() {
    return "/kv/" + oneOf("a/1", "a%2F1", "a%20%C3%A4+%25", "b");
  }

  private List<HttpCall> withEachType(String method, String path, String body) {
    return CONTENT_TYPES.stream().map(type -> call(method, path, type, body)).toList();
  }

  private HttpCall get(String path) {
    return call("GET", path, "", "");
  }

  private HttpCall call(String method, String path, String type, String body) {
    var headers = new TreeMap<String, String>();
    vary(headers, "Content-Type", type);
    vary(headers, "Accept", "", "*/*", "application/json", "application/octet-stream");
    vary(headers, "X-Request-Id", "", "generated");
    if (random.nextInt(4) == 0) {
      sequence += random.nextInt(2); // Some writes repeat a sequence number.
      headers.put(KvHeaders.CLIENT_ID, SOME_ID.toString());
      vary(headers, KvHeaders.SEQUENCE, "" + sequence, "" + sequence, "");
    }
    return new HttpCall(method, path, headers, body);
  }

  /** Sets a header to one of the values. An empty value leaves the header out. */
  void vary(Map<String, String> headers, String name, String... values) {
    String value = oneOf(values);
    if (!value.isEmpty()) {
      headers.put(name, value);
    }
  }

  String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
