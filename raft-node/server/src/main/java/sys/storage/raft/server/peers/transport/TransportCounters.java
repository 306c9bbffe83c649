package sys.storage.raft.server.peers.transport;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import sys.storage.raft.core.message.Message;

/** Counts the traffic of the peer transport since startup. Thread-safe. */
public final class TransportCounters {

  private final LongAdder sentMessages = new LongAdder();
  private final LongAdder sentBytes = new LongAdder();
  private final LongAdder sentAppends = new LongAdder();
  private final LongAdder sentVoteRequests = new LongAdder();
  private final LongAdder receivedMessages = new LongAdder();
  private final LongAdder receivedBytes = new LongAdder();
  private final LongAdder droppedMessages = new LongAdder();
  private final Map<String, Long> droppedByPeer = new ConcurrentHashMap<>();
  private final LongAdder malformedFrames = new LongAdder();
  private final LongAdder refusedHandshakes = new LongAdder();

  void sent(int messages, int bytes) {
    sentMessages.add(messages);
    sentBytes.add(bytes);
  }

  void sent(Message message) {
    if (message instanceof Message.AppendRequest) {
      sentAppends.increment();
    } else if (message instanceof Message.VoteRequest) {
      sentVoteRequests.increment();
    }
  }

  void received(int messages, int bytes) {
    receivedMessages.add(messages);
    receivedBytes.add(bytes);
  }

  void dropped(String peer, long messages) {
    droppedMessages.add(messages);
    droppedByPeer.merge(peer, messages, Long::sum);
  }

  void malformed() {
    malformedFrames.increment();
  }

  void refusedHandshake() {
    refusedHandshakes.increment();
  }

  public long sentMessages() {
    return sentMessages.sum();
  }

  public long sentBytes() {
    return sentBytes.sum();
  }

  /** Returns the number of append requests that were passed to the transport. */
  public long sentAppends() {
    return sentAppends.sum();
  }

  /** Returns the number of vote requests that were passed to the transport, excluding pre-votes. */
  public long sentVoteRequests() {
    return sentVoteRequests.sum();
  }

  public long receivedMessages() {
    return receivedMessages.sum();
  }

  public long receivedBytes() {
    return receivedBytes.sum();
  }

  /** Returns the number of messages that were dropped because the peer was unreachable. */
  public long droppedMessages() {
    return droppedMessages.sum();
  }

  public long droppedMessages(String peer) {
    return droppedByPeer.getOrDefault(peer, 0L);
  }

  /** Forgets the counts of all other names. The total stays. */
  public void retainPeers(Set<String> names) {
    droppedByPeer.keySet().retainAll(names);
  }

  public long malformedFrames() {
    return malformedFrames.sum();
  }

  /**
   * Returns the number of refused connections, such as those meant for another member or cluster.
   */
  public long refusedHandshakes() {
    return refusedHandshakes.sum();
  }
}
