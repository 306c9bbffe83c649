package sys.storage.raft.server.http.jetty;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.periodic.PeriodicCheck;

/**
 * Closes connections whose client sends a request or reads a response too slowly. Each such
 * connection holds memory or disk space, and counts towards the port's connection limit. An idle
 * timeout is not enough, because an occasional byte resets it.
 */
final class MinimumDataRateEnforcer extends AbstractLifeCycle implements Connection.Listener {

  /**
   * The minimum rate, which is low enough that even slow links exceed it. At this rate, 1 MiB takes
   * about a quarter of an hour.
   */
  static final int MIN_BYTES_PER_SECOND = 1 << 10;

  static final Duration GRACE = MemoryAccount.STALL_LIMIT;
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(2);

  private final MemoryAccount account;
  private final Set<Transfer> transfers = ConcurrentHashMap.newKeySet();

  /**
   * For each connection, the baseline for timing the arrival of its next request head (the request
   * line and headers). Only the periodic check uses this map.
   */
  private final Map<HttpConnection, Head> heads = new HashMap<>();

  private final Set<HttpConnection> connections = ConcurrentHashMap.newKeySet();
  private volatile Optional<PeriodicCheck> check = Optional.empty();

  MinimumDataRateEnforcer(MemoryAccount account) {
    this.account = account;
  }

  /**
   * The counters of a connection at the time it was last idle.
   *
   * @param requests the number of requests started
   * @param bytes the number of bytes received
   */
  private record Head(long requests, long bytes, long nanos) {

    private static Head of(HttpConnection connection) {
      return new Head(connection.getMessagesIn(), connection.getBytesIn(), System.nanoTime());
    }
  }

  /** A read or write that is waiting for the client. */
  abstract static class Transfer {

    private final long begunNanos = System.nanoTime();
    private long seenBytes;
    private long movedNanos = begunNanos;

    /** Returns the bytes that the client has sent or read since the transfer began. */
    abstract long movedBytes();

    /** Closes the connection. */
    abstract void end();

    /** Whether the transfer keeps a temporary file or much memory from other clients. */
    abstract boolean isLarge();

    private boolean tooSlow(boolean urgent) {
      long now = System.nanoTime();
      long bytes = movedBytes();
      movedNanos = bytes == seenBytes ? movedNanos : now;
      seenBytes = bytes;
      if (urgent
          && isLarge()
          && now - movedNanos > MemoryAccount.STALL_LIMIT_WHEN_SHORT.toNanos()) {
        return true;
      }
      long nanos = now - begunNanos;
      return nanos > GRACE.toNanos() && bytes / (nanos / 1e9) < MIN_BYTES_PER_SECOND;
    }
  }

  void begin(Transfer transfer) {
    transfers.add(transfer);
  }

  void finish(Transfer transfer) {
    transfers.remove(transfer);
  }

  @Override
  public void onOpened(Connection connection) {
    if (connection instanceof HttpConnection http) {
      connections.add(http);
    }
  }

  @Override
  public void onClosed(Connection connection) {
    if (connection instanceof HttpConnection http) {
      connections.remove(http);
    }
  }

  /**
   * Closes connections whose request head arrives too slowly. Because a head is short, it has a
   * deadline instead of a minimum rate: the whole head must arrive within {@link #GRACE}.
   */
  private void endSlowHeads() {
    heads.keySet().retainAll(connections);
    for (HttpConnection connection : connections) {
      Head now = Head.of(connection);
      Head seen = heads.getOrDefault(connection, now);
      boolean arrives =
          connection.getParser().inHeaderState()
              && now.requests() == seen.requests()
              && now.bytes() > seen.bytes();
      if (!arrives) {
        heads.put(connection, now);
      } else if (now.nanos() - seen.nanos() > GRACE.toNanos()) {
        connection.getEndPoint().close(new IOException("the client sends too slowly"));
      }
    }
  }

  @Override
  protected void doStart() {
    check = Optional.of(PeriodicCheck.every(LOOK_INTERVAL, this::look));
  }

  @Override
  protected void doStop() {
    check.ifPresent(PeriodicCheck::close);
  }

  private void look() {
    endSlowHeads();
    if (!transfers.isEmpty()) {
      boolean urgent = account.isShortOfFiles();
      transfers.stream().filter(transfer -> transfer.tooSlow(urgent)).forEach(Transfer::end);
    }
  }
}
