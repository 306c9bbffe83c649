package sys.storage.raft.server.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sys.storage.raft.engine.storage.directory.MemberLocation;

/**
 * Determines the {@link MemberLocation} of this member, which is the namespace of its pod. The
 * namespace is taken only from values that the kubelet supplies when the container starts. A
 * namespace written in the pod's manifest may be wrong, because a pod that is restored from a
 * backup into another namespace keeps its manifest unchanged.
 */
final class PodNamespaceResolver {

  /** The kubelet writes the DNS search domains of the pod's namespace into this file. */
  static final Path RESOLVER = Path.of("/etc/resolv.conf");

  private static final String LABEL = "([a-z0-9](?:[-a-z0-9]*[a-z0-9])?)";
  private static final Pattern SEARCH = Pattern.compile("search\\s+" + LABEL + "\\.svc[. ].*");

  /**
   * Extracts the namespace from the peer host template. Earlier releases did not record the
   * namespace in the data directory, but their template included it.
   */
  private static final Pattern PEERS =
      Pattern.compile("[^.]+\\." + LABEL + "\\." + LABEL + "\\.svc(?:\\..*)?");

  private PodNamespaceResolver() {}

  /**
   * Returns the namespace in which this process runs, and the namespace to assume for a data
   * directory that an earlier release wrote.
   *
   * @param given the value of {@code --place}; if empty, the namespace is read from {@code
   *     resolver}
   * @param peerHost the template for the members' host names
   * @param resolver the configuration file of the system's DNS resolver
   */
  static MemberLocation find(String given, String peerHost, Path resolver) {
    Matcher peers = PEERS.matcher(peerHost);
    return new MemberLocation(
        given.isEmpty() ? ofResolver(resolver) : Optional.of(given),
        peers.matches() ? Optional.of(peers.group(2)) : Optional.empty());
  }

  private static Optional<String> ofResolver(Path file) {
    try (Stream<String> lines = Files.lines(file)) {
      return lines
          .map(SEARCH::matcher)
          .filter(Matcher::matches)
          .map(search -> search.group(1))
          .findFirst();
    } catch (IOException | UncheckedIOException unread) {
      return Optional.empty(); // Not every machine has this file.
    }
  }
}
