package sys.storage.raft.server.process.settings;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.engine.storage.directory.PeerHosts;
import sys.storage.raft.server.clients.entrance.Entrance;
import sys.storage.raft.server.clients.entrance.OtherSites;

/** What the settings say about who can reach a member, and what keeps strangers out. */
public record Exposure(NodeSettings settings) {

  /** The form in which the operator names the hosts of a RaftCluster's members. */
  private static final Pattern HOSTS_OF_OPERATOR = Pattern.compile("\\{name}\\.[^.]+-peers\\..+");

  /** The name under which the operator mounts the admin secrets. */
  private static final String SECRETS_OF_OPERATOR = "/accepted";

  /** Whether other machines or containers can connect. */
  public boolean isReachable() {
    InetAddress bound = new InetSocketAddress(settings.bindAddress, 0).getAddress();
    return bound == null || !bound.isLoopbackAddress();
  }

  /** Whether the admin and peer ports ask for a secret. */
  public boolean hasSecret() {
    return settings.adminSecrets().isPresent() || settings.rootPassword.isPresent();
  }

  /**
   * Whether a RaftCluster decides who has access. The operator passes no flag, which would change
   * the pod template of every running cluster, and so restart its members.
   */
  private boolean isOfOperator() {
    return settings.adminSecrets.endsWith(SECRETS_OF_OPERATOR)
        && HOSTS_OF_OPERATOR.matcher(settings.peerHost).matches();
  }

  /**
   * Returns why the member must not start, if it would let strangers in.
   *
   * @param clientCertificates whether the TLS files demand a certificate of every client
   */
  public Optional<String> objection(boolean clientCertificates) {
    if (isOfOperator()) {
      return Optional.empty();
    }
    if (settings.trustLoopback) {
      return Optional.of("RAFT_TRUST_LOOPBACK is only for the pods of a RaftCluster: remove it");
    }
    if (!isReachable()) {
      return Optional.empty();
    }
    boolean clientsAreChecked = settings.requireAuth || clientCertificates;
    if (settings.requireAuth && !hasSecret() && settings.tlsDir().isEmpty()) {
      return Optional.of(
          "clients must log in, but anyone who reaches %s could read and change all keys through the admin and peer ports: set RAFT_ROOT_PASSWORD or RAFT_ROOT_PASSWORD_FILE, or --admin-secrets"
              .formatted(settings.bindAddress));
    }
    if (settings.access == NodeSettings.Access.CLOSED && !(clientsAreChecked && hasSecret())) {
      return Optional.of(
          "other machines can reach %s, and %s. Close the member with a password for root, in RAFT_ROOT_PASSWORD or in the file RAFT_ROOT_PASSWORD_FILE%s. Or let everyone read and change all keys, with --access=open"
              .formatted(
                  settings.bindAddress,
                  clientsAreChecked ? "the admin port has no secret" : "clients need no login",
                  alternative(clientsAreChecked)));
    }
    return Optional.empty();
  }

  private String alternative(boolean clientsAreChecked) {
    if (clientsAreChecked) {
      return ", or with --admin-secrets";
    }
    return hasSecret() ? ", or with --require-auth=true if its users exist already" : "";
  }

  public Entrance entrance() {
    return new Entrance(
        settings.bindAddress,
        new OtherSites(names(), settings.inImage && !isOfOperator()),
        settings.trustLoopback,
        loginAdvice());
  }

  private Set<String> names() {
    Stream<String> advertised =
        Stream.of(settings.advertiseClientUrl, settings.advertiseEtcdUrl)
            .filter(url -> !url.isEmpty())
            .map(url -> URI.create(url.replace(PeerHosts.NAME, settings.name)).getHost());
    return Stream.concat(
            advertised,
            Stream.of(
                settings.name,
                settings.bindAddress,
                PeerHosts.parse(settings.peerHost).host(settings.name)))
        .map(name -> CharMatcher.is('.').trimTrailingFrom(Ascii.toLowerCase(name)))
        .collect(Collectors.toUnmodifiableSet());
  }

  private String loginAdvice() {
    if (!settings.rootSecret.isEmpty()) {
      return "An application gets its login and the CA from a RaftUser. Root's are in the Secret %s of the namespace %s"
          .formatted(settings.rootSecret, settings.place);
    }
    if (isOfOperator()) {
      return "An application gets its login and the CA from a RaftUser in the namespace "
          + settings.place;
    }
    return settings.rootPassword.isPresent()
        ? "Root's password is the one in the member's RAFT_ROOT_PASSWORD or RAFT_ROOT_PASSWORD_FILE"
        : "Ask the owner of the store for credentials";
  }
}
