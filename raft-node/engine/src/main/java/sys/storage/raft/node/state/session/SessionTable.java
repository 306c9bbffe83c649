package sys.storage.raft.node.state.session;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Ensures that each command of a client is executed at most once, however often it is sent. A retry
 * gets the reply of the first execution (Raft dissertation, section 6.3).
 *
 * <p>The tables of all members are equal, because every member calls its table in log order, and
 * passes the time recorded in the log entry (log time) instead of its own clock. The table is part
 * of a snapshot. A client numbers its commands 1, 2, 3 and so on. It may have several commands in
 * flight, which can arrive in any order.
 *
 * <p>A command is safe to retry while the table holds its client's session, which {@link Retention}
 * governs. Members of different releases must evict the same sessions at the same entries. Each set
 * of retention limits therefore belongs to a feature level, and a log entry marks where that level
 * takes effect.
 *
 * <p>Not thread-safe.
 */
public final class SessionTable {

  /** The replies stored per client, and therefore the most commands that it may have in flight. */
  public static final int REPLIES_PER_SESSION = 64;

  /** Tells the caller how to handle a command. */
  public sealed interface Lookup {

    /** The command is new: execute it, then {@link SessionTable#record} its reply. */
    record Execute() implements Lookup {}

    /** The command was executed before, with this reply. Do not write to the array. */
    @SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
    record Replay(byte[] reply) implements Lookup {}

    /**
     * The command is so old that the table no longer knows whether it was executed. Either the
     * client has since sent more commands than the table keeps replies for, or its replies were
     * dropped to free memory for other clients.
     */
    record Forgotten(long oldestSequence) implements Lookup {}

    /**
     * The command is from a new client, and the table is full. The command must not be executed
     * now.
     *
     * @param sessions the number of sessions in the table
     * @param waitMillis how long it takes, in log time, until a session can be evicted
     */
    record Full(int sessions, long waitMillis) implements Lookup {}
  }

  static final Lookup EXECUTE = new Lookup.Execute();

  private final List<Retention> levels;
  private int level = 1;

  /** The sessions that have replies, least recently used first. */
  private final LinkedHashMap<UUID, Session> sessions = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * The sessions whose replies were dropped, least recently used first. All of them are older than
   * those in {@link #sessions}.
   */
  private final LinkedHashMap<UUID, Session> silent = new LinkedHashMap<>();

  private long replyBytes;

  /**
   * Creates an empty table at feature level 1.
   *
   * @param levels the retention of each feature level, starting with level 1; must not be empty
   */
  public SessionTable(List<Retention> levels) {
    this.levels = List.copyOf(levels);
    if (levels.isEmpty()) {
      throw new IllegalArgumentException("levels is empty: give at least one retention");
    }
  }

  /** The feature level in force, from 1. */
  public int level() {
    return level;
  }

  /**
   * Raises the feature level. Does nothing if the table is already at that level or a higher one.
   *
   * @throws IllegalStateException if this release does not support the level
   */
  public void raise(int to) {
    if (to > levels.size()) {
      throw new IllegalStateException(unknown(to));
    }
    level = Math.max(level, to);
  }

  private String unknown(int wanted) {
    return "the cluster has feature level %d, but this member supports only levels up to %d: start it with the release that the other members run"
        .formatted(wanted, levels.size());
  }

  private Retention retention() {
    return levels.get(level - 1);
  }

  /**
   * Looks up a command before it is executed. Also removes expired sessions.
   *
   * @param logTimeMillis the log time of the command's entry
   */
  public Lookup begin(UUID clientId, long sequence, long logTimeMillis) {
    expire(sessions, logTimeMillis);
    expire(silent, logTimeMillis);
    Session session = sessions.get(clientId);
    if (session != null) {
      session.use(logTimeMillis);
      return session.find(sequence);
    }
    session = silent.get(clientId);
    return session == null ? beginNew(logTimeMillis) : session.find(sequence);
  }

  private Lookup beginNew(long logTimeMillis) {
    if (size() < retention().maxSessions()) {
      return EXECUTE;
    }
    long usedMillis = oldestFirst().next().usedMillis();
    long waitMillis = usedMillis + retention().guaranteedMillis() - logTimeMillis;
    return waitMillis > 0 ? new Lookup.Full(size(), waitMillis) : EXECUTE;
  }

  /**
   * Stores the reply to an executed command.
   *
   * @param reply stored without being copied
   */
  public void record(UUID clientId, long sequence, byte[] reply, long logTimeMillis) {
    Session session = sessions.get(clientId);
    if (session == null) {
      Session returning = silent.remove(clientId);
      session = returning == null ? new Session() : returning;
      sessions.put(clientId, session);
    }
    replyBytes -= session.replyBytes();
    session.use(logTimeMillis);
    session.keep(sequence, reply);
    replyBytes += session.replyBytes();
    if (size() > retention().maxSessions()) {
      Iterator<Session> oldest = oldestFirst();
      replyBytes -= oldest.next().replyBytes();
      oldest.remove();
    }
    silence();
  }

  /** Drops the replies of the least recently used sessions until the rest fit the memory limit. */
  private void silence() {
    Iterator<Map.Entry<UUID, Session>> oldest = sessions.entrySet().iterator();
    while (replyBytes > retention().maxReplyBytes()) {
      Map.Entry<UUID, Session> entry = oldest.next();
      Session session = entry.getValue();
      replyBytes -= session.replyBytes();
      session.dropReplies();
      silent.put(entry.getKey(), session);
      oldest.remove();
    }
  }

  /** Returns the number of client sessions. */
  public int size() {
    return sessions.size() + silent.size();
  }

  /** Writes the table. Equal tables produce equal bytes. The level serves as the format version. */
  public void writeTo(DataOutput out) throws IOException {
    out.writeByte(level);
    out.writeInt(size());
    write(silent, out);
    write(sessions, out);
  }

  private static void write(Map<UUID, Session> sessions, DataOutput out) throws IOException {
    for (Map.Entry<UUID, Session> entry : sessions.entrySet()) {
      out.writeLong(entry.getKey().getMostSignificantBits());
      out.writeLong(entry.getKey().getLeastSignificantBits());
      entry.getValue().writeTo(out);
    }
  }

  /**
   * Replaces the sessions and the level with those that {@link #writeTo} wrote.
   *
   * @throws IOException if the data is truncated or invalid, or has an unsupported level
   */
  public void readFrom(DataInput in) throws IOException {
    int version = in.readUnsignedByte();
    if (version < 1 || version > levels.size()) {
      throw new IOException(unknown(version));
    }
    level = version;
    sessions.clear();
    silent.clear();
    replyBytes = 0;
    for (int left = in.readInt(); left > 0; left--) {
      var clientId = new UUID(in.readLong(), in.readLong());
      Session session = Session.readFrom(in);
      (session.hasReplies() ? sessions : silent).put(clientId, session);
      replyBytes += session.replyBytes();
    }
  }

  private Iterator<Session> oldestFirst() {
    return (silent.isEmpty() ? sessions : silent).values().iterator();
  }

  private void expire(Map<UUID, Session> inOrderOfUse, long logTimeMillis) {
    Iterator<Session> oldestFirst = inOrderOfUse.values().iterator();
    while (oldestFirst.hasNext()) {
      Session oldest = oldestFirst.next();
      if (oldest.usedMillis() + retention().expiryMillis() >= logTimeMillis) {
        return;
      }
      replyBytes -= oldest.replyBytes();
      oldestFirst.remove();
    }
  }
}
