package sys.storage.raftcluster.operator.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@code raft-node backup}.
 *
 * @param confirmed whether a majority confirmed that the backup is current
 * @param deleted the names of the backups whose files are gone
 * @param problems what retention could not delete or read
 */
record BackupResult(
    String name,
    String member,
    long revision,
    long sizeBytes,
    String sha256,
    boolean confirmed,
    List<String> deleted,
    List<String> problems) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Parses the termination message of a backup pod; empty if it is no result. */
  static Optional<BackupResult> of(String words) {
    try {
      JsonNode result = JSON.readTree(words);
      return Optional.of(
              new BackupResult(
                  result.path("name").asText(),
                  result.path("member").asText(),
                  result.path("revision").asLong(),
                  result.path("sizeBytes").asLong(),
                  result.path("sha256").asText(),
                  result.path("confirmed").asBoolean(true),
                  result.path("deleted").valueStream().map(JsonNode::asText).toList(),
                  result.path("problems").valueStream().map(JsonNode::asText).toList()))
          .filter(it -> !it.name.isEmpty());
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
