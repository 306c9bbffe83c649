package sys.storage.raft.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, in upper or lower case.
 *
 * <p>A proxy is an {@code http} URL with a host, a port, and optionally a user and a password.
 * {@code NO_PROXY} lists hosts, domains such as {@code .svc}, and networks such as {@code
 * 10.96.0.0/12}. Calls to STS follow the same variables. The SDK for S3 reads them too, but it
 * knows no networks, and those are what Kubernetes clusters list.
 */
record ProxyVariables(Map<String, String> environment) {
  private static final Pattern PROXY =
      Pattern.compile(
          "(?i)(?:https?://)?(?:(?<user>[^:]*)(?::(?<password>.*))?@)?(?<host>\\[[^\\]]+]|[^:/@]+)(?::(?<port>\\d{1,5}))?/?");
  private static final Splitter EXCEPTIONS = Splitter.onPattern("[,|\\s]").omitEmptyStrings();
  private static final int DEFAULT_PORT = 80;

  /** An HTTP proxy. */
  record Server(String host, int port, Optional<Login> login) {}

  record Login(String user, String password) {
    @Override
    public String toString() {
      return user;
    }
  }

  /** Returns the proxy for a URL, or empty if the variables name none. */
  Optional<Server> toward(URI target) throws IOException {
    String name = target.getScheme().toUpperCase(Locale.ROOT) + "_PROXY";
    if (value(name).isEmpty()
        || EXCEPTIONS
            .splitToStream(value("NO_PROXY").toLowerCase(Locale.ROOT))
            .anyMatch(entry -> covers(entry, target))) {
      return Optional.empty();
    }
    Matcher proxy = PROXY.matcher(value(name));
    if (!proxy.matches()) {
      // The value may hold a password, so the message leaves the value out.
      throw new IOException(name + " must have the form http://[USER:PASSWORD@]HOST:PORT");
    }
    String password = decode(Strings.nullToEmpty(proxy.group("password")));
    return Optional.of(
        new Server(
            proxy.group("host"),
            proxy.group("port") == null ? DEFAULT_PORT : Integer.parseInt(proxy.group("port")),
            Optional.ofNullable(proxy.group("user"))
                .map(user -> new Login(decode(user), password))));
  }

  private String value(String name) {
    String upper = environment.getOrDefault(name, "").strip();
    return upper.isEmpty()
        ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip()
        : upper;
  }

  private static String decode(String text) {
    return URLDecoder.decode(
        text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
  }

  private static boolean covers(String entry, URI target) {
    String host = target.getHost().toLowerCase(Locale.ROOT);
    String bare = CharMatcher.anyOf("[]").trimFrom(host);
    if (entry.contains("/")) {
      return isInNetwork(bare, entry);
    }
    int port =
        target.getPort() > 0
            ? target.getPort()
            : target.getScheme().equals("https") ? 443 : DEFAULT_PORT;
    String domain =
        Splitter.on('*')
            .splitToStream(CharMatcher.is('.').trimFrom(entry))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*"));
    return Stream.of(host, bare, host + ":" + port).anyMatch(it -> it.matches("(.*\\.)?" + domain));
  }

  private static boolean isInNetwork(String host, String network) {
    try {
      int slash = network.indexOf('/');
      byte[] base = InetAddress.ofLiteral(network.substring(0, slash)).getAddress();
      byte[] address = InetAddress.ofLiteral(host).getAddress();
      int hostBits = base.length * Byte.SIZE - Integer.parseInt(network.substring(slash + 1));
      return address.length == base.length
          && new BigInteger(1, address).xor(new BigInteger(1, base)).bitLength() <= hostBits;
    } catch (IllegalArgumentException _) {
      return false; // A network never covers a host name.
    }
  }
}
