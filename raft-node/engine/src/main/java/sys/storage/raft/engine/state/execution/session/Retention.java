package sys.storage.raft.engine.state.execution.session;

import java.util.List;
import java.util.stream.IntStream;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.command.Formerly;

/**
 * The limits of a {@link SessionTable}. They must be the same on all members, or the members would
 * execute different commands.
 *
 * @param maxSessions the maximum number of client sessions
 * @param guaranteedMillis how long a session is protected from eviction after the client's last
 *     command, measured in log time (the clock that log entries carry). New clients are refused if
 *     the table is full of such sessions
 * @param expiryMillis how long after the client's last command a session expires, in log time
 * @param maxReplyBytes the memory for the stored replies of all clients. Above this limit, the
 *     clients that have been idle longest lose their replies. Their commands are still never
 *     executed twice
 */
public record Retention(
    int maxSessions, long guaranteedMillis, long expiryMillis, long maxReplyBytes) {

  /**
   * The limits of feature level 1: a thousand clients. When the table is full, a new client
   * immediately evicts the least recently active one. A retry by the evicted client is then
   * executed as a new command.
   */
  public static final Retention OF_A_THOUSAND =
      new Retention(1_000, 0, 10 * 60_000, Long.MAX_VALUE);

  /**
   * The limits from feature level 2 on: as many clients as fit into about 60 MB. A session is
   * protected from eviction for two minutes, which is many times longer than a client's deadline.
   * That period is also short enough that the table refuses new clients only if about 2,000 of them
   * arrive per second.
   */
  public static final Retention OF_TWO_MINUTES =
      new Retention(250_000, 2 * 60_000, 24 * 60 * 60_000, 32 << 20);

  /** The limits of each feature level, starting with level 1. */
  public static final List<Retention> BY_LEVEL =
      IntStream.rangeClosed(1, FeatureLevel.HIGHEST)
          .mapToObj(level ->
              Formerly.SESSIONS_UNPROTECTED.holdsAt(level) ? OF_A_THOUSAND : OF_TWO_MINUTES)
          .toList();

  /** Returns these limits, scaled down to at most so many sessions. */
  public Retention within(int sessions) {
    return sessions >= maxSessions
        ? this
        : new Retention(
            Math.max(1, sessions),
            guaranteedMillis,
            expiryMillis,
            maxReplyBytes / maxSessions * Math.max(1, sessions));
  }

  /**
   * @throws IllegalArgumentException when a value is out of its range
   */
  public Retention {
    if (maxSessions < 1 || guaranteedMillis < 0 || expiryMillis < 1 || maxReplyBytes < 0) {
      throw new IllegalArgumentException(
          "maxSessions %d and expiryMillis %d must be at least 1, guaranteedMillis %d and maxReplyBytes %d at least 0"
              .formatted(maxSessions, expiryMillis, guaranteedMillis, maxReplyBytes));
    }
  }
}
