package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import sys.storage.raft.core.message.Message;

/**
 * One fault to inject into a member. In JSON, enum constants are written in lower case, with {@code
 * -} in place of the underscore.
 *
 * @param direction the direction of the messages, as seen from the member that has the rule; absent
 *     for disk faults
 * @param peer the name of the other member; absent for all peers
 * @param messages the kinds of messages to affect; absent for all kinds
 * @param percent the percentage of matching messages or fsyncs to affect, 1 to 100; absent for all
 * @param millis the delay, 1 to 60000; present if and only if {@link Kind#takesTime} is true
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record FaultRule(
    Kind kind,
    Optional<Direction> direction,
    Optional<String> peer,
    Optional<List<MessageKind>> messages,
    OptionalInt percent,
    OptionalInt millis) {

  public FaultRule {
    messages = messages.map(List::copyOf);
  }

  /** The kind of fault. */
  public enum Kind {
    /** The message is lost. */
    DROP,
    /** The message arrives {@code millis} later. Messages keep their order. */
    DELAY,
    /** The message arrives twice. */
    DUPLICATE,
    /** The message arrives up to {@code millis} later, so other messages may overtake it. */
    REORDER,
    /** Each fsync takes {@code millis} longer. */
    SLOW_FSYNC,
    /** The fsync fails, which stops the member. */
    FAIL_FSYNC;

    /** Returns whether this fault affects messages rather than the disk. */
    public boolean ofMessages() {
      return switch (this) {
        case DROP, DELAY, DUPLICATE, REORDER -> true;
        case SLOW_FSYNC, FAIL_FSYNC -> false;
      };
    }

    /** Returns whether a rule of this kind requires {@code millis}. */
    public boolean takesTime() {
      return switch (this) {
        case DELAY, REORDER, SLOW_FSYNC -> true;
        case DROP, DUPLICATE, FAIL_FSYNC -> false;
      };
    }

    @JsonValue
    @Override
    public String toString() {
      return text(this);
    }
  }

  /** Whether the member sends or receives the message. */
  public enum Direction {
    SEND,
    RECEIVE;

    @JsonValue
    @Override
    public String toString() {
      return text(this);
    }
  }

  /** The kinds of messages between members. */
  public enum MessageKind {
    PRE_VOTE_REQUEST,
    PRE_VOTE_RESPONSE,
    VOTE_REQUEST,
    VOTE_RESPONSE,
    APPEND_REQUEST,
    APPEND_RESPONSE,
    HEARTBEAT,
    HEARTBEAT_RESPONSE,
    SNAPSHOT_CHUNK,
    SNAPSHOT_CHUNK_RESPONSE,
    TIMEOUT_NOW,
    REMOVED,
    REMOVED_RESPONSE;

    public static MessageKind of(Message message) {
      return switch (message) {
        case Message.PreVoteRequest unused -> PRE_VOTE_REQUEST;
        case Message.PreVoteResponse unused -> PRE_VOTE_RESPONSE;
        case Message.VoteRequest unused -> VOTE_REQUEST;
        case Message.VoteResponse unused -> VOTE_RESPONSE;
        case Message.AppendRequest unused -> APPEND_REQUEST;
        case Message.AppendResponse unused -> APPEND_RESPONSE;
        case Message.Heartbeat unused -> HEARTBEAT;
        case Message.HeartbeatResponse unused -> HEARTBEAT_RESPONSE;
        case Message.SnapshotChunk unused -> SNAPSHOT_CHUNK;
        case Message.SnapshotChunkResponse unused -> SNAPSHOT_CHUNK_RESPONSE;
        case Message.TimeoutNow unused -> TIMEOUT_NOW;
        case Message.Removed unused -> REMOVED;
        case Message.RemovedResponse unused -> REMOVED_RESPONSE;
      };
    }

    @JsonValue
    @Override
    public String toString() {
      return text(this);
    }
  }

  private static String text(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns a rule that drops all messages to or from a peer, in one direction. */
  public static FaultRule drop(Direction direction, String peer) {
    return ofMessages(Kind.DROP, direction, peer, OptionalInt.empty());
  }

  /** Returns a rule that delays all messages to or from a peer, in one direction. */
  public static FaultRule delay(Direction direction, String peer, int millis) {
    return ofMessages(Kind.DELAY, direction, peer, OptionalInt.of(millis));
  }

  /** Returns a rule that slows down every fsync. */
  public static FaultRule slowFsync(int millis) {
    return new FaultRule(
        Kind.SLOW_FSYNC,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        OptionalInt.empty(),
        OptionalInt.of(millis));
  }

  /** Returns a rule that fails every fsync, so the next fsync stops the member. */
  public static FaultRule failFsync() {
    return new FaultRule(
        Kind.FAIL_FSYNC,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        OptionalInt.empty(),
        OptionalInt.empty());
  }

  /**
   * Returns a rule for all messages to or from a peer, in one direction.
   *
   * @param millis the delay; present if {@link Kind#takesTime} is true
   */
  public static FaultRule ofMessages(
      Kind kind, Direction direction, String peer, OptionalInt millis) {
    return new FaultRule(
        kind,
        Optional.of(direction),
        Optional.of(peer),
        Optional.empty(),
        OptionalInt.empty(),
        millis);
  }

  /** Returns a copy of this rule that affects only the given kinds of messages. */
  public FaultRule only(MessageKind... kinds) {
    return new FaultRule(kind, direction, peer, Optional.of(List.of(kinds)), percent, millis);
  }

  /** Returns a copy of this rule that affects a random percentage of the messages or fsyncs. */
  public FaultRule forPercent(int part) {
    return new FaultRule(kind, direction, peer, messages, OptionalInt.of(part), millis);
  }
}
