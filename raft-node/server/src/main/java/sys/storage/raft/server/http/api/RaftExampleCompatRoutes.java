package sys.storage.raft.server.http.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Condition;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.http.RequestBodyReader;
import sys.storage.raft.server.http.RequestParser;
import sys.storage.raft.server.peers.transport.PeerAddresses;

/**
 * Serves {@code /state}, {@code /operate_data} and {@code /get_all_data}. These routes reproduce
 * the small API of a public Raft example project, with the same JSON. A node that is not the leader
 * answers a write with status 200 and names the leader in the body. Unlike in the example project,
 * a write reports success only after it is committed.
 */
final class RaftExampleCompatRoutes {

  private static final int MAX_BODY_BYTES = 4 << 20;
  private static final int MAX_KEYS = 10_000;

  private final LeaderRouter router;
  private final PeerAddresses addresses;

  RaftExampleCompatRoutes(LeaderRouter router, PeerAddresses addresses) {
    this.router = router;
    this.addresses = addresses;
  }

  /** Body of {@code POST /operate_data}. */
  record Change(String key, Optional<String> value, String action) {}

  /**
   * The response to {@code POST /operate_data}.
   *
   * @param error why the leader did not apply the write
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record Result(boolean success, Optional<String> leader, Optional<String> error) {}

  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record State(
      String state,
      long term,
      Optional<String> leader,
      long commitIndex,
      long lastApplied,
      Optional<Map<String, Long>> matchIndex) {}

  private record Plan(List<Condition> conditions, Operation operation) {}

  void addTo(RoutesConfig routes) {
    routes.get(HttpRoute.STATE.path(), this::state);
    routes.post(HttpRoute.OPERATE_DATA.path(), this::operate);
    routes.get(HttpRoute.GET_ALL_DATA.path(), this::all);
  }

  private void state(Context ctx) {
    RequestParser.checkParameters(ctx);
    MemberView member = router.present();
    CoreStatus status = member.status();
    KvResponseWriter.position(ctx, router.state().appliedIndex(), router.state().revision());
    String name =
        switch (status.role()) {
          case LEADER -> "leader";
          case FOLLOWER -> "follower";
          case PRE_CANDIDATE, CANDIDATE -> "candidate";
          case RETIRED -> "removed";
        };
    var matchIndex = new TreeMap<String, Long>();
    status.peers().forEach(peer -> matchIndex.put(host(peer.member()), peer.matchIndex()));
    KvResponseWriter.json(
        ctx,
        new State(
            name,
            status.term(),
            status.leader().map(this::host),
            status.commitIndex(),
            status.appliedIndex(),
            status.role() == Role.LEADER ? Optional.of(matchIndex) : Optional.empty()));
  }

  private String host(MemberId member) {
    return addresses.client(member).getHost();
  }

  private void operate(Context ctx) {
    RequestParser.checkParameters(ctx);
    RequestBodyReader.requireJson(ctx);
    byte[] body = RequestBodyReader.read(ctx, MAX_BODY_BYTES);
    Change change = RequestBodyReader.parse(body, Change.class);
    Plan plan = plan(change);
    ExpensiveRequestLogger.noteKeys(ctx, Stream.of(change.key()));
    MemberView member = router.present();
    if (member.status().role() == Role.RETIRED) {
      // A removed member cannot name the leader for the client, so it searches for the leader.
      router.route(ctx, true, () -> write(ctx, plan));
      return;
    }
    if (member.status().role() == Role.LEADER) {
      try {
        router.writeHere(ctx, () -> write(ctx, plan));
        return;
      } catch (RefusedException e) {
        // This member has just lost its leadership. The response below reports the failure.
      }
    }
    KvResponseWriter.position(ctx, router.state().appliedIndex(), router.state().revision());
    KvResponseWriter.json(
        ctx, new Result(false, member.status().leader().map(this::host), Optional.empty()));
  }

  private void write(Context ctx, Plan plan) throws RefusedException {
    var command =
        new Command(RequestParser.session(ctx), plan.conditions(), List.of(plan.operation()));
    Optional<String> leader = Optional.of(host(router.leader()));
    BlockingStore.Executed executed = router.blockingStore().execute(ctx, command);
    KvResponseWriter.position(ctx, executed.index(), executed.outcome().revision());
    switch (executed.outcome()) {
      case Outcome.Done _ -> KvResponseWriter.json(ctx, new Result(true, leader, Optional.empty()));
      case Outcome.ConditionFailed failed ->
          KvResponseWriter.json(
              ctx,
              new Result(
                  false,
                  leader,
                  Optional.of(
                      WriteExecutor.describe(
                          plan.conditions().get(failed.condition()), failed.found()))));
      case Outcome.Rejected rejected -> throw WriteExecutor.rejected(rejected);
    }
  }

  private static Plan plan(Change change) {
    Key key = RequestParser.key("key", change.key());
    return switch (change.action()) {
      case "add", "insert" -> new Plan(List.of(new Condition.Absent(key)), put(key, change));
      case "update" -> new Plan(List.of(new Condition.Exists(key)), put(key, change));
      case "del", "delete" ->
          new Plan(List.of(new Condition.Exists(key)), new Operation.Delete(key));
      default ->
          throw ProblemException.badRequest(
              "unknown action '%s': use add, insert, update, del or delete"
                  .formatted(change.action()));
    };
  }

  private static Operation put(Key key, Change change) {
    String value = change.value().orElse("");
    if (value.isEmpty()) {
      throw ProblemException.badRequest(
          "field 'value' is missing or empty: action '%s' needs one".formatted(change.action()));
    }
    return new Operation.Put(key, KvRoutes.value(Optional.of(value), Optional.empty()));
  }

  /** Responds with all acknowledged writes, in the example project's format. */
  private void all(Context ctx) {
    RequestParser.checkParameters(ctx);
    router.read(ctx, (keys, _) -> all(ctx, keys));
  }

  private static void all(Context ctx, KeyReader keys) throws RefusedException {
    var query = new RangeQuery(Optional.empty(), Optional.empty(), MAX_KEYS, OptionalLong.empty());
    if (keys.page(query)
        instanceof StateReadResult.Found<RangePage>(RangePage page, long revision, long index)) {
      if (page.more()) {
        throw ProblemException.tooLarge(
            ("this response is limited to %d keys and %d bytes of keys and values: page through"
                    + " the keys with GET /kv")
                .formatted(MAX_KEYS, RangePage.MAX_BYTES));
      }
      KvResponseWriter.position(ctx, index, revision);
      String text =
          page.items().stream()
              .map(RaftExampleCompatRoutes::print)
              .collect(Collectors.joining(" ", "map[", "]"));
      KvResponseWriter.json(ctx, Map.of("data", text));
    }
  }

  private static String print(KeyValue keyValue) {
    return keyValue.key() + ":" + keyValue.value();
  }
}
