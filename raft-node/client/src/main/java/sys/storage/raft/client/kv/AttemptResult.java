package sys.storage.raft.client.kv;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.Attempts.Reader;
import sys.storage.raft.client.kv.Attempts.Streamed;
import sys.storage.raft.client.stream.StreamReply;

/** The result of one attempt of a request at one member. */
sealed interface AttemptResult<T> {

  record Done<T>(T value) implements AttemptResult<T> {}

  /** The member responded with an error. */
  record Refused<T>(Problem problem) implements AttemptResult<T> {}

  /** The request did not reach the member. */
  record NotSent<T>(String reason) implements AttemptResult<T> {}

  /** The response was missing or invalid, so the member may or may not have acted. */
  record Lost<T>(String reason) implements AttemptResult<T> {}

  static <T> AttemptResult<T> of(URI node, StreamReply reply, Streamed<T> streamed) {
    String text = new String(reply.payload(), StandardCharsets.UTF_8);
    return switch (reply.status()) {
      case OK, NOT_FOUND -> done(node, reply, streamed);
      case NOT_LEADER ->
          refused(Problem.NOT_LEADER, 421, node + " does not lead", Optional.of(text));
      case NO_LEADER -> refused(Problem.NO_LEADER, 503, text, Optional.empty());
      case OVERLOADED -> refused(Problem.OVERLOADED, 503, text, Optional.empty());
      case OUTCOME_UNKNOWN -> refused(Problem.OUTCOME_UNKNOWN, 504, text, Optional.empty());
      case BAD_REQUEST -> refused(Problem.BAD_REQUEST, 400, text, Optional.empty());
      case DISK_FULL -> refused(Problem.DISK_FULL, 507, text, Optional.empty());
      case FORBIDDEN -> refused(Problem.FORBIDDEN, 403, text, Optional.empty());
      case INTERNAL -> refused(Problem.INTERNAL, 500, text, Optional.empty());
    };
  }

  private static <T> AttemptResult<T> done(URI node, StreamReply reply, Streamed<T> streamed) {
    try {
      return new AttemptResult.Done<>(streamed.value().apply(reply));
    } catch (IllegalArgumentException e) {
      return new AttemptResult.Lost<>(
          "%s sent a response that is not valid for this API: %s".formatted(node, e));
    }
  }

  private static <T> AttemptResult<T> refused(
      String type, int status, String detail, Optional<String> leader) {
    return new AttemptResult.Refused<>(
        new Problem(type, "Refused", status, detail, leader, Optional.empty()));
  }

  static <T> AttemptResult<T> of(URI node, HttpResponse<byte[]> response, Reader<T> reader) {
    int status = response.statusCode();
    try {
      if (status == 200) {
        return new AttemptResult.Done<>(reader.read(response.body()));
      }
      Problem problem = Json.read(response.body(), Problem.class);
      Optional<T> absent =
          problem.type().equals(Problem.NOT_FOUND) ? reader.absent() : Optional.empty();
      return absent
          .<AttemptResult<T>>map(AttemptResult.Done::new)
          .orElseGet(() -> new AttemptResult.Refused<>(problem));
    } catch (IOException e) {
      // The response is not from a member (perhaps from a proxy), so the outcome is unknown.
      return new AttemptResult.Lost<>(
          "%s answered HTTP %d with a body that is not valid for this API".formatted(node, status));
    }
  }
}
