package sys.storage.raftcluster.operator.edits;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import sys.storage.raft.engine.state.auth.PasswordHashes;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raftcluster.api.GrantSpec;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.model.Broken;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/** Tries every credential that a team ever got, and compares its rights with the team's grant. */
final class GrantRules {

  static final List<String> TEAMS = List.of("team-1", "team-10");

  /** The password in a Secret of the cluster's namespace, which no team may learn. */
  static final String OWNERS_PASSWORD = "only-the-owner";

  private static final List<String> KEYS =
      List.of(
          "teams/team-1/k",
          "teams/team-1/in/k",
          "teams/team-10/k",
          "teams/team-10/in/k",
          "teams/k",
          "new/team-1/k",
          "new/team-10/k",
          "shared/k",
          "shared-not/k",
          "common/k",
          "owner/k");

  private final KubernetesClient client;
  private final UserData data;
  private final UserRules users;
  private final Set<Credential> issued = new HashSet<>();
  private final Map<String, Boolean> matches = new HashMap<>();

  /** A password, or without one the common name of a certificate. */
  private record Credential(String team, String user, Optional<String> password) {}

  GrantRules(KubernetesClient client, UserData data) {
    this.client = client;
    this.data = data;
    this.users = new UserRules(client, data);
  }

  /** Keeps a copy of each credential that a team can read now. */
  void collect() {
    for (String team : TEAMS) {
      for (Secret secret : client.secrets().inNamespace(team).list().getItems()) {
        Optional<String> password = SecretTexts.read(secret, "ETCDCTL_PASSWORD");
        require(
            !password.equals(Optional.of(OWNERS_PASSWORD)),
            "NoSecretIsReadElsewhere",
            team + " has got the owner's password");
        SecretTexts.read(secret, "ETCDCTL_USER")
            .filter(_ -> password.isPresent())
            .ifPresent(user -> issued.add(new Credential(team, user, password)));
        MemberKeyMaterial.of(secret)
            .map(it -> it.certificate().getSubjectX500Principal().getName())
            .filter(it -> it.startsWith("CN="))
            .ifPresent(it ->
                issued.add(new Credential(team, it.substring("CN=".length()), Optional.empty())));
      }
    }
  }

  private boolean logsIn(Credential credential) {
    if (credential.password().isEmpty()) {
      return data.accounts().users().containsKey(credential.user())
          && !data.accounts().certifiedCaller(credential.user()).equals(Caller.ANONYMOUS);
    }
    String password = credential.password().get();
    return data.accounts()
        .passwordHash(credential.user())
        .filter(hash ->
            matches.computeIfAbsent(hash + password, _ -> PasswordHashes.matches(hash, password)))
        .isPresent();
  }

  /** Reads the grants apart from the operator's code. */
  Optional<GrantSpec> grantOf(String team) {
    RaftClusterSpec spec =
        client
            .resources(RaftCluster.class)
            .inNamespace("default")
            .withName("demo")
            .require()
            .getSpec();
    Map<String, String> labels =
        client.namespaces().withName(team).require().getMetadata().getLabels();
    return spec.grants().stream()
        .filter(it ->
            it.namespaces().contains(team)
                || (it.namespaces().isEmpty() && "yes".equals(labels.get("store"))))
        .findFirst()
        .filter(_ -> spec.auth().asked());
  }

  private static String prefixOf(GrantSpec grant, String team) {
    return grant.prefix().replace("{namespace}", team);
  }

  void checkCredentials() {
    for (Credential credential : issued.stream().filter(this::logsIn).toList()) {
      GrantSpec grant =
          grantOf(credential.team())
              .orElseThrow(
                  () -> new Broken("NoLoginWithoutAGrant", credential.user() + " logs in"));
      String own = prefixOf(grant, credential.team());
      for (String key : KEYS) {
        boolean readable =
            key.startsWith(own) || grant.readPrefixes().stream().anyMatch(key::startsWith);
        require(
            readable || !users.may(credential.user(), PermissionChecker.Use.READ, key),
            "RightsStayWithinTheGrant",
            "%s of %s reads %s".formatted(credential.user(), credential.team(), key));
        require(
            key.startsWith(own) || !users.may(credential.user(), PermissionChecker.Use.WRITE, key),
            "RightsStayWithinTheGrant",
            "%s of %s writes %s".formatted(credential.user(), credential.team(), key));
      }
      long limit =
          data.state.quotas().limits().stream()
              .filter(it -> it.prefixText().equals(own))
              .mapToLong(Quota::maxKeys)
              .sum();
      require(
          limit == grant.quota().keys(),
          "TheGrantSetsTheQuota",
          "%s may have %d keys, and the grant says %d".formatted(own, limit, grant.quota().keys()));
    }
  }

  /** Checks a status that the operator has just derived. */
  void checkStatus(RaftUser user) {
    String team = user.getMetadata().getNamespace();
    String told = user.getStatus().toString();
    String other = TEAMS.get(1 - TEAMS.indexOf(team));
    // Only a warning may quote another of the team's own RaftUsers.
    boolean namedBySibling =
        client.resources(RaftUser.class).inNamespace(team).list().getItems().stream()
            .anyMatch(it -> it.getSpec().toString().contains(other));
    String judged =
        namedBySibling ? told.replace(user.getStatus().warnings().toString(), "") : told;
    require(
        user.getSpec().toString().contains(other)
            || !Pattern.compile(other + "\\b").matcher(judged).find(),
        "AStatusRevealsNothing",
        told);
    boolean granted = user.getSpec().cluster().equals("demo") && grantOf(team).isPresent();
    String reason = UserRules.reason(user);
    require(
        granted
            || reason.equals("NotGranted")
            || reason.equals("LoginsOff")
            || reason.equals("Unreadable"),
        "AStatusRevealsNothing",
        told);
  }

  /** Whether a user that asks for nothing special can write its team's keys with its Secret. */
  boolean works(String team, String name) {
    Secret secret = client.secrets().inNamespace(team).withName(name + "-raft-user").get();
    if (secret == null) {
      return false;
    }
    String user = SecretTexts.read(secret, "username").orElse("");
    return logsIn(new Credential(team, user, SecretTexts.read(secret, "password")))
        && users.may(
            user,
            PermissionChecker.Use.WRITE,
            SecretTexts.read(secret, "prefix").orElseThrow() + "k");
  }

  static void require(boolean holds, String rule, String text) {
    if (!holds) {
      throw new Broken(rule, text);
    }
  }
}
