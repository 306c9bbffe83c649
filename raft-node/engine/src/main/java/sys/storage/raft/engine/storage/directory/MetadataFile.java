package sys.storage.raft.engine.storage.directory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.disk.Disk;

/** Stores the member's {@link DataDirectoryMetadata} in {@code metadata.json}. */
final class MetadataFile {

  private static final String NAME = "metadata.json";

  /** Earlier releases do not know this field, and drop it when they write the file. */
  private static final String PROMISED = "electionTimeoutNanos";

  private final Disk disk;
  private final Path root;
  private final JsonFile file;

  MetadataFile(Disk disk, Path root) {
    this.disk = disk;
    this.root = root;
    file = new JsonFile(disk, root, NAME);
  }

  DataDirectoryMetadata readOrCreate(
      String memberName, MemberLocation place, Supplier<UUID> incarnations) throws IOException {
    Optional<DataDirectoryMetadata> found = file.read(MetadataFile::parse);
    if (found.isEmpty()) {
      requireNew();
      return begin(memberName, place, incarnations);
    }
    DataDirectoryMetadata metadata = found.orElseThrow();
    if (!metadata.memberName().equals(memberName)) {
      if (metadata.clusterId().isEmpty()) {
        // A container gets a new host name each time, and a blank member has promised nothing yet.
        return begin(memberName, place, incarnations);
      }
      throw new IOException(
          "%1$s is the data directory of member '%2$s', not of '%3$s': give each member its own directory. A member keeps its name: pass --name=%2$s, and give its container that host name. For a new address, use --peer-host=NAME=HOST"
              .formatted(root, metadata.memberName(), memberName));
    }
    Optional<String> home = place.home(metadata.place());
    if (metadata.clusterId().isEmpty() && place.isAway(home)) {
      // This directory was copied from another location before it joined a cluster. The original
      // may have joined one since then, so the copy needs a new incarnation.
      return begin(memberName, place, incarnations);
    }
    if (!home.equals(metadata.place())) {
      DataDirectoryMetadata settled = metadata.at(metadata.clusterId(), home);
      write(settled);
      return settled;
    }
    // The previous process may have been killed after a rename, but before the directory fsync.
    file.syncDirectory();
    return metadata;
  }

  private DataDirectoryMetadata begin(
      String memberName, MemberLocation place, Supplier<UUID> incarnations) throws IOException {
    var created =
        new DataDirectoryMetadata(
            memberName, incarnations.get(), Optional.empty(), place.name(), 0);
    write(created);
    return created;
  }

  /**
   * Fails if there is a log or a snapshot. The metadata is made durable before either is written,
   * so a directory that has one of them but no metadata is damaged, not new.
   */
  private void requireNew() throws IOException {
    for (String part : List.of(DataDirectory.LOG, DataDirectory.SNAPSHOTS)) {
      Path directory = root.resolve(part);
      if (disk.exists(directory) && !disk.list(directory).isEmpty()) {
        throw new CorruptionException(
            root.resolve(NAME),
            0,
            "it is missing, although %s contains files".formatted(directory));
      }
    }
  }

  void write(DataDirectoryMetadata metadata) throws IOException {
    ObjectNode json =
        JsonFile.object()
            .put("memberName", metadata.memberName())
            .put("incarnation", metadata.incarnation().toString());
    metadata.clusterId().ifPresent(id -> json.put("clusterId", id.toString()));
    metadata.place().ifPresent(place -> json.put("place", place));
    if (metadata.promisedNanos() > 0) {
      json.put(PROMISED, metadata.promisedNanos());
    }
    file.write(json);
  }

  private static DataDirectoryMetadata parse(JsonNode json) {
    return new DataDirectoryMetadata(
        json.required("memberName").asText(),
        UUID.fromString(json.required("incarnation").asText()),
        Optional.ofNullable(json.get("clusterId")).map(id -> UUID.fromString(id.asText())),
        Optional.ofNullable(json.get("place")).map(JsonNode::asText),
        json.path(PROMISED).asLong(0));
  }
}
