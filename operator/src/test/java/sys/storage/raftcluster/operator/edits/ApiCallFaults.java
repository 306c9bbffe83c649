package sys.storage.raftcluster.operator.edits;

import java.io.IOException;
import java.util.SplittableRandom;
import sys.storage.harness.kubernetes.server.InProcessApi.Answer;

/** What goes wrong between the operator and the API server. */
public final class ApiCallFaults {

  private static final int MOST = 6;

  private SplittableRandom random = new SplittableRandom(0);
  private int left;
  private int callsToLive = Integer.MAX_VALUE;

  /** A request on its way. */
  @FunctionalInterface
  interface Call {
    Answer make() throws IOException;
  }

  /** Some of the next calls fail, each in its own way. */
  void begin(SplittableRandom source) {
    random = source.split();
    left = 1 + random.nextInt(MOST);
  }

  void end() {
    left = 0;
  }

  /**
   * Kills the operator: what it calls later does not arrive.
   *
   * @param calls that it still makes; {@link Integer#MAX_VALUE} lets another one live
   */
  public void killAfter(int calls) {
    callsToLive = calls;
  }

  /** Lets the call pass, loses it or its answer, or refuses it as API servers and proxies do. */
  Answer around(Call call) throws IOException {
    if (callsToLive != Integer.MAX_VALUE && callsToLive-- <= 0) {
      throw new IOException("the operator is killed");
    }
    if (left == 0 || random.nextInt(3) > 0) {
      return call.make();
    }
    left--;
    return switch (random.nextInt(9)) {
      case 0 -> throw new IOException("connection reset before the request was read");
      case 1 -> {
        call.make();
        throw new IOException("connection reset before the answer");
      }
      case 2 -> refusal(409, "Conflict", "the object has been modified");
      case 3 -> refusal(500, "InternalError", "etcdserver: request timed out");
      case 4 -> refusal(503, "ServiceUnavailable", "the server is shutting down");
      case 5 -> refusal(504, "Timeout", "request did not complete within the allotted timeout");
      case 6 -> refusal(429, "TooManyRequests", "too many requests, please try again later");
      case 7 -> refusal(403, "Forbidden", "admission webhook \"policy\" denied the request");
      default -> new Answer(502, "<html>502 Bad Gateway</html>");
    };
  }

  static Answer refusal(int code, String reason, String message) {
    return new Answer(
        code,
        """
        {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "%s", "message": "%s", "code": %d}
        """
            .formatted(reason, message.replace("\"", "\\\""), code));
  }
}
