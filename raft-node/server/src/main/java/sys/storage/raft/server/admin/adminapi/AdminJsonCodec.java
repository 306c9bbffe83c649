package sys.storage.raft.server.admin.adminapi;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.http.Context;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.engine.admin.AdminResultEnvelope;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.server.http.RequestBodyReader;

/** Reads the request bodies and writes the response bodies of the admin API. */
final class AdminJsonCodec {

  /** The size limit for a request body. Even the largest configuration is far smaller. */
  private static final int MAX_BYTES = 64 << 10;

  private AdminJsonCodec() {}

  static <T extends AdminRequest> T read(Context ctx, Class<T> type) {
    T request = RequestBodyReader.json(ctx, MAX_BYTES, type);
    if (request.operatorEpoch() < 0) {
      throw ProblemException.badRequest(
          ("operatorEpoch %d is outside 0..%d: use the number of transitions of the operator's"
                  + " Lease")
              .formatted(request.operatorEpoch(), Long.MAX_VALUE));
    }
    return request;
  }

  /**
   * Responds with the result of a call, plus the cluster ID, operator epoch and configuration index
   * that the caller must send with its next call.
   */
  static void write(Context ctx, AdminResultEnvelope<?> reported) {
    ObjectNode answer = Json.MAPPER.valueToTree(reported.result());
    answer
        .put("clusterId", reported.clusterId().toString())
        .put("operatorEpoch", reported.core().operatorEpoch())
        .put("expectedConfigurationIndex", reported.core().configurationIndex());
    write(ctx, answer);
  }

  static void write(Context ctx, Object answer) {
    try {
      ctx.contentType(RequestBodyReader.JSON).result(Json.MAPPER.writeValueAsBytes(answer));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot write an answer as JSON", e);
    }
  }
}
