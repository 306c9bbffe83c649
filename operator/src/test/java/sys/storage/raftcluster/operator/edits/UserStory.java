package sys.storage.raftcluster.operator.edits;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.auth.User;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.RaftUser;
import sys.storage.raftcluster.api.RaftUserSpec;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;
import sys.storage.raftcluster.operator.pass.loop.RaftClusterReconciler;
import sys.storage.raftcluster.operator.pass.loop.TestOperator;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;
import sys.storage.raftcluster.operator.process.turns.Turns;
import sys.storage.raftcluster.operator.users.ClusterAccessReconciler;
import sys.storage.raftcluster.operator.users.GrantWarnings;
import sys.storage.raftcluster.operator.users.RaftUserReconciler;
import sys.storage.raftcluster.operator.users.UserStores;
import sys.storage.raftcluster.operator.workload.SecretTexts;

/**
 * RaftUsers are edited while calls fail, root and restores change the store, and their cluster
 * comes and goes. Each ends up ready or names its obstacle, and an unchanged user keeps its login.
 */
public final class UserStory implements AutoCloseable {
  private static final int PATIENCE = 150;
  private static final String BYSTANDER = "bystander";
  private static final List<String> EDITED =
      List.of("alice", "alice", "bob", "bob", "taken", UserData.FOREIGN);

  private final SplittableRandom random;
  private final UserData data;
  private final EditedCluster cluster;
  private final KubernetesClient client;
  private final UserRules rules;
  private final List<Controllers> processes = new ArrayList<>();
  private final List<UserData.Backup> backups = new ArrayList<>();
  private Map<String, User> untouched = Map.of();
  private boolean certificates = true;

  private record Controllers(
      RaftUserReconciler users, ClusterAccessReconciler access, Clock clock) {}

  public UserStory(Path volumes, ResourceTypes types, long seed) {
    random = new SplittableRandom(seed);
    data = new UserData(random.split());
    cluster = new EditedCluster(volumes, types, this::startOperator);
    client = InProcessHttp.client(cluster.api, new ApiCallFaults(), (_, _, _) -> Optional.empty());
    rules = new UserRules(client, data);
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
          var users = new Listed<>(() -> users().stream(), RaftUserReconciler::clusterOf);
          var clusters =
              new Listed<RaftCluster>(() -> Stream.ofNullable(demo().get()), _ -> "demo");
          Turns turns = TestOperator.turns();
          processes.add(
              new Controllers(
                  new RaftUserReconciler(
                      api, users, clusters, Set.of(), stores, turns, _ -> {}, clock),
                  new ClusterAccessReconciler(
                      api,
                      users,
                      clusters,
                      Set.of(),
                      new GrantWarnings((_, _) -> {}, clock),
                      stores,
                      turns),
                  clock));
        });
  }

  public void begin() throws InterruptedException, IOException {
    setSecret("taken-raft-user", "theirs");
    declare(BYSTANDER, "");
    applyCluster(3);
    settle();
    untouched = Map.copyOf(data.accounts().users());
    backups.add(data.backUp());
  }

  public void chapter() throws InterruptedException, IOException {
    for (int steps = 2 + random.nextInt(5); steps > 0; steps--) {
      disturb(EDITED.get(random.nextInt(EDITED.size())));
      for (int passes = random.nextInt(3); passes > 0; passes--) {
        pass();
      }
    }
    cluster.incidents.end();
    data.failingCalls = 0;
    applyCluster(3);
    settle();
    backups.add(data.backUp());
  }

  /** Replaces the users' CA, and then lets a certificate grow old. The login must never fail. */
  public void renewCertificates() throws InterruptedException {
    declare("alice", "login: certificate,");
    settle();
    String former = data.trust.authorities();
    secret("demo-raft-user-authority").delete();
    for (int i = 0; i < 120; i++) {
      cluster.skip(i < 80 ? Duration.ofSeconds(15) : Duration.ofDays(3).plusSeconds(1));
      pass();
      assertThat(rules.canLogIn(user("alice").require(), now()))
          .as("the login in step %d", i)
          .isTrue();
    }
    assertThat(data.trust.authorities()).doesNotContain(former);
  }

  /** Each of these once let a login outlast the spec, or work without one. */
  public void changeLoginsDespiteObstacles() throws InterruptedException {
    declare("alice", "passwordSecret: {name: given},");
    setSecret("given", "leaked");
    settle();
    declare("alice", "");
    settle();
    assertThat(text("alice-raft-user", "password")).isNotEqualTo("leaked");

    data.setQuota("prices/");
    String password = text("alice-raft-user", "password");
    cluster.apply(
        "RaftUser",
        "default",
        "alice",
        "{cluster: demo, prefixes: [{prefix: prices/, quota: {keys: 1}}, {prefix: 'b*', quota: {bytes: 500MB}}]}");
    secret("alice-raft-user").delete();
    passUsers();
    RaftUser alice = user("alice").require();
    assertThat(UserRules.reason(alice)).isEqualTo("QuotaRefused");
    assertThat(alice.getStatus().warnings()).hasSize(1);
    assertThat(alice.getStatus().quotas())
        .extracting(it -> it.maxBytes())
        .containsExactly(500_000_000L);
    assertThat(text("alice-raft-user", "password")).isNotEqualTo(password);
    assertThat(rules.canLogIn(alice, now())).isTrue();
    assertThat(rules.may("alice", PermissionChecker.Use.READ, "alice/k")).isFalse();

    declare("alice", "login: certificate,");
    settle();
    assertThat(data.accounts().certifiedCaller("alice").user()).isEqualTo("alice");
    secret("given").delete();
    declare("alice", "passwordSecret: {name: given},");
    settle();
    assertThat(data.accounts().certifiedCaller("alice")).isEqualTo(Caller.ANONYMOUS);

    String foreign = UserData.FOREIGN + "-raft-user";
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(foreign)
                .addToLabels("storage.sys/user", UserData.FOREIGN)
                .endMetadata()
                .build())
        .create();
    declare(UserData.FOREIGN, "login: certificate,");
    settle();
    assertThat(text(foreign, "username")).isNotEmpty();
    assertThat(text(foreign, "tls.key")).isEmpty();
  }

  /** The old password must end, and the new one must be written only once. */
  public void refuseASecret() throws InterruptedException {
    declare("alice", "");
    settle();
    Optional<String> hash = data.accounts().passwordHash("alice");
    cluster.refusesUserSecrets = true;
    secret("alice-raft-user").delete();
    passUsers();
    assertThat(UserRules.reason(user("alice").require())).isEqualTo("SecretRefused");
    assertThat(data.accounts().passwordHash("alice")).isNotEqualTo(hash);
    long index = data.state.appliedIndex();
    passUsers();
    cluster.refusesUserSecrets = false;
    settle();
    assertThat(data.state.appliedIndex()).isEqualTo(index);
  }

  private void passUsers() throws InterruptedException {
    pass();
    pass();
  }

  private void disturb(String name) throws IOException, InterruptedException {
    switch (random.nextInt(20)) {
      case 0, 1 -> user(name).delete();
      case 2, 3 -> cluster.incidents.begin(random);
      case 4 -> data.failingCalls = 4;
      case 5, 6 -> data.tamperWith(random.nextBoolean() ? "alice" : "bob");
      case 7, 8 -> data.restore(backups.get(random.nextInt(backups.size())));
      case 9 ->
          secret(
                  List.of("alice-raft-user", "given", "demo-raft-user-authority")
                      .get(random.nextInt(3)))
              .delete();
      case 10 -> setSecret("given", "password " + random.nextInt(3));
      case 11 -> cluster.installOperator();
      case 12 -> {
        certificates = random.nextInt(3) > 0;
        applyCluster(random.nextBoolean() ? 0 : 3);
      }
      case 13 -> {
        demo().delete();
        until("the cluster is gone", () -> cluster.resource().isEmpty());
      }
      default ->
          declare(
              name,
              List.of("", "login: certificate,", "passwordSecret: {name: given},")
                  .get(random.nextInt(3)));
    }
  }

  private void declare(String name, String login) {
    cluster.apply(
        "RaftUser",
        "default",
        name,
        "{cluster: demo, %s prefixes: [{prefix: %s/, access: %s, quota: {bytes: %s}}]}"
            .formatted(
                login,
                name,
                List.of("read", "write", "readwrite").get(random.nextInt(3)),
                random.nextBoolean() ? "1.5Mi" : "5000000000"));
  }

  /** The cluster is open, because the story turns logins off, which a closed one would undo. */
  private void applyCluster(int replicas) {
    cluster.apply(
        "RaftCluster",
        "default",
        "demo",
        "{replicas: %d, image: '%s', access: open, reconfig: {rateLimit: 1000/s, cooldownSeconds: 0}, tls: {selfSigned: true, clientCertificates: %s}}"
            .formatted(replicas, Machine.IMAGE, certificates));
    cluster.alignClock();
  }

  private void setSecret(String name, String password) {
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata()
                .addToData("password", SecretTexts.encode(password))
                .build())
        .serverSideApply();
  }

  private void pass() throws InterruptedException {
    cluster.pass();
    // The kubelet delivers new files late.
    if (cluster.passes() % 4 == 0) {
      data.trust =
          new UsersApi.ClientTrust(
              text("demo-raft-tls", "client-certificates").equals("required"),
              text("demo-raft-tls", "client-ca.crt"));
    }
    try {
      Optional.ofNullable(demo().get()).ifPresent(processes.getLast().access::reconcile);
      for (RaftUser before : users()) {
        boolean settled = processes.getLast().users.reconcile(before).toSeconds() > 5;
        RaftUser after = user(before.getMetadata().getName()).require();
        if (settled || !after.getStatus().equals(before.getStatus())) {
          rules.check(after, now());
        }
      }
    } catch (KubernetesClientException _) {
      // The SDK repeats the pass.
    }
    assertThat(data.accounts().users())
        .as("the users that nobody has edited")
        .containsAllEntriesOf(untouched);
    assertThat(secret("taken-raft-user").require().getData())
        .isEqualTo(Map.of("password", SecretTexts.encode("theirs")));
  }

  private void settle() throws InterruptedException {
    until(
        "each user is ready or says why not",
        () ->
            Json.text(cluster.resource().orElseThrow(), "status", "phase").equals("Ready")
                && users().stream()
                    .allMatch(it -> expectedReason(it).equals(UserRules.reason(it))));
    long index = data.state.appliedIndex();
    pass();
    assertThat(data.state.appliedIndex()).as("an idle pass writes nothing").isEqualTo(index);
    var names = new TreeSet<>(List.of(Accounts.ROOT, UserData.FOREIGN));
    users().forEach(it -> names.add(it.getMetadata().getName()));
    assertThat(data.accounts().users().keySet()).isEqualTo(names);
    assertThat(data.state.quotas().limits())
        .extracting(Quota::user)
        .filteredOn(user -> !user.isEmpty()) // An administrator's quota belongs to no user.
        .isSubsetOf(names);
    RaftClusterStatus status = demo().require().getStatus();
    assertThat(status.endpoint()).isEqualTo("https://demo-client.default.svc:2379");
    assertThat(
            client
                .configMaps()
                .inNamespace("default")
                .withName(status.caConfigMap())
                .require()
                .getData())
        .isEqualTo(Map.of("ca.crt", text("demo-raft-tls", "ca.crt")));
    assertThat(text("bystander-raft-user", "ca.crt")).isEqualTo(text("demo-raft-tls", "ca.crt"));
  }

  private String expectedReason(RaftUser user) {
    if (user.getMetadata().getName().equals("taken")) {
      return "SecretRefused";
    }
    if (!user.getSpec().passwordSecret().name().isEmpty() && secret("given").get() == null) {
      return "PasswordUnusable";
    }
    if (user.getSpec().login() == RaftUserSpec.Login.CERTIFICATE && !certificates) {
      return "CertificatesOff";
    }
    if (user.getMetadata().getName().equals(UserData.FOREIGN)) {
      return "UserRefused";
    }
    return data.accounts().enabled() ? "LoginWorks" : "NotEnforced";
  }

  private void until(String goal, BooleanSupplier reached) throws InterruptedException {
    for (int i = 0; i < PATIENCE; i++) {
      pass();
      if (reached.getAsBoolean()) {
        return;
      }
    }
    throw new AssertionError(
        "not reached: %s; %s; %s"
            .formatted(
                goal,
                users().stream()
                    .map(it -> UserRules.condition(it, "Ready").map(Condition::getMessage))
                    .toList(),
                cluster.resource().map(it -> it.get("status"))));
  }

  private Instant now() {
    return processes.getLast().clock.instant();
  }

  private List<RaftUser> users() {
    return client.resources(RaftUser.class).inNamespace("default").list().getItems();
  }

  private Resource<RaftUser> user(String name) {
    return client.resources(RaftUser.class).inNamespace("default").withName(name);
  }

  private Resource<RaftCluster> demo() {
    return client.resources(RaftCluster.class).inNamespace("default").withName("demo");
  }

  private Resource<Secret> secret(String name) {
    return client.secrets().inNamespace("default").withName(name);
  }

  private String text(String secret, String key) {
    return Optional.ofNullable(secret(secret).get())
        .flatMap(it -> SecretTexts.read(it, key))
        .orElse("");
  }

  @Override
  public void close() {
    data.close();
  }
}
