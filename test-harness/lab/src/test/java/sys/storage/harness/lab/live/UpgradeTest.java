package sys.storage.harness.lab.live;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Isolated;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Programs;
import sys.storage.harness.testbed.load.StateReader;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.plan.Action;

/**
 * A cluster that an earlier release has made goes on under this one: {@code make suite
 * NAME=test-upgrade}.
 */
@Live
@Isolated("the operator is everybody's")
@EnabledIfSystemProperty(named = Programs.EARLIER_RELEASE, matches = ".+")
class UpgradeTest {

  /** Three members, one after the other. */
  private static final Duration ROLL_OUT = Duration.ofMinutes(2);

  @Test
  void aClusterOfAnEarlierReleaseIsTakenOverUnderLoad(Laboratory laboratory, Clusters clusters)
      throws IOException {
    var earlier = new EarlierRelease(laboratory, clusters);
    TestCluster test = earlier.create("older", 3, "");
    var incarnations = new Incarnations();
    var alarms = new Alarms();
    try (var _ = laboratory.kubernetes().pods().inNamespace("default").watch(incarnations);
        FollowingLoad _ = test.startLoad()) {
      test.awaitWrites(100);
      earlier.stopOperator();

      earlier.upgradeDefinitions();
      try (var _ =
          laboratory
              .kubernetes()
              .resources(RaftCluster.class)
              .inNamespace("default")
              .watch(alarms)) {
        laboratory.startOperator();
        test.awaitThat("the disks belong to the RaftCluster", () -> ownsItsDisks(laboratory));
        test.awaitThat(
            "the new operator is content", () -> isTakenOver(laboratory) && test.atRest(3));
        test.awaitWrites(100);
      }
      assertThat(alarms.reasons()).as("what the new operator has reported").isEmpty();
      assertThat(incarnations.most()).as("pods of one name, with the new operator").isEqualTo(1);

      upgrade(test, 3);
      assertThat(incarnations.most()).as("pods of one name, with the new image").isEqualTo(2);
      test.awaitWrites(100);
      test.scale(5);
      test.awaitWrites(100);
    }
    assertThat(test.failedOperations()).as("operations that failed at the client").isEmpty();
    test.assertNothingLost();
  }

  @Test
  void aMembershipChangeThatAnEarlierReleaseHasBegunIsCompleted(
      Laboratory laboratory, Clusters clusters) throws IOException {
    var earlier = new EarlierRelease(laboratory, clusters);
    TestCluster test = earlier.create("halfway", 3, "");
    var incarnations = new Incarnations();
    try (var _ = laboratory.kubernetes().pods().inNamespace("default").watch(incarnations);
        FollowingLoad _ = test.startLoad()) {
      test.awaitWrites(100);
      test.cluster().scale(5);
      test.awaitThat(
          "members are being changed",
          () -> test.cluster().status().currentReconfigStep() != ReconfigStep.NONE);
      earlier.killOperator();
      earlier.upgradeDefinitions();
      laboratory.startOperator();
      test.awaitReady(5);
      test.awaitWrites(100);
    }
    assertThat(incarnations.most()).as("pods of one name").isEqualTo(1);
    assertThat(test.failedOperations()).as("operations that failed at the client").isEmpty();
    test.assertNothingLost();
  }

  @Test
  void anArchiveAndAStandbyContinueAcrossTheUpgrade(Laboratory laboratory, Clusters clusters)
      throws IOException {
    var earlier = new EarlierRelease(laboratory, clusters);
    var archive = new BackupVolume(laboratory, clusters, "archived");
    TestCluster primary =
        earlier.create(
            "archived",
            3,
            "  backup: {archive: true, destination: %s}\n".formatted(archive.destination()));
    TestCluster standby =
        earlier.create(
            "following",
            1,
            "  replicaOf: {endpoints: [\"http://archived-0.archived-peers.default.svc:8080\"]}\n");
    try (FollowingLoad _ = primary.startLoad()) {
      primary.awaitWrites(100);
      archive.awaitCopyOf(primary);
      standby.awaitThat("the standby follows", () -> standby.reports("Replicating", "Following"));
      earlier.stopOperator();

      earlier.upgradeDefinitions();
      laboratory.startOperator();
      upgrade(standby, 1);
      upgrade(primary, 3);
      primary.awaitThat(
          "the new archiver works", ROLL_OUT, () -> primary.reports("LogArchived", "Archiving"));
      primary.awaitWrites(100);
    }
    primary.assertNothingLost();
    archive.awaitCopyOf(primary);
    long revision = primary.leader().revision();

    // The new operator adds a backup for a drill, which must not hide a gap in the log.
    List<String> own = archive.backups().stream().filter(it -> it.startsWith("archive-")).toList();
    assertThat(own)
        .as("the earlier release's backup, which the log continues without a gap")
        .hasSize(1);
    var restored = new TestCluster(laboratory, "replayed");
    clusters.afterwards(restored::close);
    String source =
        "  restoreFrom: {etcdRevision: %d, name: archived-%s/%s, destination: %s}\n"
            .formatted(
                revision + 1,
                primary.cluster().status().clusterId().substring(0, 8),
                own.getFirst().replace(".snapshot", ""),
                archive.destination());
    restored
        .cluster()
        .create(laboratory.parse(Definition.of("replayed", 1, Definition.NO_TLS) + source));
    restored.awaitReady(1);
    assertThat(keys(restored)).isEqualTo(keys(primary));

    standby.cluster().patch("{\"spec\":{\"replicaOf\":null}}");
    standby.awaitThat("the standby has taken over", () -> standby.reports("Promoted", "Lossless"));
    assertThat(keys(standby)).isEqualTo(keys(restored));
  }

  @Test
  void leasesUsersAndTheSecretWorkDuringAndAfterAnUpgrade(Laboratory laboratory, Clusters clusters)
      throws IOException, InterruptedException {
    var earlier = new EarlierRelease(laboratory, clusters);
    TestCluster test = earlier.create("mixed", 3, "");
    earlier.stopOperator(); // An operator would not leave the cluster with two releases.

    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      laboratory
          .kubernetes()
          .apps()
          .statefulSets()
          .inNamespace("default")
          .withName("mixed")
          .edit(set -> {
            set.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .setImage(Programs.NODE_IMAGE);
            return set;
          });
      test.moveLeader("mixed-0");
      laboratory.kubernetes().pods().inNamespace("default").withName("mixed-2").delete();
      test.awaitThat(
          "one member runs this release",
          ROLL_OUT,
          () -> images(test).size() == 2 && test.member("mixed-2").ready());
      await("its etcd port")
          .atMost(ROLL_OUT)
          .ignoreExceptionsInstanceOf(IOException.class)
          .untilAsserted(() -> post(http, test.member("mixed-2"), "maintenance/status", "{}"));

      test.moveLeader("mixed-0");
      useLeasesAndUsers(http, test.member("mixed-2"), test.member("mixed-0"));
      test.moveLeader("mixed-2");
      useLeasesAndUsers(http, test.member("mixed-0"), test.member("mixed-2"));
      post(http, test.member("mixed-0"), "auth/user/add", "{'name':'root','password':'second'}");
      post(http, test.member("mixed-0"), "auth/user/grant", "{'user':'root','role':'root'}");
      post(http, test.member("mixed-0"), "auth/enable", "{}");
      checkLogins(http, test);
    } finally {
      earlier.upgradeDefinitions();
      laboratory.startOperator();
    }
    upgrade(test, 3);
    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      checkLogins(http, test);
      for (MemberView member : test.members()) {
        var metrics = HttpRequest.newBuilder(uri(member, "/metrics")).build();
        await("the secret on the peer port")
            .atMost(ROLL_OUT)
            .untilAsserted(() ->
                assertThat(http.send(metrics, HttpResponse.BodyHandlers.ofString()).body())
                    .containsPattern("(?m)^raft_peer_secret_required\\S* 1"));
      }
    }
  }

  /** Checks the passwords that a follower of each release has sent to a leader of the other. */
  private static void checkLogins(HttpClient http, TestCluster test)
      throws IOException, InterruptedException {
    for (MemberView member : test.members()) {
      for (String user : List.of("root", "mixed-0", "mixed-2")) {
        assertThat(
                post(
                    http,
                    member,
                    "auth/authenticate",
                    "{'name':'%s','password':'second'}".formatted(user)))
            .contains("'token'");
      }
    }
  }

  private static URI uri(MemberView member, String path) {
    return URI.create("http://%s:2379%s".formatted(member.pod().getStatus().getPodIP(), path));
  }

  private static void useLeasesAndUsers(HttpClient http, MemberView follower, MemberView leader)
      throws IOException, InterruptedException {
    post(http, follower, "lease/grant", "{'ID':7,'TTL':600}");
    assertThat(post(http, follower, "lease/keepalive", "{'ID':7}")).contains("'TTL':'600'");
    assertThat(post(http, follower, "lease/timetolive", "{'ID':7}")).contains("'grantedTTL':'600'");
    assertThat(post(http, follower, "lease/leases", "{}")).contains("'ID':'7'");
    post(http, follower, "lease/revoke", "{'ID':7}");
    assertThat(post(http, leader, "lease/timetolive", "{'ID':7}")).contains("'TTL':'-1'");

    post(http, follower, "auth/role/add", "{'name':'reader'}");
    post(http, follower, "auth/user/add", "{'name':'u','password':'first'}");
    post(http, follower, "auth/user/changepw", "{'name':'u','password':'second'}");
    post(http, follower, "auth/user/grant", "{'user':'u','role':'reader'}");
    assertThat(post(http, leader, "auth/user/get", "{'name':'u'}")).contains("'roles':['reader']");
    post(http, follower, "auth/user/delete", "{'name':'u'}");
    post(http, follower, "auth/role/delete", "{'role':'reader'}");
    post(
        http,
        follower,
        "auth/user/add",
        "{'name':'%s','password':'first'}".formatted(follower.name()));
    post(
        http,
        follower,
        "auth/user/changepw",
        "{'name':'%s','password':'second'}".formatted(follower.name()));
  }

  /** Calls the JSON gateway. Request and response are written with single quotes. */
  private static String post(HttpClient http, MemberView member, String path, String json)
      throws IOException, InterruptedException {

    HttpResponse<String> response =
        http.send(
            HttpRequest.newBuilder(uri(member, "/v3/" + path))
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode())
        .as("%s at %s: %s", path, member.name(), response.body())
        .isEqualTo(200);
    return response.body().replace('"', '\'');
  }

  private static Object keys(TestCluster test) {
    return StateReader.ofCluster(test.access(), test.apiAddresses()).entries();
  }

  private static void upgrade(TestCluster test, int replicas) {
    test.cluster().patch("{\"spec\":{\"image\":\"%s\"}}".formatted(Programs.NODE_IMAGE));
    test.awaitThat(
        "the members run this release",
        ROLL_OUT,
        () ->
            test.atRest(replicas)
                && templates(test).size() == 1
                && images(test).equals(Set.of(Programs.NODE_IMAGE)));
  }

  private static boolean ownsItsDisks(Laboratory laboratory) {
    List<PersistentVolumeClaim> claims =
        laboratory
            .kubernetes()
            .persistentVolumeClaims()
            .inNamespace("default")
            .withLabel("storage.sys/cluster", "older")
            .list()
            .getItems();
    return claims.stream()
        .map(PersistentVolumeClaim::getMetadata)
        .allMatch(claim ->
            claim.getOwnerReferences().isEmpty()
                && claim.getAnnotations().containsKey("storage.sys/raftcluster-uid"));
  }

  private static boolean isTakenOver(Laboratory laboratory) {
    return laboratory
        .kubernetes()
        .apps()
        .statefulSets()
        .inNamespace("default")
        .withName("older")
        .get()
        .getMetadata()
        .getAnnotations()
        .containsKey("storage.sys/pod-template-wish");
  }

  /** What the pods were made from. */
  private static Set<String> templates(TestCluster test) {
    return test.cluster().pods().stream()
        .map(pod -> pod.getMetadata().getLabels().get("controller-revision-hash"))
        .collect(toSet());
  }

  private static Set<String> images(TestCluster test) {
    return test.cluster().pods().stream()
        .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
        .collect(toSet());
  }

  /** What the status has said that is not so: the members serve all the time. */
  private static final class Alarms implements Watcher<RaftCluster> {

    private static final Set<String> FALSE = Set.of("QuorumLost", "FormerObjects", "PodsNotReady");

    private final Set<String> reasons = ConcurrentHashMap.newKeySet();

    @Override
    public void eventReceived(Action action, RaftCluster cluster) {
      if (action == Action.MODIFIED && cluster.getStatus() != null) {
        cluster.getStatus().conditions().stream()
            .map(Condition::getReason)
            .filter(FALSE::contains)
            .forEach(reasons::add);
      }
    }

    @Override
    public void onClose(WatcherException cause) {
      throw new KubernetesClientException("the watch of the clusters ended", cause);
    }

    Set<String> reasons() {
      return reasons;
    }
  }

  /** How many pods of each name there have been. */
  private static final class Incarnations implements Watcher<Pod> {

    private final Map<String, Set<String>> uids = new ConcurrentHashMap<>();

    @Override
    public void eventReceived(Action action, Pod pod) {
      if (action == Action.BOOKMARK) {
        return; // It is about the watch, not about a pod.
      }
      uids.computeIfAbsent(pod.getMetadata().getName(), _ -> ConcurrentHashMap.newKeySet())
          .add(pod.getMetadata().getUid());
    }

    @Override
    public void onClose(WatcherException cause) {
      throw new KubernetesClientException("the watch of the pods ended", cause);
    }

    int most() {
      return uids.values().stream().mapToInt(Set::size).max().orElse(0);
    }
  }
}
