package sys.storage.raft.server.http.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A self-contained HTML page that displays clusters. All such pages share their HTML skeleton,
 * styles and drawing code.
 *
 * @param headers the headers of every response that serves the page. The {@code
 *     Content-Security-Policy} lets the page run only its own script, and connect only to its own
 *     server
 */
public record WebPage(String html, Map<String, String> headers) {

  public WebPage {
    headers = Map.copyOf(headers);
  }

  /**
   * Assembles a page.
   *
   * @param begin the HTML above the clusters
   * @param end the HTML below the clusters
   * @param script JavaScript that runs after the shared drawing code
   */
  public static WebPage of(String title, String begin, String end, String script) {
    String style = read(WebPage.class, "page.css");
    String all = read(WebPage.class, "draw.js") + script;
    String html =
        read(WebPage.class, "page.html")
            .replace("@TITLE@", title)
            .replace("@BEGIN@", begin)
            .replace("@END@", end)
            .replace("@STYLE@", style)
            .replace("@SCRIPT@", all);
    return new WebPage(html, headers(hash(style), hash(all)));
  }

  /**
   * Reads and concatenates classpath resources.
   *
   * @param owner a class in the same package as the resources
   */
  public static String resources(Class<?> owner, String... names) {
    return Stream.of(names).map(name -> read(owner, name)).collect(Collectors.joining());
  }

  private static Map<String, String> headers(String style, String script) {
    return Map.of(
        "Content-Security-Policy",
        "default-src 'none'; connect-src 'self'; img-src data:; base-uri 'none'; form-action"
            + " 'none'; frame-ancestors 'none'; style-src %s; script-src %s"
                .formatted(style, script),
        "Cache-Control",
        "no-store",
        "Referrer-Policy",
        "no-referrer",
        "X-Content-Type-Options",
        "nosniff",
        "Cross-Origin-Resource-Policy",
        "same-origin");
  }

  private static String read(Class<?> owner, String name) {
    try (InputStream file = owner.getResourceAsStream(name)) {
      if (file == null) {
        throw new IllegalStateException("the module lacks its resource " + name);
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String hash(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
