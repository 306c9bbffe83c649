package sys.storage.raft.engine.state.execution.session;

import com.google.common.collect.Iterables;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.engine.state.command.Formerly;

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

    /** The command is from a new client, whose holder must leave the remaining room to others. */
    record Refused(String reason) implements Lookup {}
  }

  /**
   * Where a command comes from.
   *
   * @param mostSessions what fits into the heap of the member that has received the command
   */
  public record Sender(Holder holder, int mostSessions) {
    public static final Sender UNKNOWN = new Sender(Holder.NOBODY, Integer.MAX_VALUE);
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

  private final RecentSessions recent = new RecentSessions();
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
    boolean hadHolders = hasHolders();
    level = Math.max(level, to);
    if (hasHolders() && !hadHolders) {
      recount();
    }
  }

  private boolean hasHolders() {
    return !Formerly.NO_HOLDERS.holdsAt(level);
  }

  private void recount() {
    recent.restartAt(Long.MIN_VALUE);
    silent.values().forEach(session -> count(session, 1));
    sessions.values().forEach(session -> count(session, 1));
  }

  private void count(Session session, int change) {
    if (hasHolders()) {
      recent.count(session, change);
    }
  }

  private void use(Session session, long logTimeMillis) {
    count(session, -1);
    session.use(logTimeMillis);
    count(session, 1);
  }

  public RecentSessions recent() {
    return recent;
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
  public Lookup begin(UUID clientId, long sequence, Sender sender, long logTimeMillis) {
    if (hasHolders()) {
      recent.forgetBefore(logTimeMillis - retention().guaranteedMillis());
    }
    expire(sessions, logTimeMillis);
    expire(silent, logTimeMillis);
    Session session = sessions.get(clientId);
    if (session != null) {
      use(session, logTimeMillis);
      return session.find(sequence);
    }
    session = silent.get(clientId);
    return session == null ? beginNew(sender, logTimeMillis) : session.find(sequence);
  }

  private Lookup beginNew(Sender sender, long logTimeMillis) {
    Holder holder = sender.holder();
    int most = retention().within(sender.mostSessions()).maxSessions();
    if (hasHolders() && !recent.holders().admits(most, holder, 1)) {
      return new Lookup.Refused(
          Limit.SESSIONS.refusal(holder, recent.holders().heldBy(holder), most));
    }
    if (size() < most) {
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
  public void record(
      UUID clientId, long sequence, Sender sender, byte[] reply, long logTimeMillis) {
    Session session = sessions.get(clientId);
    boolean isNew = session == null && !silent.containsKey(clientId);
    if (session == null) {
      session = silent.remove(clientId);
      if (session == null) {
        session =
            new Session(hasHolders() ? sender.holder().interned() : Holder.NOBODY, logTimeMillis);
        count(session, 1);
      }
      sessions.put(clientId, session);
    }
    replyBytes -= session.replyBytes();
    use(session, logTimeMillis);
    session.keep(sequence, reply);
    replyBytes += session.replyBytes();
    Retention limits = retention().within(sender.mostSessions());
    if (isNew && size() > limits.maxSessions()) {
      Iterator<Session> oldest = oldestFirst();
      drop(oldest.next());
      oldest.remove();
    }
    silence(limits);
  }

  private void drop(Session session) {
    replyBytes -= session.replyBytes();
    count(session, -1);
  }

  /** Drops the replies of the least recently used sessions until the rest fit the memory limit. */
  private void silence(Retention limits) {
    Iterator<Map.Entry<UUID, Session>> oldest = sessions.entrySet().iterator();
    while (replyBytes > limits.maxReplyBytes()) {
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
    if (hasHolders()) {
      out.writeLong(recent.firstSecond());
    }
    var numbers = new HashMap<Holder, Integer>();
    for (Map.Entry<UUID, Session> entry :
        Iterables.concat(silent.entrySet(), sessions.entrySet())) {
      out.writeLong(entry.getKey().getMostSignificantBits());
      out.writeLong(entry.getKey().getLeastSignificantBits());
      if (hasHolders()) {
        write(entry.getValue().holder(), numbers, out);
      }
      entry.getValue().writeTo(out);
    }
  }

  /** Holders are numbered as they appear, and only the first mention has the name. */
  private static void write(Holder holder, Map<Holder, Integer> numbers, DataOutput out)
      throws IOException {
    int next = numbers.size();
    int number = numbers.computeIfAbsent(holder, _ -> next);
    out.writeInt(number);
    if (number == next) {
      holder.writeTo(out);
    }
  }

  private static Holder readHolder(List<Holder> known, DataInput in) throws IOException {
    int number = in.readInt();
    if (number < 0 || number > known.size()) {
      throw new IOException("a session has the unknown holder " + number);
    }
    if (number == known.size()) {
      known.add(Holder.readFrom(in));
    }
    return known.get(number);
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
    int size = in.readInt();
    recent.restartAt(hasHolders() ? in.readLong() : 0);
    var holders = new ArrayList<Holder>();
    for (int left = size; left > 0; left--) {
      var clientId = new UUID(in.readLong(), in.readLong());
      Session session =
          Session.readFrom(in, hasHolders() ? readHolder(holders, in) : Holder.NOBODY);
      count(session, 1);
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
      drop(oldest);
      oldestFirst.remove();
    }
  }
}
