package sys.storage.raft.server.http;

import com.google.common.collect.ImmutableSet;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The paths of the client port and the peer port. Each path has traits, which tell the port how to
 * treat a request before its handler runs. Routes are registered only through these constants, so
 * this enum lists every path.
 */
public enum HttpRoute {
  KEYS("/kv"),
  KEY("/kv/<key>"),
  /** The path of {@link #KEY} with an empty key. It has a route only to report that error. */
  NO_KEY("/kv/"),
  WATCH("/watch", Trait.STAYS),
  STREAM("/stream", Trait.WEB_SOCKET),
  /** The cluster's web page. */
  PAGE("/", Trait.ABOUT_THE_NODE, Trait.WITHOUT_USER),
  /** The event stream behind the web page. It omits the keys that the user may not read. */
  EVENTS("/events", Trait.STAYS, Trait.ABOUT_THE_NODE, Trait.WITHOUT_USER),
  /** The usage report of the web page, which takes at least a second. */
  USAGE("/usage", Trait.STAYS, Trait.ABOUT_THE_NODE),
  HEALTH(
      "/health", Trait.HEALTH_CHECK, Trait.ABOUT_THE_NODE, Trait.WITHOUT_USER, Trait.WITHOUT_TLS),
  LIVE(
      "/health/live",
      Trait.HEALTH_CHECK,
      Trait.ABOUT_THE_NODE,
      Trait.WITHOUT_USER,
      Trait.WITHOUT_TLS),
  READY(
      "/health/ready",
      Trait.HEALTH_CHECK,
      Trait.ABOUT_THE_NODE,
      Trait.WITHOUT_USER,
      Trait.WITHOUT_TLS),
  STATUS("/status", Trait.ABOUT_THE_NODE, Trait.WITHOUT_USER),
  METRICS("/metrics", Trait.ABOUT_THE_NODE, Trait.WITHOUT_USER),
  STATE("/state", Trait.WITHOUT_USER, Trait.WITHOUT_TLS),
  OPERATE_DATA("/operate_data"),
  GET_ALL_DATA("/get_all_data"),
  /** Committed log entries, for a standby cluster. */
  STANDBY_LOG("/standby/log"),
  STANDBY_SNAPSHOT("/standby/snapshot", Trait.STAYS),
  STANDBY_HAND_OVER("/standby/hand-over"),
  /** Raft messages between members. */
  PEER("/peer", Trait.WEB_SOCKET),
  /** Requests that a member forwards to its leader. Earlier releases do not have this path. */
  ASK("/ask", Trait.WEB_SOCKET);

  /** A property that changes how requests for a path are handled. */
  public enum Trait {
    /**
     * Health checks. They never block and are not logged. A port answers them even on a connection
     * where it refuses other requests.
     */
    HEALTH_CHECK,
    /**
     * Requests about the node itself rather than its data. The drain before a shutdown ignores
     * them, because they keep arriving for as long as the node runs.
     */
    ABOUT_THE_NODE,
    /** Requests that need no user even when authentication is enabled. */
    WITHOUT_USER,
    /** Requests that need neither TLS nor a certificate, which kubelets and plain curl lack. */
    WITHOUT_TLS,
    /** Requests that last until the client disconnects, and so must not occupy a pooled thread. */
    STAYS,
    /** Requests that are upgraded to WebSockets, and so have no ordinary HTTP response. */
    WEB_SOCKET
  }

  private static final Map<String, Set<Trait>> TRAITS =
      Arrays.stream(values())
          .collect(Collectors.toUnmodifiableMap(HttpRoute::path, path -> path.traits));

  private final String path;
  private final ImmutableSet<Trait> traits;

  HttpRoute(String path, Trait... traits) {
    this.path = path;
    this.traits = ImmutableSet.copyOf(traits);
  }

  /** Returns the path in route syntax, where a part in angle brackets matches any text. */
  public String path() {
    return path;
  }

  /**
   * Returns whether a path has a trait.
   *
   * @param requested the path of a request; an unknown path has no traits
   */
  public static boolean has(String requested, Trait trait) {
    return TRAITS.getOrDefault(requested, Set.of()).contains(trait);
  }
}
