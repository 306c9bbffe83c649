package sys.storage.raft.server.process;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.storage.directory.PeerHosts;
import sys.storage.raft.server.process.settings.NodeSettings;

/** The flag {@code --single}: a store of one member, which needs no second command. */
public final class SingleMember {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration USUAL_START = Duration.ofSeconds(10);

  private static final Logger log = LoggerFactory.getLogger(SingleMember.class);

  private SingleMember() {}

  /**
   * Keeps the store private to this machine, and its data in the current directory.
   *
   * @param isGiven whether the user has set a flag or its variable
   * @throws IllegalArgumentException when a setting does not fit a single member
   */
  public static void adjust(NodeSettings settings, Predicate<String> isGiven) {
    if (settings.readReplica) {
      throw new IllegalArgumentException("--single needs a voter: remove --read-replica");
    }
    // Otherwise etcdctl would reach the program that holds the port, which may be a real etcd.
    settings.needsEtcdPort = true;
    if (!isGiven.test("--name")) {
      settings.name = "localhost"; // The name is the host in etcd's member list.
    }
    if (!isGiven.test("--bind-address")) {
      settings.bindAddress = "127.0.0.1";
    } else if (!isGiven.test("--name") && !isGiven.test("--peer-host") && isOutOfReach(settings)) {
      settings.peerHost = settings.name + "=" + settings.bindAddress;
    }
    if (!isGiven.test("--data-dir")) {
      settings.dataDir = Path.of("raft-data").toAbsolutePath();
    }
  }

  /** Whether a client that calls localhost would not reach the member. */
  private static boolean isOutOfReach(NodeSettings settings) {
    return PeerHosts.isHost(settings.bindAddress)
        && !List.of("0.0.0.0", "::", "[::]", "127.0.0.1", "localhost")
            .contains(settings.bindAddress);
  }

  /** Makes a blank member the only voter of a new cluster. Any other member keeps its cluster. */
  public static void createIfBlank(RaftNode node) throws IOException {
    var _ = node.bootstrap(UUID.randomUUID(), RaftNode.FIRST_EPOCH, node.self());
  }

  /** Waits until the member is ready, and logs that. A long wait is logged with its reason. */
  public static void announce(NodeProcess process, NodeSettings settings) {
    long began = System.nanoTime();
    boolean warned = false;
    for (Optional<String> problem = process.readinessProblem();
        problem.isPresent();
        problem = process.readinessProblem()) {
      if (!warned && System.nanoTime() - began > USUAL_START.toNanos()) {
        log.warn("the store is not ready yet: {}", problem.get());
        warned = true;
      }
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
    log.info("the store is ready, with its data in {}. Ctrl-C stops it", settings.dataDir);
  }
}
