package sys.storage.raftcluster.operator.edits;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.operator.model.Broken;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;
import sys.storage.raftcluster.operator.pass.loop.RaftClusterReconciler;
import sys.storage.raftcluster.operator.pass.loop.TestOperator;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;
import sys.storage.raftcluster.operator.process.turns.Turns;
import sys.storage.raftcluster.operator.process.watch.Unreadable;
import sys.storage.raftcluster.operator.users.ClusterAccessReconciler;
import sys.storage.raftcluster.operator.users.GrantWarnings;
import sys.storage.raftcluster.operator.users.RaftUserReconciler;
import sys.storage.raftcluster.operator.users.UserStores;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * Two teams write any RaftUsers, Secrets and labels in their namespaces, while the cluster's owner
 * edits the grants. After each step and one pass for the cluster, {@link GrantRules} must hold.
 */
public final class GrantStory implements AutoCloseable {

  private static final int PATIENCE = 150;
  private static final List<String> NAMES = List.of("app", "app", "job");
  private static final List<String> PREFIXES =
      List.of(
          "teams/%s/",
          "teams/%s/in/",
          "teams/%s",
          "teams/",
          "teams/team-1",
          "teams/team-1/",
          "teams/team-10/",
          "new/%s/",
          "shared/",
          "shared",
          "owner/");
  private static final List<String> LOGINS =
      List.of(
          "",
          "",
          "login: certificate,",
          "passwordSecret: {name: given},",
          "passwordSecret: {name: ../../default/secrets/owners},");
  private static final String AUTH = "auth: {rootPasswordSecret: {name: owners}},";

  private final SplittableRandom random;
  private final UserData data;
  private final EditedCluster cluster;
  private final KubernetesClient client;
  private final GrantRules rules;
  private final List<Controllers> processes = new ArrayList<>();
  private final List<UserData.Backup> backups = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private Set<String> watched = Set.of();
  private String grants = "[{namespaces: [team-1, team-10], quota: {keys: 5}}]";
  private String auth = AUTH;
  private String unreadable = "";

  private record Controllers(RaftUserReconciler users, ClusterAccessReconciler access) {}

  public GrantStory(Path volumes, ResourceTypes types, long seed)
      throws InterruptedException, IOException {
    random = new SplittableRandom(seed);
    data = new UserData(random.split());
    cluster = new EditedCluster(volumes, types, this::startOperator);
    client = InProcessHttp.client(cluster.api, new ApiCallFaults(), (_, _, _) -> Optional.empty());
    rules = new GrantRules(client, data);
    GrantRules.TEAMS.forEach(team -> label(team, "no"));
    setSecret("default", "owners", GrantRules.OWNERS_PASSWORD);
    cluster.apply("RaftUser", "default", "app", "{cluster: demo, prefixes: [{prefix: owner/}]}");
    applyCluster();
    settle();
    backups.add(data.backUp());
  }

  private RaftClusterReconciler startOperator(
      KubernetesClient api, AdminClients nodes, Clock clock) {
    return TestOperator.of(
        new ApiServerWrites(api, clock),
        nodes,
        clock,
        (reports, memory) -> {
          var stores =
              new UserStores(reports, memory.certificates(), _ -> data.asMember(), () -> 1, clock);
          var users =
              new Listed<>(
                  () -> users().stream().map(this::asCached), RaftUserReconciler::clusterOf);
          var clusters =
              new Listed<RaftCluster>(() -> Stream.ofNullable(demo().get()), _ -> "demo");
          var events = new GrantWarnings((_, event) -> warnings.add(event.text()), clock);
          Turns turns = TestOperator.turns();
          processes.add(
              new Controllers(
                  new RaftUserReconciler(
                      api, users, clusters, watched, stores, turns, _ -> {}, clock),
                  new ClusterAccessReconciler(
                      api, users, clusters, watched, events, stores, turns)));
        });
  }

  /** The operator's cache marks a resource that has a value which it cannot read. */
  private RaftUser asCached(RaftUser user) {
    if (unreadable.equals(user.getMetadata().getNamespace() + "/" + user.getMetadata().getName())) {
      user.getMetadata().setAnnotations(Map.of(Unreadable.MARK, "a field"));
    }
    return user;
  }

  /** Takes some steps, and then requires that each granted team gets a login that works. */
  public void chapter() throws InterruptedException, IOException {
    for (int steps = 3 + random.nextInt(6); steps > 0; steps--) {
      step(pick(GrantRules.TEAMS));
      // A team can delay the passes of its own users, so the rules must hold without them.
      if (random.nextBoolean()) {
        passUsers();
      }
      passCluster();
      rules.collect();
      rules.checkCredentials();
    }
    auth = AUTH;
    applyCluster();
    settle();
    backups.add(data.backUp());
  }

  private void step(String team) throws IOException {
    String name = pick(NAMES);
    switch (random.nextInt(16)) {
      case 0 -> user(team, name).delete();
      case 1, 2 -> label(team, pick(List.of("yes", "no")));
      case 3 ->
          setSecret(
              team, pick(List.of("given", name + "-raft-user")), "password " + random.nextInt(3));
      case 4 -> client.secrets().inNamespace(team).withName(name + "-raft-user").delete();
      case 5 -> data.restore(pick(backups));
      case 6 -> unreadable = pick(List.of("", team + "/" + name));
      case 7 -> {
        auth = pick(List.of("", AUTH));
        applyCluster();
      }
      case 8, 9, 10 -> {
        grants = Stream.generate(this::randomGrant).limit(random.nextInt(4)).toList().toString();
        applyCluster();
      }
      default ->
          cluster.apply(
              "RaftUser",
              team,
              name,
              "{cluster: %s, clusterNamespace: default, %s prefixes: %s}"
                  .formatted(
                      random.nextInt(6) == 0 ? "absent" : "demo",
                      pick(LOGINS),
                      randomPrefixes(team)));
    }
  }

  private String randomGrant() {
    String who =
        pick(
            List.of(
                "namespaces: [team-1]",
                "namespaces: [team-10]",
                "namespaces: [team-1, team-10]",
                "namespaceLabels: {store: 'yes'}"));
    String quota = pick(List.of("", "quota: {keys: 5},", "quota: {keys: 9},"));
    String keys =
        pick(
            List.of(
                quota,
                quota,
                quota + "prefix: 'new/{namespace}/',",
                "prefix: common/, quota: {keys: 7},"));
    return "{%s %s %s}".formatted(keys, pick(List.of("", "readPrefixes: [shared/],")), who);
  }

  private List<String> randomPrefixes(String team) {
    return Stream.generate(() -> pick(PREFIXES).replace("%s", team))
        .limit(random.nextInt(4))
        .distinct()
        .map(it ->
            "{prefix: '%s', access: %s}".formatted(it, pick(List.of("read", "write", "readwrite"))))
        .toList();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /**
   * Loses the cluster with all its Secrets, restores its data, and touches nothing of the teams.
   */
  public void loseAndRestoreTheCluster() throws InterruptedException, IOException {
    String password = text("team-1", "plain-raft-user", "password");
    String authority = text("team-1", "plain-raft-user", "ca.crt");
    demo().delete();
    until("the cluster is gone", () -> cluster.resource().isEmpty());
    assertThat(UserRules.reason(user("team-1", "plain").require())).isEqualTo("NotGranted");
    client.secrets().inNamespace("default").delete();

    data.restore(backups.getLast());
    setSecret("default", "owners", GrantRules.OWNERS_PASSWORD);
    applyCluster();
    settle();
    assertThat(text("team-1", "plain-raft-user", "password")).isEqualTo(password);
    assertThat(text("team-1", "plain-raft-user", "ca.crt"))
        .isNotEqualTo(authority)
        .isEqualTo(text("default", "demo-raft-tls", "ca.crt"));
    assertThat(user("team-1", "plain").require().getStatus().quotaUsed()).isEqualTo("0%");
  }

  /** The owner is told once that a grant cannot work, and that team's login ends. */
  public void watchOnlyOneTeam() throws InterruptedException {
    watched = Set.of("default", "team-1");
    cluster.installOperator();
    passCluster();
    passCluster();
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("does not watch the namespace team-10");
    assertThat(rules.works("team-1", "plain")).isTrue();
    assertThat(rules.works("team-10", "plain")).isFalse();
  }

  public void createTooManyUsers() throws InterruptedException {
    for (int i = 0; i < 60; i++) {
      cluster.apply(
          "RaftUser",
          "team-1",
          "surplus-" + i,
          "{cluster: demo, clusterNamespace: default, login: certificate}");
    }
    passUsers();
    assertThat(data.accounts().users().keySet())
        .filteredOn(it -> it.startsWith("team-1_"))
        .hasSize(50);
    assertThat(users()).filteredOn(it -> UserRules.reason(it).equals("TooManyUsers")).hasSize(11);
  }

  private void settle() throws InterruptedException {
    GrantRules.TEAMS.forEach(team ->
        cluster.apply("RaftUser", team, "plain", "{cluster: demo, clusterNamespace: default}"));
    until(
        "each granted team has a login that works",
        () ->
            UserRules.has(user("default", "app").require(), "Ready")
                && GrantRules.TEAMS.stream()
                    .allMatch(team ->
                        rules.grantOf(team).isEmpty()
                            || (rules.works(team, "plain")
                                && UserRules.has(user(team, "plain").require(), "Ready"))));
    rules.collect();
    rules.checkCredentials();
    long index = data.state.appliedIndex();
    passCluster();
    passUsers();
    GrantRules.require(
        data.state.appliedIndex() == index, "AnIdlePassWritesNothing", "the users have changed");
  }

  private void until(String goal, BooleanSupplier reached) throws InterruptedException {
    for (int i = 0; i < PATIENCE; i++) {
      passCluster();
      passUsers();
      if (reached.getAsBoolean()) {
        return;
      }
    }
    throw new Broken(
        "GrantedTeamsGetLogins",
        "not reached: %s; %s; %s"
            .formatted(
                goal,
                users().stream().map(RaftUser::getStatus).toList(),
                cluster.resource().map(it -> it.get("status"))));
  }

  private void passCluster() throws InterruptedException {
    cluster.pass();
    data.trust = new UsersApi.ClientTrust(true, text("default", "demo-raft-tls", "client-ca.crt"));
    Optional.ofNullable(demo().get()).ifPresent(processes.getLast().access::reconcile);
  }

  /** A pass that fails leaves the status of an earlier spec, which was judged with that spec. */
  private static boolean keptEarlierStatus(RaftUser before, RaftUser after) {
    return after.getStatus().equals(before.getStatus())
        && after.getStatus().observedGeneration() < after.getMetadata().getGeneration();
  }

  private void passUsers() {
    for (RaftUser before : users()) {
      var _ = processes.getLast().users.reconcile(before);
      RaftUser after = client.resource(before).require();
      if (cluster.resource().isPresent()
          && after.getStatus() != null
          && !keptEarlierStatus(before, after)
          && !after.getSpec().clusterNamespace().isEmpty()) {
        rules.checkStatus(after);
      }
    }
  }

  private void applyCluster() {
    cluster.apply(
        "RaftCluster",
        "default",
        "demo",
        "{replicas: 1, image: '%s', tls: {selfSigned: true, clientCertificates: true}, %s grants: %s}"
            .formatted(Machine.IMAGE, auth, grants));
    cluster.alignClock();
  }

  private void label(String team, String value) {
    client
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(team)
                .addToLabels("store", value)
                .endMetadata()
                .build())
        .forceConflicts()
        .serverSideApply();
  }

  private void setSecret(String namespace, String name, String password) {
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .endMetadata()
                .addToData("password", SecretTexts.encode(password))
                .build())
        .forceConflicts()
        .serverSideApply();
  }

  private List<RaftUser> users() {
    return client.resources(RaftUser.class).inAnyNamespace().list().getItems();
  }

  private Resource<RaftUser> user(String namespace, String name) {
    return client.resources(RaftUser.class).inNamespace(namespace).withName(name);
  }

  private Resource<RaftCluster> demo() {
    return client.resources(RaftCluster.class).inNamespace("default").withName("demo");
  }

  private String text(String namespace, String secret, String key) {
    return Optional.ofNullable(client.secrets().inNamespace(namespace).withName(secret).get())
        .flatMap(it -> SecretTexts.read(it, key))
        .orElse("");
  }

  @Override
  public void close() {
    data.close();
  }
}
