package sys.storage.raft.node.rpc;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import sys.storage.raft.node.state.command.EtcdErrorText;

/** Decides which text of a status goes to the caller, for gRPC and for the JSON gateway. */
public final class ErrorTexts {

  private static final Metadata.Key<String> WHOLE =
      Metadata.Key.of("raft-whole-text", Metadata.ASCII_STRING_MARSHALLER);

  private ErrorTexts() {}

  /** The message is empty if the status has no description. */
  public static EtcdErrorText of(Status status, Metadata trailers) {
    String text = Objects.requireNonNullElse(status.getDescription(), "");
    return trailers.containsKey(WHOLE) ? EtcdErrorText.whole(text) : EtcdErrorText.of(text);
  }

  /** Keeps the explanation in the message, where a member of an earlier release looks for it. */
  public static StatusRuntimeException forEarlierRelease(Status status) {
    var trailers = new Metadata();
    trailers.put(WHOLE, "true");
    return status.asRuntimeException(trailers);
  }
}
