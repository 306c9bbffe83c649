package sys.storage.raft.server.clients.entrance;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.net.InetAddresses;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps other websites from using a member through a visitor's browser. The browser reaches ports
 * that the website cannot, and adds the logins and certificates that it remembers.
 *
 * @param names the host names of this member, in lower case
 * @param forwardsLoopback whether connections to the machine's loopback arrive at another address,
 *     as those to a container's published port do
 */
public record OtherSites(Set<String> names, boolean forwardsLoopback) {

  /** No website can register a name in these domains. */
  private static final List<String> PRIVATE_DOMAINS =
      List.of(".localhost", ".local", ".internal", ".svc");

  public OtherSites {
    names = Set.copyOf(names);
  }

  /** The headers of a request. */
  @FunctionalInterface
  public interface Headers {
    Optional<String> get(String name);
  }

  /**
   * Returns why a request is refused.
   *
   * @param server this member's end of the connection
   * @param secure whether the connection uses TLS, for which the browser has checked the name
   */
  public Optional<String> refusal(Headers headers, SocketAddress server, boolean secure) {
    String host = headers.get("Host").orElse("");
    if (isFromOtherSite(headers, host)) {
      return Optional.of(
          "this member refuses requests from the pages of other websites: open its own page, or call it from a program");
    }
    boolean loopback =
        forwardsLoopback
            || (server instanceof InetSocketAddress to && to.getAddress().isLoopbackAddress());
    return loopback && !secure && !isOwn(host)
        ? Optional.of(
            "the Host header is not a name of this member, and another website could have pointed it here: use an address, or name the host in --advertise-client-url or --advertise-etcd-url")
        : Optional.empty();
  }

  /**
   * Follows the W3C's Fetch Metadata. Browsers send those headers only to loopback and over TLS,
   * and not with every WebSocket, so {@code Origin} decides without them. A link from another site
   * is harmless, because it changes nothing and only the visitor sees the answer.
   */
  private static boolean isFromOtherSite(Headers headers, String host) {
    Optional<String> origin = headers.get("Origin");
    Optional<String> site = headers.get("Sec-Fetch-Site");
    if (site.isEmpty()) {
      return origin
          .filter(it -> !Ascii.toLowerCase(it).endsWith("://" + Ascii.toLowerCase(host)))
          .isPresent();
    }
    boolean link =
        origin.isEmpty() && headers.get("Sec-Fetch-Dest").equals(Optional.of("document"));
    return !link && !site.get().equals("same-origin") && !site.get().equals("none");
  }

  /** A website that points its name at loopback (DNS rebinding) counts as the same origin. */
  private boolean isOwn(String authority) {
    if (authority.startsWith("[")) {
      return true;
    }
    int colon = authority.indexOf(':');
    String host = Ascii.toLowerCase(colon < 0 ? authority : authority.substring(0, colon));
    if (!host.contains(".") || InetAddresses.isInetAddress(host)) {
      return true;
    }
    String name = CharMatcher.is('.').trimTrailingFrom(host);
    return names.contains(name) || PRIVATE_DOMAINS.stream().anyMatch(("." + name)::endsWith);
  }
}
