package sys.storage.raft.engine.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.member.RetryableRefusal.Why;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;

/**
 * The leader's response to a {@link ForwardedRequest}.
 *
 * @param index the log index of the executed command, or the read index
 * @param term the leader's term for an executed command, otherwise 0. If the follower's entry at
 *     {@code index} has this term, the follower knows that the entry is committed
 * @param payload the encoded outcome of a command, or a text that explains why there is none
 */
// The array is never compared, and is passed on without a copy.
@SuppressWarnings("ArrayRecordComponent")
public record ForwardedResponse(long id, Status status, long index, long term, byte[] payload) {

  private static final byte[] NOTHING = {};

  /** The result of a request. Wire codes must never be reused. */
  public enum Status {
    EXECUTED(1),
    POSITION(2),
    /** The request had no effect, because this member is not the leader. */
    NOT_LEADING(3),
    /** The command may have taken effect. */
    UNKNOWN(4),
    OVERLOADED(5),
    DISK_FULL(6),
    STOPPING(7),
    /** Sent only from feature level 7 on. */
    STANDBY(8),
    /** This and the next status answer {@link ForwardedRequest.Kind#ACTIVITY}. */
    EXECUTING_LONG(9),
    RESPONSIVE(10);

    private final byte code;

    Status(int code) {
      this.code = (byte) code;
    }

    public byte code() {
      return code;
    }
  }

  /**
   * Creates the response to a command.
   *
   * @param term the leader's term
   */
  public static ForwardedResponse of(long id, long term, CommandResult result) {
    return switch (result) {
      case CommandResult.Executed(long index, byte[] reply) ->
          new ForwardedResponse(id, Status.EXECUTED, index, term, reply);
      case CommandResult.Unknown(String why) -> unknown(id, why);
      case RetryableRefusal notNow -> of(id, notNow);
    };
  }

  public static ForwardedResponse of(long id, ReadResult result) {
    return switch (result) {
      case ReadResult.Ready(long index) ->
          new ForwardedResponse(id, Status.POSITION, index, 0, NOTHING);
      case RetryableRefusal notNow -> of(id, notNow);
    };
  }

  static ForwardedResponse of(long id, RetryableRefusal notNow) {
    Status status =
        switch (notNow.why()) {
          case NOT_LEADING -> Status.NOT_LEADING;
          case OVERLOADED -> Status.OVERLOADED;
          case FULL -> Status.DISK_FULL;
          case STOPPING -> Status.STOPPING;
          case STANDBY -> Status.STANDBY;
        };
    return new ForwardedResponse(id, status, 0, 0, notNow.text().getBytes(UTF_8));
  }

  public static ForwardedResponse ofActivity(long id, boolean executesLong) {
    return new ForwardedResponse(
        id, executesLong ? Status.EXECUTING_LONG : Status.RESPONSIVE, 0, 0, NOTHING);
  }

  public static ForwardedResponse overloaded(long id, MemoryExhaustedException reason) {
    return of(id, new RetryableRefusal(Why.OVERLOADED, String.valueOf(reason.getMessage())));
  }

  public static ForwardedResponse unknown(long id, String why) {
    return new ForwardedResponse(id, Status.UNKNOWN, 0, 0, why.getBytes(UTF_8));
  }

  /** Interprets this as the response to a command. */
  public CommandResult toCommand() {
    return switch (status) {
      case EXECUTED -> new CommandResult.Executed(index, payload);
      case UNKNOWN -> new CommandResult.Unknown(text());
      case NOT_LEADING -> new RetryableRefusal(Why.NOT_LEADING, text());
      case OVERLOADED -> new RetryableRefusal(Why.OVERLOADED, text());
      case DISK_FULL -> new RetryableRefusal(Why.FULL, text());
      case STOPPING -> new RetryableRefusal(Why.STOPPING, text());
      case STANDBY -> new RetryableRefusal(Why.STANDBY, text());
      case POSITION, EXECUTING_LONG, RESPONSIVE ->
          throw new IllegalStateException("a command was answered by " + this);
    };
  }

  /** Interprets this as the response to a read index request. */
  public ReadResult toRead() {
    return status == Status.POSITION
        ? new ReadResult.Ready(index)
        : new RetryableRefusal(Why.NOT_LEADING, text());
  }

  private String text() {
    return new String(payload, UTF_8);
  }
}
