package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.load.LoadOptions;
import sys.storage.harness.testbed.load.Mix;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.NodeStatus;

/**
 * Helm's {@code --wait} returns only when a change is in effect. The checks after a command neither
 * wait nor read the RaftCluster's status, because that status is under test.
 */
@Tag("real")
@Live
@Isolated("the test runs five members with TLS and an archive")
class HelmTest {

  private static final String NAME = "helm";
  private static final String OTHER_CLASS = "raftcluster-helm-test";
  private static final String NEW_IMAGE = "local/raft-node:latest";

  /** This image either is no member or cannot be pulled. */
  private static final String BROKEN_IMAGE = "local/busybox:1";

  private static final Duration STEP = Duration.ofMinutes(6);

  /** Fits the chart's cluster onto a small machine, and shortens its waits. */
  private static final String SMALL =
      "image.architecture=,"
          + "spec.resources.requests.cpu=50m,spec.resources.limits.memory=512Mi,spec.storageSize=1Gi,"
          + "backupClaim.size=1Gi,spec.reconfig.rateLimit=60/min,spec.reconfig.cooldownSeconds=1";

  private static final LoadOptions HTTP_AND_ETCD =
      new LoadOptions(
          2,
          50,
          LoadOptions.FOR_EVER,
          Mix.readsAndPuts(20),
          64,
          Duration.ofSeconds(20),
          Duration.ofMillis(100),
          true);

  private final KubernetesClient kubernetes;
  private final TestCluster test;
  private final Members members;

  /** A run takes minutes, so the later steps still run after a failed check. */
  private final List<String> failures = new ArrayList<>();

  HelmTest(Laboratory laboratory) {
    kubernetes = laboratory.kubernetes();
    test = new TestCluster(laboratory, NAME);
    members =
        new Members(test.cluster(), laboratory.reach(), laboratory.processes(), Members.PATIENT);
  }

  @BeforeAll
  static void assumeHelm4() {
    assumeTrue(
        Commands.attempt(STEP, "sh", "-c", "helm version --short | grep -q '^v4'").exitCode() == 0,
        "the test needs Helm 4 on the PATH");
  }

  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void eachCommandReturnsWhenItsChangeIsInEffect(Clusters clusters) throws IOException {
    clusters.afterwards(this::cleanUp);
    succeed(helm("install", "charts/raftcluster", "--set", SMALL + ",spread=" + hasThreeNodes()));
    check(() -> assertVoters(members.observe(), 3));

    try (FollowingLoad _ = test.startLoad(HTTP_AND_ETCD)) {
      scale(5);
      scale(3);
      changeImage();
      rollBackBrokenImage();
      changeStorageClass();
      test.awaitWrites(30);
    }
    test.assertNothingLost();
    test.assertLinearizable();
    say("no acknowledged write is lost, and the history is linearizable");

    uninstall();
    assertThat(failures).isEmpty();
  }

  private void scale(int replicas) {
    succeed(upgrade("spec.replicas=" + replicas));
    check(() -> assertVoters(members.observe(), replicas));
  }

  private void changeImage() {
    assertThat(test.cluster().pods()).extracting(HelmTest::image).doesNotContain(NEW_IMAGE);
    succeed(upgrade("image.tag=latest"));
    check(this::assertNewImage);
  }

  private void rollBackBrokenImage() {
    Commands.Said said = upgrade("spec.image=" + BROKEN_IMAGE);
    check(() -> {
      assertNewImage();
      assertThat(said.exitCode()).isNotZero();
      // After a timeout, Helm would report the status InProgress.
      assertThat(said.output()).contains("has been rolled back", "status: Failed");
    });
  }

  private void changeStorageClass() {
    var classes = kubernetes.storage().v1().storageClasses();
    StorageClass copy =
        classes.withName(claim("data-" + NAME + "-0").getSpec().getStorageClassName()).require();
    copy.setMetadata(new ObjectMetaBuilder().withName(OTHER_CLASS).build());
    classes.resource(copy).serverSideApply();
    List<String> oldVolumes = ofDataClaims(claim -> claim.getSpec().getVolumeName());

    succeed(
        upgrade(
            "spec.retainStorage=true,spec.replaceVolumes=true,spec.storageClassName="
                + OTHER_CLASS));
    check(() -> {
      assertVoters(members.observe(), 3);
      assertThat(ofDataClaims(claim -> claim.getSpec().getStorageClassName()))
          .containsOnly(OTHER_CLASS);
      assertThat(ofDataClaims(claim -> claim.getSpec().getVolumeName()))
          .doesNotContainAnyElementsOf(oldVolumes);
      assertThat(kubernetes.persistentVolumes().list().getItems())
          .as("retainStorage keeps the old volumes")
          .extracting(volume -> volume.getMetadata().getName())
          .containsAll(oldVolumes);
    });
  }

  private void uninstall() {
    succeed(helm("uninstall"));
    check(() -> {
      assertThat(test.cluster().resource()).isEmpty();
      assertThat(ofDataClaims(PersistentVolumeClaim::isMarkedForDeletion)).containsOnly(false);
      assertThat(claim(NAME + "-backups").isMarkedForDeletion()).isFalse();
    });
  }

  private void assertNewImage() {
    List<MemberView> seen = members.observe();
    assertThat(seen).extracting(member -> image(member.pod())).containsOnly(NEW_IMAGE);
    assertVoters(seen, 3);
  }

  /** A member's identity includes its disk, so a replaced member's old vote does not count. */
  private static void assertVoters(List<MemberView> seen, int replicas) {
    assertThat(seen)
        .extracting(it -> "%s %s ready=%s".formatted(it.name(), it.podPhase(), it.ready()))
        .containsExactlyElementsOf(
            pods(replicas).stream().map(pod -> pod + " Running ready=true").toList());
    List<Member> running = seen.stream().map(member -> status(member).member()).toList();
    for (MemberView member : seen) {
      var configuration = status(member).configuration();
      String what = member.name() + " has " + configuration;
      assertThat(configuration.voters()).as(what).containsExactlyInAnyOrderElementsOf(running);
      assertThat(configuration.outgoing()).as(what).isEmpty();
      assertThat(configuration.learners()).as(what).isEmpty();
    }
  }

  private void check(Runnable assertions) {
    try {
      assertions.run();
      say("the change is in effect");
    } catch (AssertionError e) {
      say("FAILED: " + e.getMessage());
      failures.add(LocalTime.now(ZoneOffset.UTC) + " " + e.getMessage());
    }
  }

  private Commands.Said upgrade(String values) {
    test.awaitWrites(30);
    return helm(
        "upgrade",
        "charts/raftcluster",
        "--reuse-values",
        "--rollback-on-failure",
        "--set",
        values);
  }

  private static Commands.Said helm(String verb, String... arguments) {
    var command = new ArrayList<>(List.of("helm", verb, NAME));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--namespace=default", "--wait", "--timeout=" + STEP.toSeconds() + "s"));
    say(String.join(" ", command));
    long start = System.nanoTime();
    // A rollback has a timeout of its own.
    Commands.Said said = Commands.attempt(STEP.multipliedBy(3), command.toArray(String[]::new));
    say("exit code %d after %.0f s".formatted(said.exitCode(), (System.nanoTime() - start) / 1e9));
    if (said.exitCode() != 0) {
      said.output().lines().forEach(HelmTest::say);
    }
    return said;
  }

  private static void succeed(Commands.Said said) {
    assertThat(said.exitCode()).as("%s", said.output()).isZero();
  }

  private static void say(String text) {
    System.out.printf("e2e: %tT %s%n", LocalTime.now(ZoneOffset.UTC), text);
  }

  private boolean hasThreeNodes() {
    return kubernetes.nodes().list().getItems().stream()
            .filter(node -> node.getSpec().getTaints().isEmpty())
            .count()
        >= 3;
  }

  private <T> List<T> ofDataClaims(Function<PersistentVolumeClaim, T> property) {
    return pods(3).stream().map(pod -> claim("data-" + pod)).map(property).toList();
  }

  private PersistentVolumeClaim claim(String name) {
    return kubernetes.persistentVolumeClaims().inNamespace("default").withName(name).require();
  }

  private static List<String> pods(int replicas) {
    return IntStream.range(0, replicas).mapToObj(ordinal -> NAME + "-" + ordinal).toList();
  }

  private static String image(Pod pod) {
    return pod.getSpec().getContainers().getFirst().getImage();
  }

  private static NodeStatus status(MemberView member) {
    if (member.node() instanceof Answer.Ok<NodeStatus>(NodeStatus status)) {
      return status;
    }
    throw new AssertionError("a member does not answer: " + member.describe());
  }

  private void cleanUp() {
    Commands.run("helm", "uninstall", NAME, "--namespace=default", "--ignore-not-found");
    test.close();
    members.close();
    var claims = kubernetes.persistentVolumeClaims().inNamespace("default");
    claims.withLabel("storage.sys/cluster", NAME).delete();
    claims.withName(NAME + "-backups").delete();
    kubernetes.persistentVolumes().withLabel("storage.sys/cluster", NAME).delete();
    kubernetes.storage().v1().storageClasses().withName(OTHER_CLASS).delete();
  }
}
