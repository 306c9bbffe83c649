package sys.storage.harness.lab.members.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.server.http.HttpRoute;

/**
 * Makes request types of the table of routes, so that a new route is tested too. It gets a GET and
 * a POST without arguments, until this class knows better ones.
 */
final class RouteTypes {

  private static final Set<HttpRoute> EXCLUDED =
      Set.of(
          // These are on the peer port, which clients cannot use.
          HttpRoute.PEER,
          HttpRoute.ASK,
          // It makes the cluster read-only.
          HttpRoute.STANDBY_HAND_OVER);

  private static final int GETS_PER_FRAME = 200;

  /** Draws a part of a request. */
  private interface Text extends BiFunction<DataSet, Random, String> {}

  private static final Text NONE = RouteTypes::nothing;

  private RouteTypes() {}

  static Stream<RequestType> all() {
    return Arrays.stream(HttpRoute.values())
        .filter(route -> !EXCLUDED.contains(route))
        .flatMap(RouteTypes::of);
  }

  private static Stream<RequestType> of(HttpRoute route) {
    return switch (route) {
      case KEY ->
          Stream.of(
              heavy("GET", route, DataSet::anyKey, NONE),
              heavy("DELETE", route, DataSet::anyKey, NONE),
              new RequestType("PUT " + route.path(), RequestType.HEAVY, RouteTypes::put));
      case KEYS ->
          Stream.of(
              heavy("GET", route, (data, _) -> "?limit=1000&prefix=" + data.prefix(), NONE),
              heavy("POST", route, NONE, RouteTypes::batch));
      case WATCH -> Stream.of(heavy("GET", route, RouteTypes::watch, NONE));
      case GET_ALL_DATA -> Stream.of(heavy("GET", route, NONE, NONE));
      case OPERATE_DATA ->
          Stream.of(
              heavy(
                  "POST",
                  route,
                  NONE,
                  (data, random) -> operation("update", data.anyWrite(random))));
      case STANDBY_LOG ->
          Stream.of(heavy("GET", route, (_, _) -> "?after=0&epoch=" + new UUID(0, 0), NONE));
      case STANDBY_SNAPSHOT -> Stream.of(heavy("POST", route, NONE, NONE));
      case STREAM -> Stream.of(stream("gets", RouteTypes::gets), stream("puts", RouteTypes::puts));
      default ->
          Stream.of(
              type("GET", route, RequestType.LIGHT, NONE, NONE),
              type("POST", route, RequestType.LIGHT, NONE, (_, _) -> "{}"));
    };
  }

  private static String nothing(DataSet data, Random random) {
    return "";
  }

  private static RequestType heavy(String method, HttpRoute route, Text suffix, Text body) {
    return type(method, route, RequestType.HEAVY / 2, suffix, body);
  }

  /** The suffix takes the place of the path's parameter, if it has one. */
  private static RequestType type(
      String method, HttpRoute route, int weight, Text suffix, Text body) {
    String path = route.path().replaceAll("<\\w+>", "");
    return new RequestType(
        method + " " + route.path(),
        weight,
        (client, data, random) ->
            List.of(
                client.http(method, path + suffix.apply(data, random), body.apply(data, random))));
  }

  private static List<Reply> put(Client client, DataSet data, Random random)
      throws IOException, InterruptedException {
    DataSet.Write write = data.anyWrite(random);
    return List.of(
        client.http(
            "PUT", "/kv/" + write.key(), "{\"value\":\"" + write.value().toStringUtf8() + "\"}"));
  }

  private static String watch(DataSet data, Random random) {
    return "?prefix="
        + data.prefix()
        + (random.nextBoolean() ? "" : "&from=" + (1 + random.nextInt(data.batches())));
  }

  private static String batch(DataSet data, Random random) {
    return writes(data, random)
        .map(write -> operation("put", write))
        .collect(Collectors.joining(",", "{\"operations\":[", "]}"));
  }

  private static String operation(String action, DataSet.Write write) {
    return "{\"action\":\"%s\",\"key\":\"%s\",\"value\":\"%s\"}"
        .formatted(action, write.key(), write.value().toStringUtf8());
  }

  private static Stream<DataSet.Write> writes(DataSet data, Random random) {
    return data.batch(random.nextInt(data.batches())).getSuccessList().stream()
        .map(RequestOp::getRequestPut)
        .map(put -> new DataSet.Write(put.getKey().toStringUtf8(), put.getValue()));
  }

  private static RequestType stream(
      String name, BiFunction<DataSet, Random, List<StreamRequest>> requests) {
    String path = HttpRoute.STREAM.path();
    return new RequestType(
        "WebSocket " + path + " " + name,
        RequestType.HEAVY,
        (client, data, random) -> List.of(client.stream(path, requests.apply(data, random))));
  }

  private static List<StreamRequest> gets(DataSet data, Random random) {
    List<Consistency> levels = List.of(Consistency.values());
    Consistency consistency = levels.get(random.nextInt(levels.size()));
    return IntStream.range(0, GETS_PER_FRAME)
        .<StreamRequest>mapToObj(
            id -> new StreamRequest.Get(id, consistency, data.anyKey(random).getBytes(UTF_8)))
        .toList();
  }

  private static List<StreamRequest> puts(DataSet data, Random random) {
    var puts = new ArrayList<StreamRequest>();
    for (DataSet.Write write :
        Stream.concat(writes(data, random), Stream.of(data.anyWrite(random))).toList()) {
      puts.add(
          new StreamRequest.Put(
              puts.size(),
              new UUID(0, 0),
              0,
              write.key().getBytes(UTF_8),
              write.value().toByteArray()));
    }
    return puts;
  }
}
