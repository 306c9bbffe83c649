package sys.storage.raft.server.admin.fault;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import sys.storage.raft.client.admin.FaultReport;

/** Counts the messages that this member has exchanged with each peer. Thread-safe. */
final class PeerMessageCounters {

  /**
   * Bounds the map, because peer names come from the network. No cluster has this many members,
   * even over its lifetime.
   */
  private static final int MAX_PEERS = 1_000;

  private record Counts(LongAdder sent, LongAdder heard, LongAdder probes) {}

  private final ConcurrentSkipListMap<String, Counts> peers = new ConcurrentSkipListMap<>();

  void sent(String peer) {
    of(peer).sent().increment();
  }

  void heard(String peer) {
    of(peer).heard().increment();
  }

  void heardProbe(String peer) {
    of(peer).probes().increment();
  }

  private Counts of(String peer) {
    Counts counts = peers.get(peer);
    if (counts != null) {
      return counts;
    }
    var fresh = new Counts(new LongAdder(), new LongAdder(), new LongAdder());
    if (peers.size() >= MAX_PEERS) {
      return fresh;
    }
    Counts before = peers.putIfAbsent(peer, fresh);
    return before == null ? fresh : before;
  }

  List<FaultReport.Peer> report() {
    return peers.entrySet().stream().map(PeerMessageCounters::report).toList();
  }

  private static FaultReport.Peer report(Map.Entry<String, Counts> entry) {
    Counts counts = entry.getValue();
    return new FaultReport.Peer(
        entry.getKey(), counts.sent().sum(), counts.heard().sum(), counts.probes().sum());
  }
}
