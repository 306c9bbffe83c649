package sys.storage.raft.client.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Matches host names against a certificate. The JDK does so only when a client verifies a server
 * that it connected to by name. Members verify each other in both directions, and connect by
 * address.
 */
public final class CertificateNames {

  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private CertificateNames() {}

  /**
   * Returns whether a certificate is valid for a host. One of the subject alternative names must be
   * the host's name, that name with a wildcard as its first label, or the host's IP address.
   */
  public static boolean cover(X509Certificate certificate, String host) {
    String wanted = normal(host);
    return of(certificate).anyMatch(name -> matches(normal(name), wanted));
  }

  /** Returns the DNS names and IP addresses among a certificate's subject alternative names. */
  public static Stream<String> of(X509Certificate certificate) {
    try {
      return Optional.ofNullable(certificate.getSubjectAlternativeNames())
          .orElse(List.of())
          .stream()
          .filter(CertificateNames::isHost)
          .map(name -> String.valueOf(name.get(1)));
    } catch (CertificateParsingException e) {
      return Stream.empty();
    }
  }

  private static boolean isHost(List<?> name) {
    Object kind = name.getFirst();
    return kind.equals(DNS_NAME) || kind.equals(IP_ADDRESS);
  }

  private static boolean matches(String name, String host) {
    if (!name.startsWith("*.")) {
      return name.equals(host);
    }
    int dot = host.indexOf('.');
    return dot > 0 && name.substring(1).equals(host.substring(dot));
  }

  private static String normal(String host) {
    if (host.contains(":")) {
      return normalAddress(host);
    }
    String bare = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    return bare.toLowerCase(Locale.ROOT);
  }

  /** Normalizes an IPv6 address, which has many spellings and is bracketed in a URI. */
  private static String normalAddress(String host) {
    String bare = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    try {
      // In brackets, the text is only parsed and never looked up in the DNS.
      return InetAddress.getByName("[" + bare + "]").getHostAddress();
    } catch (UnknownHostException e) {
      return host;
    }
  }
}
