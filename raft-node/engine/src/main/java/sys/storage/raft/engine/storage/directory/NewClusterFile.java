package sys.storage.raft.engine.storage.directory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.disk.Disk;

/**
 * Stores a {@link NewClusterDecision} in {@code new-cluster.json} until the decision has been
 * carried out.
 */
final class NewClusterFile {

  private final JsonFile file;

  NewClusterFile(Disk disk, Path root) {
    file = new JsonFile(disk, root, "new-cluster.json");
  }

  /**
   * Reads the decision, or returns empty if there is none.
   *
   * @throws CorruptionException when the file is damaged
   */
  Optional<NewClusterDecision> read() throws IOException {
    return file.read(json ->
        new NewClusterDecision(
            UUID.fromString(json.required("clusterId").asText()),
            UUID.fromString(json.required("newClusterId").asText()),
            json.required("operatorEpoch").asLong(),
            Optional.ofNullable(json.get("place")).map(JsonNode::asText)));
  }

  void write(NewClusterDecision decision) throws IOException {
    ObjectNode json =
        JsonFile.object()
            .put("clusterId", decision.clusterId().toString())
            .put("newClusterId", decision.newClusterId().toString())
            .put("operatorEpoch", decision.operatorEpoch());
    decision.place().ifPresent(place -> json.put("place", place));
    file.write(json);
  }

  void delete() throws IOException {
    file.delete();
  }
}
