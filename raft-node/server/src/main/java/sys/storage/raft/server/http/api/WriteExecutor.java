package sys.storage.raft.server.http.api;

import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Condition;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.server.http.RequestParser;

/** Executes a write of the HTTP API and sends its response. */
final class WriteExecutor {

  private WriteExecutor() {}

  /**
   * Executes a command and writes the response.
   *
   * @param answer builds the response body from the result
   */
  static void execute(
      Context ctx,
      BlockingStore store,
      List<Condition> conditions,
      List<Operation> operations,
      Function<Done, Object> answer)
      throws RefusedException {
    var command = new Command(RequestParser.session(ctx), conditions, operations);
    BlockingStore.Executed executed = store.execute(ctx, command);
    Outcome outcome = executed.outcome();
    KvResponseWriter.position(ctx, executed.index(), outcome.revision());
    switch (outcome) {
      case Outcome.Done done ->
          KvResponseWriter.json(ctx, answer.apply(new Done(done, executed.index())));
      case Outcome.ConditionFailed failed ->
          throw ProblemException.preconditionFailed(
              describe(conditions.get(failed.condition()), failed.found()));
      case Outcome.Rejected rejected -> throw rejected(rejected);
    }
  }

  /** The result of an executed command, with its log index. */
  record Done(Outcome.Done outcome, long index) {}

  static ProblemException rejected(Outcome.Rejected rejected) {
    return switch (rejected.reason()) {
      case MALFORMED, FUTURE_REVISION -> ProblemException.badRequest(rejected.text());
      case SEQUENCE_TOO_OLD ->
          ProblemException.outcomeUnknown(
              "%s (%s, %s)".formatted(rejected.text(), KvHeaders.CLIENT_ID, KvHeaders.SEQUENCE));
      case UNAUTHENTICATED -> ProblemException.loginRequired(rejected.text());
      case FORBIDDEN -> ProblemException.forbidden(Problem.FORBIDDEN, rejected.text());
      case QUOTA_EXCEEDED -> ProblemException.diskFull(rejected.text());
      case TOO_MANY_CLIENTS ->
          ProblemException.retryLater(
              Problem.OVERLOADED,
              "Too many clients",
              "%s (%s)".formatted(rejected.text(), KvHeaders.CLIENT_ID));
    };
  }

  static String describe(Condition condition, Optional<KeyValue> found) {
    String held =
        found
            .map(keyValue -> "its revision is %d".formatted(keyValue.modRevision()))
            .orElse("it does not exist");
    String wanted =
        switch (condition) {
          case Condition.Exists _ -> "to exist";
          case Condition.Absent _ -> "to be absent";
          case Condition.ModRevisionIs revision -> Preconditions.describe(revision);
          case Condition.ValueIs _ -> "to have a certain value";
        };
    return "key '%s' was expected %s, but %s".formatted(condition.key(), wanted, held);
  }
}
