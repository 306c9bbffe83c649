package sys.storage.raft.client;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;

/**
 * An error response of the API (RFC 9457, {@code application/problem+json}).
 *
 * <p>In JSON, the type is either the bare name or the {@link #typeUri}, depending on the member's
 * release and on the request. Both forms are parsed to the bare name.
 *
 * @param type the stable name of the kind of error, for example {@code no-leader}
 * @param title a human-readable name of the kind of error
 * @param status the HTTP status code
 * @param detail what went wrong, and what to do about it
 * @param leader the leader's address ({@code http://host:port}) for the API that was called;
 *     present if the caller must ask another member
 * @param configuration the current configuration; present if the caller expected a different one
 * @param operatorEpoch the highest operator epoch that the member has seen; present if the caller's
 *     epoch is older
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Problem(
    String type,
    String title,
    int status,
    String detail,
    Optional<String> leader,
    Optional<ConfigurationView> configuration,
    Optional<Long> operatorEpoch) {

  private static final String TYPES = "/problems/";

  public Problem {
    type = type.startsWith(TYPES) ? type.substring(TYPES.length()) : type;
  }

  /** Creates a problem without an operator epoch. */
  public Problem(
      String type,
      String title,
      int status,
      String detail,
      Optional<String> leader,
      Optional<ConfigurationView> configuration) {
    this(type, title, status, detail, leader, configuration, Optional.empty());
  }

  /**
   * Returns the type as a relative URI with a full path, as RFC 9457 recommends. Such a URI
   * resolves to the same value for every request path.
   */
  public String typeUri() {
    return TYPES + type;
  }

  /** This constant and the following ones are the stable values of {@link #type}. */
  public static final String BAD_REQUEST = "bad-request";

  public static final String UNAUTHORIZED = "unauthorized";
  public static final String FORBIDDEN = "forbidden";
  public static final String NOT_FOUND = "not-found";
  public static final String METHOD_NOT_ALLOWED = "method-not-allowed";
  public static final String UNSUPPORTED_MEDIA_TYPE = "unsupported-media-type";
  public static final String TOO_LARGE = "too-large";
  public static final String PRECONDITION_FAILED = "precondition-failed";
  public static final String COMPACTED = "compacted";
  public static final String NOT_LEADER = "not-leader";
  public static final String NO_LEADER = "no-leader";
  public static final String OVERLOADED = "overloaded";
  public static final String OUTCOME_UNKNOWN = "outcome-unknown";
  public static final String BLANK_NODE = "blank-node";
  public static final String REMOVED_NODE = "removed-node";
  public static final String STALE_OPERATOR = "stale-operator";
  public static final String WRONG_CLUSTER = "wrong-cluster";
  public static final String WRONG_MEMBER = "wrong-member";
  public static final String CONFIGURATION_CONFLICT = "configuration-conflict";
  public static final String NOT_YET = "not-yet";
  public static final String LEARNER_NOT_READY = "learner-not-ready";
  public static final String DISK_FULL = "disk-full";
  public static final String STANDBY = "standby";
  public static final String INTERNAL = "internal-error";
}
