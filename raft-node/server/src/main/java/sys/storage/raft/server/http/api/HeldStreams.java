package sys.storage.raft.server.http.api;

import io.javalin.http.Context;
import java.util.Optional;
import sys.storage.raft.client.Problem;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.resources.fairness.Allowance;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.server.http.RequestAuth;

/** Counts a response that stays open against a limit, for as long as it is open. */
final class HeldStreams {

  private HeldStreams() {}

  /** Runs the response, or refuses the request if its holder may have no more of them. */
  static void hold(Allowance streams, Context ctx, Runnable respond) {
    Holder holder = RequestAuth.of(ctx).holder(ctx);
    Optional<String> refusal = streams.take(holder);
    if (refusal.isPresent()) {
      throw ProblemException.retryLater(Problem.OVERLOADED, "Overloaded", refusal.get());
    }
    try {
      respond.run();
    } finally {
      streams.giveBack(holder);
    }
  }
}
