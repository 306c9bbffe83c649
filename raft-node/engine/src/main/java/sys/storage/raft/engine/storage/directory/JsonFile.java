package sys.storage.raft.engine.storage.directory;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32C;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.DiskFile;

/**
 * A file with a small JSON object that is replaced atomically. A write creates a temporary file,
 * fsyncs it, renames it, and fsyncs the directory. After a crash, the file has either its old or
 * its new content. If the file did not exist before, it may still be missing.
 *
 * <p>The object also has a format version and a checksum. Without the checksum, a flipped bit in
 * the field name {@code clusterId} would make the member look as if it had never joined a cluster.
 * The member would keep its incarnation, so the leader would still replicate to it. The member
 * would then create a new log, and forget its votes and the entries that it had acknowledged.
 */
final class JsonFile {

  private static final int FORMAT_VERSION = 3;
  private static final int MAX_BYTES = 64 << 10;
  private static final JsonMapper JSON = new JsonMapper();

  private final Disk disk;
  private final Path directory;
  private final Path path;

  JsonFile(Disk disk, Path directory, String name) {
    this.disk = disk;
    this.directory = directory;
    this.path = directory.resolve(name);
  }

  static ObjectNode object() {
    return JSON.createObjectNode();
  }

  /**
   * Reads the object, or returns empty if the file does not exist.
   *
   * @param parse builds the result from the fields; throws {@link IllegalArgumentException} if a
   *     field is missing or invalid
   * @throws CorruptionException when the file is damaged
   * @throws IOException when the file has another format version, or cannot be read
   */
  <T> Optional<T> read(Function<JsonNode, T> parse) throws IOException {
    if (!disk.exists(path)) {
      return Optional.empty();
    }
    try {
      if (!(JSON.readTree(content()) instanceof ObjectNode object)) {
        throw new IllegalArgumentException("it is not a JSON object");
      }
      JsonNode version = object.required("formatVersion");
      if (version.asInt() != FORMAT_VERSION) {
        throw new IOException(
            ("%s has format version %s, but this release supports version %d: use the release"
                    + " that wrote it")
                .formatted(path, version, FORMAT_VERSION));
      }
      String checksum = object.required("checksum").asText();
      object.remove("checksum");
      if (!checksum.equals(checksum(object))) {
        throw new IllegalArgumentException("its checksum is wrong");
      }
      return Optional.of(parse.apply(object));
    } catch (JsonProcessingException malformed) {
      throw new CorruptionException(
          path, 0, "it is not valid JSON: " + malformed.getOriginalMessage());
    } catch (IllegalArgumentException malformed) {
      throw new CorruptionException(path, 0, String.valueOf(malformed.getMessage()));
    }
  }

  private byte[] content() throws IOException {
    try (DiskFile file = disk.open(path)) {
      ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(file.size(), MAX_BYTES));
      file.read(buffer, 0);
      return buffer.array();
    }
  }

  /** Durably replaces the object. */
  void write(ObjectNode fields) throws IOException {
    ObjectNode object = object().put("formatVersion", FORMAT_VERSION).setAll(fields);
    object.put("checksum", checksum(object));
    Path temporary = directory.resolve(path.getFileName() + ".tmp");
    disk.delete(temporary);
    try (DiskFile file = disk.create(temporary)) {
      file.write(ByteBuffer.wrap(JSON.writeValueAsBytes(object)), 0);
      file.sync();
    }
    disk.rename(temporary, path);
    syncDirectory();
  }

  void delete() throws IOException {
    disk.delete(path);
    syncDirectory();
  }

  /**
   * Fsyncs the directory. If an earlier process was killed between a rename and its fsync, this
   * also makes that rename durable.
   */
  void syncDirectory() throws IOException {
    disk.syncDirectory(directory);
  }

  /** Returns the CRC32C of the fields, serialized in their order, in hexadecimal. */
  private static String checksum(ObjectNode fields) throws JsonProcessingException {
    var crc = new CRC32C();
    crc.update(JSON.writeValueAsBytes(fields));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
