package sys.storage.raft.engine.state.command;

/** Thrown when an etcd API request is refused. The request has changed nothing. */
public final class EtcdFailure extends Exception {

  private static final long serialVersionUID = 1;

  private final Reason reason;

  private final String detail;

  public EtcdFailure(Reason reason) {
    this(reason, "");
  }

  public EtcdFailure(Reason reason, String detail) {
    super(detail.isEmpty() ? reason.text() : reason.text() + ": " + detail, null, false, false);
    this.reason = reason;
    this.detail = detail;
  }

  /** What the message says after the reason's text. It may be empty. */
  public String detail() {
    return detail;
  }

  public Reason reason() {
    return reason;
  }

  /**
   * The reason for a refusal, with a text that {@link EtcdErrorText} prepares for clients. The
   * numbers are part of the log format.
   */
  public enum Reason {
    MALFORMED(1, "etcdserver: the request cannot be read"),
    KEY_NOT_FOUND(2, "etcdserver: key not found"),
    LEASE_NOT_FOUND(3, "etcdserver: requested lease not found"),
    LEASE_EXISTS(4, "etcdserver: lease already exists"),
    COMPACTED(5, "etcdserver: mvcc: required revision has been compacted"),
    FUTURE_REVISION(6, "etcdserver: mvcc: required revision is a future revision"),
    TOO_MUCH_AT_ONCE(
        7,
        "etcdserver: a write returns 16 MiB at most: ask for no previous values, or read them first"),
    EMPTY_KEY(8, "etcdserver: key is not provided"),
    KEY_TOO_LONG(9, "etcdserver: request is too large: a key has 4096 bytes at most"),
    VALUE_TOO_LONG(
        10,
        "etcdserver: request is too large: a value has 1.5 MiB at most, and 1 MiB until all members have this release"),
    VALUE_PROVIDED(11, "etcdserver: value is provided"),
    LEASE_PROVIDED(12, "etcdserver: lease is provided"),
    TOO_MANY_OPERATIONS(13, "etcdserver: too many operations in txn request"),
    DUPLICATE_KEY(14, "etcdserver: duplicate key given in txn request"),
    INVALID_SORT(15, "etcdserver: invalid sort option"),
    LEASE_TOO_LONG(16, "etcdserver: too large lease TTL"),
    USER_EMPTY(17, "etcdserver: user name is empty"),
    PERMISSION_DENIED(18, "etcdserver: permission denied"),
    INVALID_AUTH_TOKEN(19, "etcdserver: invalid auth token"),
    ROOT_USER_MISSING(20, "etcdserver: root user does not exist"),
    ROOT_ROLE_MISSING(21, "etcdserver: root user does not have root role"),
    USER_EXISTS(22, "etcdserver: user name already exists"),
    USER_NOT_FOUND(23, "etcdserver: user name not found"),
    ROLE_EXISTS(24, "etcdserver: role name already exists"),
    ROLE_NOT_FOUND(25, "etcdserver: role name not found"),
    ROLE_EMPTY(26, "etcdserver: role name is empty"),
    AUTH_FAILED(27, "etcdserver: authentication failed, invalid user ID or password"),
    PERMISSION_NOT_GIVEN(28, "etcdserver: permission not given"),
    ROLE_NOT_GRANTED(29, "etcdserver: role is not granted to the user"),
    PERMISSION_NOT_GRANTED(30, "etcdserver: permission is not granted to the role"),
    AUTH_NOT_ENABLED(31, "etcdserver: authentication is not enabled"),
    INVALID_AUTH_MANAGEMENT(32, "etcdserver: invalid auth management"),
    TOO_MANY_ACCOUNTS(33, "etcdserver: all users and roles together take 8 MiB at most"),
    PASSWORD_TOO_LONG(34, "etcdserver: a password has 72 bytes at most"),
    RESPONSE_TOO_LARGE(
        35,
        "etcdserver: the answer is larger than 500 MiB: ask for fewer keys at once, with a limit"),
    INVALID_PASSWORD_HASH(
        36,
        "etcdserver: hashedPassword must be the Base64 form of a bcrypt hash with a cost of at most 14"),
    TOO_MANY_LOGINS(37, "etcdserver: too many requests: too many logins are waiting"),
    QUOTA_EXCEEDED(38, "etcdserver: mvcc: database space exceeded"),
    INVALID_DECLARATION(39, "etcdserver: the quota or user cannot be set"),
    TOO_MANY_LEASES(40, "etcdserver: too many requests");

    private final int number;
    private final String text;

    Reason(int number, String text) {
      this.number = number;
      this.text = text;
    }

    int number() {
      return number;
    }

    /** Returns the reason with a number, or {@link #MALFORMED} if the number is unknown. */
    static Reason of(int number) {
      for (Reason reason : values()) {
        if (reason.number == number) {
          return reason;
        }
      }
      return MALFORMED;
    }

    public String text() {
      return text;
    }
  }
}
