package sys.storage.raft.engine.state.command;

import java.util.List;
import java.util.Optional;

/**
 * The text of an error as a client of the etcd API gets it. etcd's libraries and Kubernetes
 * recognize an error by its whole message, so an explanation must travel separately: in the gRPC
 * trailer {@code raft-reason}, or in the JSON field {@code reason}. Inside a member, the
 * explanation follows the message after a colon.
 */
public record EtcdErrorText(String message, Optional<String> explanation) {

  private static final String SEPARATOR = ": ";

  /** The messages of etcd that have more than one cause here. */
  private static final List<String> EXPLAINED =
      List.of(
          "etcdserver: too many requests",
          "etcdserver: request is too large",
          "etcdserver: mvcc: database space exceeded");

  /** Takes the explanation off one of etcd's messages. Any other text stays whole. */
  public static EtcdErrorText of(String text) {
    for (String message : EXPLAINED) {
      if (text.startsWith(message) && text.startsWith(SEPARATOR, message.length())) {
        return new EtcdErrorText(
            message, Optional.of(text.substring(message.length() + SEPARATOR.length())));
      }
    }
    return new EtcdErrorText(text, Optional.empty());
  }
}
