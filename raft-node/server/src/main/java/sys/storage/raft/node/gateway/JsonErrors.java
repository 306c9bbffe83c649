package sys.storage.raft.node.gateway;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.grpc.Status;
import java.util.Objects;

/** Writes errors as JSON in etcd's format. */
final class JsonErrors {

  private JsonErrors() {}

  /** Returns the error of a failed call. */
  static String single(Status status) {
    char[] message =
        JsonStringEncoder.getInstance()
            .quoteAsString(Objects.requireNonNullElse(status.getDescription(), ""));
    return "{\"code\":"
        + status.getCode().value()
        + ",\"message\":\""
        + new String(message)
        + "\"}";
  }

  /** Returns the error that ended a stream, as the stream's last line. */
  static String line(Status status) {
    return "{\"error\":" + single(status) + "}\n";
  }
}
