package sys.storage.raft.engine.storage.directory;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The value of {@code --peer-host}, which turns a member's name into its host.
 *
 * @param listed the hosts by member name
 * @param template gives the hosts of all other members
 */
public record PeerHosts(Map<String, String> listed, String template) {

  public static final String NAME = "{name}";

  /**
   * Reads {@code NAME=HOST} pairs and at most one template, separated by commas.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public static PeerHosts parse(String text) {
    var listed = new HashMap<String, String>();
    var templates = new ArrayList<String>();
    for (String item : text.split(", *", -1)) {
      String[] pair = item.split("=", 2);
      if (pair.length == 1) {
        templates.add(item);
      } else if (listed.put(pair[0], pair[1]) != null) {
        throw new IllegalArgumentException("--peer-host lists '%s' twice".formatted(pair[0]));
      }
    }
    if (templates.size() > 1) {
      throw new IllegalArgumentException(
          "--peer-host '%s' must list each host as NAME=HOST".formatted(text));
    }
    var hosts =
        new PeerHosts(Map.copyOf(listed), templates.isEmpty() ? NAME : templates.getFirst());
    listed.keySet().forEach(hosts::check);
    return hosts;
  }

  /** Rejects a name that gives no valid address. The error would otherwise appear much later. */
  public void check(String name) {
    MemberNameValidator.check(name);
    if (!isHost(host(name))) {
      throw new IllegalArgumentException(
          "--peer-host gives the host '%s', which is not a host name or an address without scheme and port%s"
              .formatted(host(name), underscoreAdvice(host(name))));
    }
  }

  /** A template without the name is no error, because it suits a cluster of one member. */
  public Optional<String> warning() {
    return template.contains(NAME) || !listed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "--peer-host gives all members the host %s, so this member reaches no other: use {name} in it, or list each host as NAME=HOST"
                .formatted(template));
  }

  public URI address(String scheme, String name, int port) {
    return URI.create(scheme + "://" + bracketed(host(name)) + ":" + port);
  }

  /** Docker allows an underscore in the name of a container, but a URL does not. */
  public static String underscoreAdvice(String host) {
    return host.contains("_") ? ". Give the container a host name without '_', and use that" : "";
  }

  public static boolean isHost(String host) {
    try {
      return bracketed(host).equals(new URI("http://" + bracketed(host) + ":1").getHost());
    } catch (URISyntaxException e) {
      return false;
    }
  }

  public String host(String name) {
    return listed.getOrDefault(name, template.replace(NAME, name));
  }

  /** Returns the host as it appears in a URI, where an IPv6 address needs brackets. */
  private static String bracketed(String host) {
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }

  /** Refuses a flag's value that is no port, with a message for the user. */
  public static void requirePort(String flag, int port) {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("%s %d is outside 1..65535".formatted(flag, port));
    }
  }
}
