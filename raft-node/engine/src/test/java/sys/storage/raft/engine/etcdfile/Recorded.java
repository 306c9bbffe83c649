package sys.storage.raft.engine.etcdfile;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import sys.storage.raft.etcd.api.RangeResponse;

/**
 * Snapshots that etcds of several releases have saved, each with what that etcd answered when it
 * was asked for all keys. The users are root, alice with the password {@code secret}, and machine
 * without any; two leases were granted.
 */
public final class Recorded {

  private Recorded() {}

  private static byte[] resource(String name) throws IOException {
    try (InputStream in = Recorded.class.getResourceAsStream(name + ".gz")) {
      return new GZIPInputStream(Objects.requireNonNull(in, name)).readAllBytes();
    }
  }

  /** The file of a release: {@code 3.6}. */
  public static byte[] snapshot(String release) throws IOException {
    return resource("etcd-" + release + ".db");
  }

  /** The file of a release, in a directory. */
  public static Path snapshot(String release, Path directory) throws IOException {
    return Files.write(directory.resolve("etcd-%s.db".formatted(release)), snapshot(release));
  }

  /** What the etcd of that release answered. */
  public static RangeResponse keys(String release) throws IOException {
    return RangeResponse.parseFrom(resource("etcd-" + release + ".keys"));
  }

  /** A file with keys and values that are too large, some of them overwritten or deleted. */
  public static Path large(Path directory) throws IOException {
    return Files.write(directory.resolve("large.db"), resource("large.db"));
  }
}
