package sys.storage.raft.server.etcd.gateway;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.grpc.Status;
import java.util.Objects;
import sys.storage.raft.engine.state.command.EtcdErrorText;

/** Writes errors as JSON in etcd's format. */
final class JsonErrors {

  private JsonErrors() {}

  /** Returns the error of a failed call. */
  static String single(Status status) {
    EtcdErrorText error = EtcdErrorText.of(Objects.requireNonNullElse(status.getDescription(), ""));
    return "{\"code\":%d,\"message\":%s%s}"
        .formatted(
            status.getCode().value(),
            quoted(error.message()),
            error.explanation().map(text -> ",\"reason\":" + quoted(text)).orElse(""));
  }

  private static String quoted(String text) {
    return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
  }

  /** Returns the error that ended a stream, as the stream's last line. */
  static String line(Status status) {
    return "{\"error\":" + single(status) + "}\n";
  }
}
