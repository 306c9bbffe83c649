package sys.storage.raftcluster.operator.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Optional;

/**
 * The result of {@code raft-node try-backup}.
 *
 * @param good false when the backup itself is at fault
 * @param text the result as a message for the user
 */
record DrillResult(boolean good, String text) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Parses the result of a drill. Returns empty if the message is not a JSON result but, for
   * example, an error that prevented the test.
   *
   * @param words the termination message of the drill pod
   */
  static Optional<DrillResult> of(String words) {
    try {
      JsonNode result = JSON.readTree(words);
      return result.path("good").isBoolean()
          ? Optional.of(
              new DrillResult(result.path("good").asBoolean(), result.path("text").asText()))
          : Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
