package sys.storage.raft.engine.storage.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.disk.Disk;

/** Records in {@code fenced.json} that another cluster has replaced the member's cluster. */
final class FenceFile {
  private final JsonFile file;

  private record Fence(UUID clusterId, UUID successorClusterId) {}

  FenceFile(Disk disk, Path root) {
    file = new JsonFile(disk, root, "fenced.json");
  }

  /**
   * Returns the cluster that has replaced the given one. A fence does not apply to a cluster that
   * was later created from the same data.
   */
  Optional<UUID> successorOf(UUID clusterId) throws IOException {
    return file.read(json ->
            new Fence(
                UUID.fromString(json.required("clusterId").asText()),
                UUID.fromString(json.required("successorClusterId").asText())))
        .filter(fence -> fence.clusterId().equals(clusterId))
        .map(Fence::successorClusterId);
  }

  void write(UUID clusterId, UUID successorClusterId) throws IOException {
    file.write(
        JsonFile.object()
            .put("clusterId", clusterId.toString())
            .put("successorClusterId", successorClusterId.toString()));
  }
}
