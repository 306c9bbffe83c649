package sys.storage.raft.engine.store;

/**
 * A request that a member forwards to the leader.
 *
 * @param id chosen by the sender, and echoed in the {@link ForwardedResponse}
 * @param payload the command, the renewal, the query, the request id or the witness of a read;
 *     otherwise empty
 */
// The array is never compared, and is passed on without a copy.
@SuppressWarnings("ArrayRecordComponent")
public record ForwardedRequest(long id, Kind kind, byte[] payload) {

  /** The type of a request. Wire codes must never be reused. */
  public enum Kind {
    /** Replicate and execute a command, which includes its user. */
    EXECUTE(1),
    /** Return the read index: the log index that a linearizable read must wait for. */
    POSITION(2),
    /** Return the read index, relying on the leader's lease. */
    POSITION_BY_LEASE(3),
    /** Say whether a long command is being executed. Sent only from feature level 10 on. */
    ACTIVITY(4),
    /**
     * Renew a lease; the payload is the caller and the lease id. Sent only from feature level 10
     * on.
     */
    RENEW(5),
    /** Log the id of a client's request. Sent only from feature level 10 on. */
    REQUEST_ID(6),
    /** Answer a query from the leader's state. Sent only from feature level 11 on. */
    QUERY(7);

    private final byte code;

    Kind(int code) {
      this.code = (byte) code;
    }

    /** Whether it does no harm if the leader receives the request twice. */
    public boolean isRepeatable() {
      return switch (this) {
        case EXECUTE -> false;
        case POSITION, POSITION_BY_LEASE, ACTIVITY, RENEW, REQUEST_ID, QUERY -> true;
      };
    }

    public byte code() {
      return code;
    }
  }
}
