package sys.storage.raft.client.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sys.storage.raft.client.Login;

/**
 * How the members of a standby cluster reach the primary cluster.
 *
 * @param version an identifier that the caller chooses, and changes whenever the contents change.
 *     Members report it in their status, so it must not reveal the credentials
 * @param endpoints addresses of the primary's client port, such as {@code https://eu.example:8080}
 * @param login a user with the role root, if the primary has authentication enabled
 * @param authority the CA certificates to trust, as PEM; if absent, the JVM's defaults
 * @param certificate a client certificate as PEM, if the primary requires one
 * @param key the private key of that certificate, as PEM
 * @param promotion absent means {@link PromotionMode#PLANNED}
 * @param kind absent means {@link PrimaryKind#RAFTCLUSTER}
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record PrimaryAccess(
    String version,
    List<String> endpoints,
    Optional<Login> login,
    Optional<String> authority,
    Optional<String> certificate,
    Optional<String> key,
    Optional<PromotionMode> promotion,
    Optional<PrimaryKind> kind) {
  /** The maximum number of endpoints. */
  public static final int MAX_ENDPOINTS = 9;

  /** The maximum length of an endpoint, in characters. */
  public static final int MAX_ENDPOINT_LENGTH = 300;

  /**
   * Validates the endpoints and the client certificate.
   *
   * @throws IllegalArgumentException if there are not 1 to {@link #MAX_ENDPOINTS} endpoints, an
   *     endpoint is malformed, or only one of certificate and key is present
   */
  public PrimaryAccess {
    endpoints = List.copyOf(endpoints);
    if (endpoints.isEmpty() || endpoints.size() > MAX_ENDPOINTS) {
      throw new IllegalArgumentException(
          "specify 1 to %d endpoints of the primary".formatted(MAX_ENDPOINTS));
    }
    endpoints.forEach(PrimaryAccess::check);
    if (certificate.isPresent() != key.isPresent()) {
      throw new IllegalArgumentException("specify a client certificate together with its key");
    }
  }

  /** Returns the settings for a primary that requires no credentials. */
  public static PrimaryAccess of(String version, List<String> endpoints) {
    return new PrimaryAccess(
        version,
        endpoints,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns these settings for a primary that is an etcd cluster. */
  public PrimaryAccess toEtcd() {
    Optional<PrimaryKind> etcd = Optional.of(PrimaryKind.ETCD);
    return new PrimaryAccess(
        version, endpoints, login, authority, certificate, key, promotion, etcd);
  }

  /** Returns whether the primary is an etcd cluster. */
  public boolean leadsToEtcd() {
    return kind.equals(Optional.of(PrimaryKind.ETCD));
  }

  private static void check(String endpoint) {
    URI uri = URI.create(endpoint);
    boolean valid =
        endpoint.length() <= MAX_ENDPOINT_LENGTH
            && Set.of("http", "https").contains(String.valueOf(uri.getScheme()))
            && uri.getHost() != null
            && uri.getUserInfo() == null
            && uri.getQuery() == null
            && uri.getFragment() == null
            && Set.of("", "/").contains(uri.getPath());
    if (!valid) {
      throw new IllegalArgumentException(
          "an endpoint of the primary must have the form https://HOST:PORT or http://HOST:PORT");
    }
  }

  /** Omits the credentials. */
  @Override
  public String toString() {
    return "PrimaryAccess" + endpoints;
  }
}
