package sys.storage.raft.client.stream;

/**
 * The reply to one request on a stream.
 *
 * @param revision the revision of the write, or of the key that was read; 0 if there is none
 * @param index the log index at which the operation was executed or the state was read; 0 if there
 *     is none
 * @param payload for {@link Status#OK}, the value that was read. For {@link Status#NOT_LEADER}, the
 *     leader's address ({@code http://host:port}). Otherwise any error message, in UTF-8
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared, and the array is not copied.
public record StreamReply(long id, Status status, long revision, long index, byte[] payload) {

  /** The result of the operation. The numbers are the codes on the wire. */
  public enum Status {
    OK(0),
    /** The key to read or delete does not exist. */
    NOT_FOUND(1),
    /** Nothing has changed. Send the request to the member that the payload names. */
    NOT_LEADER(2),
    /** Nothing has changed; retry later. */
    NO_LEADER(3),
    /** Nothing has changed; retry later. */
    OVERLOADED(4),
    /** The write may have been executed, or may still be. */
    OUTCOME_UNKNOWN(5),
    BAD_REQUEST(6),
    DISK_FULL(7),
    INTERNAL(8),
    /** The connection is not authenticated as a user who may do this. Nothing has changed. */
    FORBIDDEN(9);

    private static final Status[] ALL = values();

    private final byte code;

    Status(int code) {
      this.code = (byte) code;
    }

    byte code() {
      return code;
    }

    static Status of(byte code) {
      if (code < 0 || code >= ALL.length) {
        throw new IllegalArgumentException(
            "status %d is outside 0..%d".formatted(code, ALL.length - 1));
      }
      return ALL[code];
    }
  }
}
