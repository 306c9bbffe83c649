package sys.storage.raft.server.peers.transport;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.message.Message;

/**
 * The links to all peers: one per peer, plus a second one while large entries or snapshots are
 * sent.
 *
 * <p>The second link keeps large messages from delaying heartbeats. On busy CPUs, a heartbeat that
 * is queued behind a one-megabyte value would arrive too late, and the followers would elect
 * another leader. etcd keeps two streams to each peer for the same reason.
 *
 * <p>While the second link is open, small entries use it too. On the first link they could overtake
 * the large entries. The follower would then reject them as out of order, and the leader would
 * resend the large entries.
 */
final class PeerLinks implements AutoCloseable {

  /** Larger entries take the second link. */
  private static final long LARGE_BYTES = 64 << 10;

  /** The second link may be silent for longer, because megabytes can be lost with it. */
  private static final Duration SILENCE_OF_ENTRIES = Duration.ofSeconds(4);

  private final MemberId self;
  private final PeerConnector connector;
  private final TransportCounters counters;
  private final Consumer<MemberId> unreachable;
  private final ConcurrentHashMap<MemberId, PeerLink> links = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<MemberId, PeerLink> linksOfEntries = new ConcurrentHashMap<>();

  PeerLinks(
      MemberId self,
      PeerConnector connector,
      TransportCounters counters,
      Consumer<MemberId> unreachable) {
    this.self = self;
    this.connector = connector;
    this.counters = counters;
    this.unreachable = unreachable;
  }

  /** Never blocks. */
  void send(MemberId peer, List<Message> messages) {
    if (!linksOfEntries.containsKey(peer) && !Iterables.any(messages, PeerLinks::isLarge)) {
      link(links, peer, PongListener.SILENCE_LIMIT).send(messages);
      return;
    }
    List<Message> entries = new ArrayList<>();
    List<Message> others = new ArrayList<>();
    for (Message message : messages) {
      (bringsEntries(message) ? entries : others).add(message);
    }
    if (!others.isEmpty()) {
      link(links, peer, PongListener.SILENCE_LIMIT).send(others);
    }
    if (!entries.isEmpty()) {
      link(linksOfEntries, peer, SILENCE_OF_ENTRIES).send(entries);
    }
  }

  void keep(UUID clusterId, MemberId peer) {
    link(links, peer, PongListener.SILENCE_LIMIT).keep(clusterId);
  }

  private static boolean bringsEntries(Message message) {
    return message instanceof Message.AppendRequest || message instanceof Message.SnapshotChunk;
  }

  private static boolean isLarge(Message message) {
    return PeerLink.isLarge(message, LARGE_BYTES);
  }

  private PeerLink link(
      ConcurrentHashMap<MemberId, PeerLink> all, MemberId peer, Duration silence) {
    PeerLink link = all.get(peer);
    return link != null
        ? link
        : all.computeIfAbsent(
            peer,
            to -> {
              var fresh =
                  new PeerLink(
                      self,
                      to,
                      connector,
                      silence,
                      counters,
                      unreachable,
                      ended -> all.remove(ended.peer(), ended));
              fresh.start();
              return fresh;
            });
  }

  /** Whether there is a connection to the peer now. */
  boolean reaches(MemberId peer) {
    return Optional.ofNullable(links.get(peer)).filter(PeerLink::isConnected).isPresent();
  }

  @Override
  public void close() {
    links.values().forEach(PeerLink::close);
    linksOfEntries.values().forEach(PeerLink::close);
  }
}
