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
 * Executes each command of a client at most once, however often it is sent: a repetition gets the
 * reply of the first execution (dissertation, section 6.3).
 *
 * <p>Every member calls it in the order of the log, and time is the log's, so that all tables are
 * equal; it is part of a snapshot. A client numbers its commands 1, 2, 3 … and may have several on
 * their way, which can arrive in any order.
 *
 * <p>A command is safe to repeat while its client is remembered, which {@link Retention} governs.
 * Members of a release that knows less than another have to forget the same clients at the same
 * entries: so each retention is a feature level, and the log says from where on it holds.
 *
 * <p>One thread at a time.
 */
public final class SessionTable {

  /** Replies kept for one client: how many of its commands may be on their way at a time. */
  public static final int REPLIES_PER_SESSION = 64;

  /** What is to be done with a command. */
  public sealed interface Lookup {

    /** The command is new: execute it, then {@link SessionTable#record} its reply. */
    record Execute() implements Lookup {}

    /** The command was executed before, with this reply. Do not write to the array. */
    @SuppressWarnings("ArrayRecordComponent") // Handed through, never compared.
    record Replay(byte[] reply) implements Lookup {}

    /**
     * It is so old that its reply is forgotten, and with it whether it was executed: the client has
     * sent more commands since than are kept, or others needed the memory.
     */
    record Forgotten(long oldestSequence) implements Lookup {}

    /**
     * It is of a new client, and there is no room to remember one: it must not be executed now.
     *
     * @param sessions clients that are remembered
     * @param waitMillis log time until there is room
     */
    record Full(int sessions, long waitMillis) implements Lookup {}
  }

  static final Lookup EXECUTE = new Lookup.Execute();

  private final List<Retention> levels;
  private int level = 1;

  /** Sessions with replies. The one that was used longest ago comes first. */
  private final LinkedHashMap<UUID, Session> sessions = new LinkedHashMap<>(16, 0.75f, true);

  /** Sessions that gave up their replies, each used before all {@link #sessions}; same order. */
  private final LinkedHashMap<UUID, Session> silent = new LinkedHashMap<>();

  private long replyBytes;

  /**
   * An empty table of feature level 1.
   *
   * @param levels what is remembered at level 1, 2 …; at least one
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
   * Goes on by the rules of a feature level; nothing when it is in force or surpassed.
   *
   * @throws IllegalStateException when this program does not know it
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
   * A command is about to be executed.
   *
   * @param logTimeMillis log time of its entry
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
   * A command was executed.
   *
   * @param reply kept, not copied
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

  /** Takes the replies of those that were silent for longest, until the others have room. */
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

  /** Number of clients that are remembered. */
  public int size() {
    return sessions.size() + silent.size();
  }

  /** Writes the table; equal tables are written as equal bytes. The version is the level. */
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
   * Replaces the content, and the level, by what {@link #writeTo} wrote.
   *
   * @throws IOException when the bytes are cut short, impossible, or of an unknown level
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
