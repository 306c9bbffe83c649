package sys.storage.raft.client.kv;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.Login;

/**
 * The settings of a {@link KvClient}.
 *
 * @param endpoints the addresses ({@code http://host:8080}) of one or more members. The client
 *     finds the leader through them
 * @param deadline the time limit of one operation, including all its attempts
 * @param attemptTimeout the time limit of one attempt. An unresponsive member delays an operation
 *     by this much
 * @param login the credentials for a cluster with authentication enabled
 * @param reads which members serve reads
 */
public record KvClientOptions(
    List<URI> endpoints,
    Duration deadline,
    Duration attemptTimeout,
    Optional<Login> login,
    ReadPreference reads) {

  /**
   * Validates the settings.
   *
   * @throws IllegalArgumentException if there is no endpoint, an endpoint is malformed, or a
   *     duration is not positive
   */
  public KvClientOptions {
    endpoints = List.copyOf(endpoints);
    if (endpoints.isEmpty()) {
      throw new IllegalArgumentException("endpoints is empty: give at least one http://host:8080");
    }
    endpoints.forEach(KvClientOptions::check);
    if (!deadline.isPositive() || !attemptTimeout.isPositive()) {
      throw new IllegalArgumentException(
          "deadline %s and attemptTimeout %s must be positive".formatted(deadline, attemptTimeout));
    }
  }

  /** Creates options for a cluster without authentication. */
  public KvClientOptions(List<URI> endpoints, Duration deadline, Duration attemptTimeout) {
    this(endpoints, deadline, attemptTimeout, Optional.empty(), new ReadPreference.Leader());
  }

  /** Returns a copy of these options with the given credentials. */
  public KvClientOptions withLogin(String user, String password) {
    return new KvClientOptions(
        endpoints, deadline, attemptTimeout, Optional.of(new Login(user, password)), reads);
  }

  /** Returns a copy of these options with the given read preference. */
  public KvClientOptions withReads(ReadPreference others) {
    return new KvClientOptions(endpoints, deadline, attemptTimeout, login, others);
  }

  static void check(URI endpoint) {
    boolean isHttp = "http".equals(endpoint.getScheme()) || "https".equals(endpoint.getScheme());
    if (!isHttp || endpoint.getHost() == null) {
      throw new IllegalArgumentException(
          "endpoint '%s' must be http://host:port".formatted(endpoint));
    }
    if (endpoint.getRawPath() != null && !endpoint.getRawPath().isEmpty()) {
      throw new IllegalArgumentException(
          "endpoint '%s' must end with the port, without '%s'"
              .formatted(endpoint, endpoint.getRawPath()));
    }
  }

  /** Returns options with a deadline of ten seconds and an attempt timeout of two seconds. */
  public static KvClientOptions of(List<URI> endpoints) {
    return new KvClientOptions(endpoints, Duration.ofSeconds(10), Duration.ofSeconds(2));
  }
}
