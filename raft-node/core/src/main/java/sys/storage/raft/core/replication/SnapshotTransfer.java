package sys.storage.raft.core.replication;

import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * One snapshot on its way to one peer, in chunks: a small window in flight, a limit of bytes per
 * second, and resumption wherever the peer says (go-back-N).
 */
public final class SnapshotTransfer {

  private static final int WINDOW_CHUNKS = 4;
  private static final long MARK_INTERVAL_NANOS = 10_000_000_000L;

  private final SnapshotMetadata snapshot;
  private final int chunkBytes;
  private final long bytesPerSecond;

  private final long leastStallNanos;

  /**
   * The retransmission timeout. It doubles with each stall until a round trip has been measured.
   */
  private long stallNanos;

  private long acknowledged;
  private long sent;

  /**
   * Chunks up to this offset may have been sent twice, so a duplicate response does not mean loss.
   */
  private long repeatedTo = -1;

  /** End offset of the chunk whose round trip is being measured; negative if there is none. */
  private long timedTo = -1;

  private long timedSinceNanos;
  private boolean answered;
  private boolean complete;
  private double allowance;
  private long refilledNanos;
  private long progressNanos;

  /** The rate is measured from the older of two marks, so that it follows a changing link. */
  private Mark olderMark;

  private Mark newerMark;

  private record Mark(long offset, long nanos) {}

  /**
   * @param stallNanos chunks in flight count as lost after this long without a response, or after
   *     twice the round trip if that is longer; see also {@link #stillOnTheLink}
   */
  public SnapshotTransfer(
      SnapshotMetadata snapshot,
      int chunkBytes,
      long bytesPerSecond,
      long stallNanos,
      long nowNanos) {
    this.snapshot = snapshot;
    this.chunkBytes = chunkBytes;
    this.bytesPerSecond = bytesPerSecond;
    this.leastStallNanos = stallNanos;
    this.stallNanos = stallNanos;
    this.allowance = chunkBytes;
    this.refilledNanos = nowNanos;
    this.progressNanos = nowNanos;
    this.olderMark = new Mark(0, nowNanos);
    this.newerMark = olderMark;
  }

  public SnapshotMetadata snapshot() {
    return snapshot;
  }

  /** Position of the chunk to send next. */
  public long offset() {
    return sent;
  }

  /** Size of the chunk to send next. */
  public int length() {
    return (int) Math.min(chunkBytes, snapshot.sizeBytes() - sent);
  }

  /** The number of bytes that the peer has confirmed. */
  public long acknowledged() {
    return acknowledged;
  }

  /** The recent rate of confirmed bytes. */
  public long measuredBytesPerSecond(long nowNanos) {
    long bytes = Math.max(0, acknowledged - olderMark.offset);
    return (long) (bytes * 1e9 / Math.max(1, nowNanos - olderMark.nanos));
  }

  /** Restarts the retransmission timeout, because the last chunk may not have arrived yet. */
  public void stillOnTheLink(long nowNanos) {
    progressNanos = nowNanos;
  }

  /** Whether a chunk may be sent now. */
  public boolean canSend(long nowNanos) {
    refill(nowNanos);
    if (nowNanos - progressNanos > stallNanos) {
      rewindTo(acknowledged);
      progressNanos = nowNanos;
      stallNanos *= 2;
    }
    // The first chunk goes alone: its answer says where an earlier attempt ended.
    long window = answered ? (long) WINDOW_CHUNKS * chunkBytes : chunkBytes;
    return !complete && sent - acknowledged < window && allowance >= length();
  }

  public void chunkSent(long nowNanos) {
    int length = length();
    allowance -= length;
    if (timedTo < 0 && sent >= repeatedTo) {
      timedTo = sent + length;
      timedSinceNanos = nowNanos;
    }
    sent += length;
    complete = sent == snapshot.sizeBytes();
  }

  /**
   * Handles a response that asks for {@code nextOffset}. A higher offset than before is progress.
   * The same offset means that a chunk was lost or arrived twice.
   */
  public void answered(long nextOffset, long nowNanos) {
    answered = true;
    progressNanos = nowNanos;
    if (nextOffset < 0 || nextOffset > snapshot.sizeBytes()) {
      rewindTo(0);
    } else if (nextOffset > acknowledged) {
      acknowledged = nextOffset;
      sent = Math.max(sent, nextOffset);
      if (timedTo >= 0 && acknowledged >= timedTo) {
        stallNanos = Math.max(leastStallNanos, 2 * (nowNanos - timedSinceNanos));
        timedTo = -1;
      }
    } else if (nextOffset < acknowledged || acknowledged > repeatedTo) {
      rewindTo(nextOffset);
    }
    if (nowNanos - newerMark.nanos >= MARK_INTERVAL_NANOS) {
      olderMark = newerMark;
      newerMark = new Mark(acknowledged, nowNanos);
    }
  }

  private void rewindTo(long offset) {
    repeatedTo = Math.max(repeatedTo, sent);
    timedTo = -1;
    acknowledged = offset;
    sent = offset;
    complete = false;
  }

  private void refill(long nowNanos) {
    double earned = (nowNanos - refilledNanos) * (bytesPerSecond / 1e9);
    allowance = Math.min(allowance + earned, (double) WINDOW_CHUNKS * chunkBytes);
    refilledNanos = nowNanos;
  }
}
