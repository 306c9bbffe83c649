package sys.storage.harness.lab.members.overload;

/**
 * What remains of a response that was discarded as it arrived.
 *
 * @param status the name of a gRPC status, an HTTP status, or how the response broke off
 * @param detail the member's explanation of a failure, if it gave one
 * @param bytes the length of the body
 */
record Reply(String status, String detail, long bytes) {

  static final String OK = "OK";

  /** The member ended the stream without a status. */
  static final String RESET = "reset";

  boolean isSuccess() {
    return status.equals(OK) || status.equals("200");
  }
}
