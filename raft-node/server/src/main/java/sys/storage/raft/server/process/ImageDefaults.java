package sys.storage.raft.server.process;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import sys.storage.raft.server.process.settings.Exposure;
import sys.storage.raft.server.process.settings.NodeSettings;

/** The settings that differ for a member in a container of the image. */
public final class ImageDefaults {
  private ImageDefaults() {}

  /**
   * Keeps the data of {@code --single} on the volume, and lists an address that other containers
   * can call.
   *
   * @param isGiven whether the user has set a flag or its variable
   */
  public static void adjustSingleMember(NodeSettings settings, Predicate<String> isGiven) {
    if (!isGiven.test("--data-dir") && settings.dataDir.getNameCount() == 1) {
      settings.dataDir = dataDirectory(Path.of("/data"), settings.dataDir);
    }
    // A certificate cannot name an address that changes with each container.
    if (!isGiven.test("--name") && !isGiven.test("--peer-host") && settings.tlsDir().isEmpty()) {
      reachableAddress(settings)
          .ifPresent(it -> settings.peerHost = settings.name + "=" + it.getHostAddress());
    }
  }

  /**
   * @param former where images up to 0.4.0 kept the data. This image lacks that directory, so it
   *     exists only if the user mounts it
   */
  static Path dataDirectory(Path volume, Path former) {
    return hasData(former) || (Files.isDirectory(former) && !hasData(volume)) ? former : volume;
  }

  /** A directory that cannot be read counts too, because an error is better than an empty store. */
  private static boolean hasData(Path directory) {
    return !Files.notExists(directory.resolve("metadata.json"));
  }

  /** Explains why a published port would not answer. */
  public static Optional<String> warning(NodeSettings settings) {
    return !new Exposure(settings).isReachable()
        ? Optional.of(
            "the member listens only on its container's loopback, so published ports and other containers cannot reach it: add --bind-address=0.0.0.0")
        : Optional.empty();
  }

  private static Optional<InetAddress> reachableAddress(NodeSettings settings) {
    try {
      InetAddress bound = InetAddress.getByName(settings.bindAddress);
      return Optional.of(bound.isAnyLocalAddress() ? InetAddress.getLocalHost() : bound)
          .filter(it -> !it.isLoopbackAddress() && !it.isLinkLocalAddress());
    } catch (UnknownHostException _) {
      return Optional.empty();
    }
  }
}
