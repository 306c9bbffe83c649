package sys.storage.raft.server.peers.transport;

import java.util.OptionalLong;

/** Follows one write to a peer until the peer's answer is overdue. Thread-safe. */
final class Delivery {

  private final long writtenNanos;
  private volatile OptionalLong overdueNanos = OptionalLong.empty();

  Delivery(long writtenNanos) {
    this.writtenNanos = writtenNanos;
  }

  long writtenNanos() {
    return writtenNanos;
  }

  /**
   * The peer has read the bytes, but answers only once they are on its disk. It gets as long for
   * that as the bytes have travelled, because a needless copy would occupy the path for that long.
   */
  void arrived(long nowNanos) {
    overdueNanos = OptionalLong.of(nowNanos + (nowNanos - writtenNanos));
  }

  boolean isOverdue(long nowNanos) {
    return overdueNanos.stream().anyMatch(it -> nowNanos - it >= 0);
  }
}
