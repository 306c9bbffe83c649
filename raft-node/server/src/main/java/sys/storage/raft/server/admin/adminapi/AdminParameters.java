package sys.storage.raft.server.admin.adminapi;

import io.javalin.http.Context;
import sys.storage.raft.engine.admin.problem.ProblemException;

/** Parses the parameters of admin requests. */
final class AdminParameters {

  private AdminParameters() {}

  /** Parses a path parameter as a non-negative integer. */
  static long number(Context ctx, String name) {
    return number(name, ctx.pathParam(name));
  }

  static long number(String name, String text) {
    try {
      long number = Long.parseLong(text);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException _) {
      // Reported by the exception below.
    }
    throw ProblemException.badRequest(
        "%s '%s' is not a non-negative integer".formatted(name, text));
  }
}
