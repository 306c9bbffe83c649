package sys.storage.raftcluster.operator.pass.observe;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.ClaimOwner;
import sys.storage.raftcluster.operator.workload.DesiredObjects;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.Labels;
import sys.storage.raftcluster.operator.workload.ManagedObject;
import sys.storage.raftcluster.operator.workload.Names;

/** What is read from the objects of one cluster. */
class KubernetesObjectsTest {

  private static final Instant NOW = Instant.parse("2026-01-01T10:00:00Z");

  private static final String BEFORE = "2026-01-01T00:00:00Z";
  private static final String DELETED = "2026-01-01T00:01:00Z";
  private static final String LATER = "2026-01-01T00:02:00Z";

  private static RaftCluster cluster(String uid) {
    var cluster = new RaftCluster();
    cluster.setMetadata(
        new ObjectMetaBuilder()
            .withName("demo")
            .withNamespace("default")
            .withUid(uid)
            .withGeneration(1L)
            .withCreationTimestamp(BEFORE)
            .build());
    cluster.setSpec(Specs.replicas(3));
    return cluster;
  }

  private static HasMetadata statefulSet(String ownerUid) {
    HasMetadata set =
        new DesiredObjects(cluster(ownerUid), Optional.empty())
            .build(ManagedObject.STATEFUL_SET, 3, DisruptionBudget.NONE);
    set.getMetadata().setUid("set-of-" + ownerUid);
    set.getMetadata().setResourceVersion("1");
    return set;
  }

  private static PersistentVolumeClaimBuilder claim() {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withName("data-demo-1")
        .withUid("claim")
        .withCreationTimestamp(BEFORE)
        .endMetadata()
        .withNewSpec()
        .withNewResources()
        .addToRequests("storage", Quantity.parse("1Gi"))
        .endResources()
        .endSpec();
  }

  private static PersistentVolumeClaim ownedBy(String set) {
    return claim()
        .editMetadata()
        .addNewOwnerReference()
        .withKind("StatefulSet")
        .withName("demo")
        .withUid(set)
        .endOwnerReference()
        .endMetadata()
        .build();
  }

  private static Pod pod(String created) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("demo-1")
        .withCreationTimestamp(created)
        .endMetadata()
        .withNewSpec()
        .endSpec()
        .build();
  }

  private static ObservedClaim observed(PersistentVolumeClaim claim, Pod... pods) {
    return KubernetesObjects.of(
            cluster("a"),
            Map.of(ManagedObject.STATEFUL_SET, statefulSet("a")),
            List.of(pods),
            List.of(claim),
            List.of(),
            new OperatorCaches(),
            NOW)
        .claims()
        .values()
        .iterator()
        .next();
  }

  private static Iterable<String> former(
      Map<ManagedObject, HasMetadata> pieces, PersistentVolumeClaim claim, Pod... pods) {
    return KubernetesObjects.of(
            cluster("a"),
            pieces,
            List.of(pods),
            List.of(claim),
            List.of(),
            new OperatorCaches(),
            NOW)
        .workload()
        .former();
  }

  @Test
  void aClaimThatIsDeletedIsHeldByThePodThatRanOnItBefore() {
    var deleted = claim().editMetadata().withDeletionTimestamp(DELETED).endMetadata().build();
    assertThat(observed(deleted, pod(BEFORE)).held()).isTrue();
    assertThat(observed(deleted, pod(LATER)).held()).as("by a later pod").isFalse();
    assertThat(observed(deleted).held()).as("by no pod").isFalse();
    assertThat(observed(claim().build(), pod(BEFORE)).held()).as("not deleted").isFalse();
  }

  @Test
  void aClaimWithoutItsVolumeIsLost() {
    var lost = claim().withNewStatus().withPhase("Lost").endStatus().build();
    assertThat(observed(lost).lost()).isTrue();
    assertThat(observed(claim().build()).lost()).isFalse();
  }

  @Test
  void objectsOfAFormerResourceOfTheSameNameAreToldApart() {
    assertThat(former(Map.of(ManagedObject.STATEFUL_SET, statefulSet("a")), ownedBy("set-of-a")))
        .isEmpty();
    assertThat(former(Map.of(ManagedObject.STATEFUL_SET, statefulSet("b")), claim().build()))
        .containsExactly("StatefulSet demo");
    assertThat(former(Map.of(), ownedBy("set-of-b"))).containsExactly("claim data-demo-1");
    assertThat(former(Map.of(), claim().build())).as("a claim that was kept").isEmpty();
    assertThat(former(Map.of(), ownedBy("set-of-b"), pod(BEFORE)))
        .as("a claim whose pod waits for the next StatefulSet")
        .isEmpty();
  }

  /** Its controller would wait up to 17 minutes after a quota was raised. */
  @Test
  void aStatefulSetWhosePodsAreRefusedIsWrittenAgainEachMinute() {
    assertThat(refused("2026-01-01T09:58:59Z")).containsOnlyKeys(ManagedObject.STATEFUL_SET);
    assertThat(refused("2026-01-01T09:59:30Z")).as("written half a minute ago").isEmpty();
  }

  private static Map<ManagedObject, String> refused(String written) {
    HasMetadata set = statefulSet("a");
    set.getMetadata().getAnnotations().put(DesiredObjects.WRITTEN, written);
    var refusal =
        new EventBuilder()
            .withNewMetadata()
            .endMetadata()
            .withReason(CreationFailures.REASON)
            .withMessage("exceeded quota")
            .withLastTimestamp(LATER)
            .build();
    var wrong =
        new HashMap<>(
            KubernetesObjects.of(
                    cluster("a"),
                    Map.of(ManagedObject.STATEFUL_SET, set),
                    List.of(),
                    List.of(),
                    List.of(refusal),
                    new OperatorCaches(),
                    NOW)
                .workload()
                .wrong());
    wrong.values().removeIf("missing"::equals);
    return wrong;
  }

  @Test
  void clustersWithSimilarNamesDoNotMixUpTheirObjects() {
    assertThat(new Names("demo").ordinal("demo-1-0")).isEmpty();
    assertThat(new Names("demo").ordinalOfClaim("data-demo-1-0")).isEmpty();
    assertThat(new Names("demo-1").ordinal("demo-1")).isEmpty();
    assertThat(new Names("demo-1").ordinal("demo-1-0")).hasValue(0);
  }

  private static KubernetesObjects objects(HasMetadata service, DriftRepairLimiter repairs) {
    return KubernetesObjects.of(
        cluster("a"),
        Map.of(ManagedObject.CLIENT_SERVICE, service),
        List.of(),
        List.of(),
        List.of(),
        new OperatorCaches(
            repairs,
            new DesiredStateDiffCache(),
            new AdminSecretCache(),
            new TlsSecretCache(),
            new PrimaryAccessTracker(),
            new RootPasswordTracker(),
            new TopologyCache()),
        NOW);
  }

  private static Service clientService() {
    var service =
        (Service)
            new DesiredObjects(cluster("a"), Optional.empty())
                .build(ManagedObject.CLIENT_SERVICE, 3, DisruptionBudget.NONE);
    service.getMetadata().setResourceVersion("1");
    return service;
  }

  @Test
  void anObjectWithoutAnyOfOurMarksIsLeftAlone() {
    Service service = clientService();
    service.getMetadata().setOwnerReferences(List.of());
    assertThat(objects(service, new DriftRepairLimiter()).workload().taken())
        .as("by its label")
        .isEmpty();
    service.getMetadata().setLabels(Map.of());
    assertThat(objects(service, new DriftRepairLimiter()).workload().taken())
        .as("by its digest")
        .isEmpty();
    service.getMetadata().setAnnotations(Map.of());
    ObservedWorkload workload = objects(service, new DriftRepairLimiter()).workload();
    assertThat(workload.taken()).containsEntry(ManagedObject.CLIENT_SERVICE, "Service demo-client");
    assertThat(workload.wrong()).doesNotContainKey(ManagedObject.CLIENT_SERVICE);
  }

  @Test
  void anObjectThatOthersChangeBackEachTimeIsLeftForAWhile() {
    Service service = clientService();
    service.getSpec().setSelector(Map.of("app", "other"));
    var repairs = new DriftRepairLimiter();
    for (int i = 0; i < 3; i++) {
      assertThat(objects(service, repairs).workload().wrong())
          .containsKey(ManagedObject.CLIENT_SERVICE);
      repairs.tried("a", 1, ManagedObject.CLIENT_SERVICE, new RepairPause(false, "selector"), NOW);
    }
    assertThat(objects(service, repairs).workload().wrong())
        .doesNotContainKey(ManagedObject.CLIENT_SERVICE);
    assertThat(repairs.givenUp("a", 1, ManagedObject.CLIENT_SERVICE, NOW.plusSeconds(61)))
        .as("a minute later")
        .isEmpty();
    assertThat(repairs.givenUp("a", 2, ManagedObject.CLIENT_SERVICE, NOW))
        .as("a new wish")
        .isEmpty();
  }

  @Test
  void anAdditionToASelectorIsNoticedWhateverItsValue() {
    Service service = clientService();
    var selector = new HashMap<>(service.getSpec().getSelector());
    selector.put("team", "");
    service.getSpec().setSelector(selector);
    assertThat(objects(service, new DriftRepairLimiter()).workload().wrong())
        .containsKey(ManagedObject.CLIENT_SERVICE);
  }

  @Test
  void aBudgetThatSaysAPercentageIsWrong() {
    var budget =
        (PodDisruptionBudget)
            new DesiredObjects(cluster("a"), Optional.empty())
                .build(
                    ManagedObject.DISRUPTION_BUDGET,
                    3,
                    DisruptionBudget.ofFirst(new Names("demo"), 3, 1));
    budget.getMetadata().setResourceVersion("1");
    budget.getSpec().setMinAvailable(new IntOrString("50%"));
    ObservedWorkload workload =
        KubernetesObjects.of(
                cluster("a"),
                Map.of(ManagedObject.DISRUPTION_BUDGET, budget),
                List.of(),
                List.of(),
                List.of(),
                new OperatorCaches(),
                NOW)
            .workload();
    assertThat(workload.wrong()).containsKey(ManagedObject.DISRUPTION_BUDGET);
    assertThat(workload.budget()).isEmpty();
  }

  /** What has an owner is deleted by the garbage collector, whatever the RaftCluster says. */
  @Test
  void aClaimBelongsToItsRaftClusterByAMarkAndHasNoOwner() {
    PersistentVolumeClaim released = ownedBy("set-of-a");
    released.getMetadata().setLabels(Map.of(Labels.INSTANCE, "demo", "mine", "stays"));
    assertThat(ClaimOwner.isAsWanted(cluster("a"), Optional.empty(), released)).isFalse();
    assertThat(ClaimOwner.isCollected(released)).isTrue();

    PersistentVolumeClaim marked = patched(cluster("a"), released);
    assertThat(ClaimOwner.isAsWanted(cluster("a"), Optional.empty(), marked)).isTrue();
    assertThat(ClaimOwner.isOwned(cluster("a"), marked)).isTrue();
    assertThat(ClaimOwner.isOwned(cluster("b"), marked)).isFalse();
    assertThat(marked.getMetadata().getOwnerReferences()).isEmpty();
    assertThat(marked.getMetadata().getLabels())
        .as("nothing by which tools prune")
        .doesNotContainKey(Labels.INSTANCE)
        .containsEntry("mine", "stays");
  }

  /** As the API server carries out a merge patch. */
  private static PersistentVolumeClaim patched(RaftCluster owner, PersistentVolumeClaim claim) {
    var json = new KubernetesSerialization();
    claim.getMetadata().setResourceVersion("1");
    Map<String, Object> patch = ClaimOwner.patch(owner, Optional.empty(), claim);
    var labels = new HashMap<>(claim.getMetadata().getLabels());
    ((Map<?, ?>) requireNonNull(patch.get("labels")))
        .forEach((name, value) -> {
          labels.remove(String.valueOf(name));
          if (value != null) {
            labels.put(String.valueOf(name), String.valueOf(value));
          }
        });
    ObjectMeta written = json.convertValue(patch, ObjectMeta.class);
    return new PersistentVolumeClaimBuilder(claim)
        .editMetadata()
        .withOwnerReferences(written.getOwnerReferences())
        .withAnnotations(written.getAnnotations())
        .withLabels(labels)
        .endMetadata()
        .build();
  }

  /** The operator replaces outdated pods, and replacing a pod would abort Velero's restore. */
  @ParameterizedTest
  @CsvSource({
    "restore-wait, no status, false",
    "restore-wait, running, false",
    "restic-wait, running, false",
    "restore-wait, failed, false",
    "restore-wait, completed, true",
    "vault-agent-init, running, true"
  })
  void aPodIsNotOutdatedUntilVeleroHasRestoredItsVolumes(
      String initContainer, String state, boolean outdated) {
    var set = (StatefulSet) statefulSet("a");
    set.getMetadata().setGeneration(1L);
    set.setStatus(
        new StatefulSetStatusBuilder()
            .withObservedGeneration(1L)
            .withUpdateRevision("new")
            .build());
    Pod pod =
        new PodBuilder(pod(BEFORE))
            .editMetadata()
            .addToLabels(Labels.CLUSTER, "demo")
            .addToLabels("controller-revision-hash", "old")
            .addNewOwnerReference()
            .withUid("set-of-a")
            .endOwnerReference()
            .endMetadata()
            .editSpec()
            .addNewInitContainer()
            .withName(initContainer)
            .endInitContainer()
            .endSpec()
            .build();
    if (!state.equals("no status")) {
      var container =
          state.equals("running")
              ? new ContainerStateBuilder().withNewRunning().endRunning()
              : new ContainerStateBuilder()
                  .withNewTerminated()
                  .withExitCode(state.equals("completed") ? 0 : 1)
                  .endTerminated();
      pod =
          new PodBuilder(pod)
              .withNewStatus()
              .withInitContainerStatuses(
                  new ContainerStatusBuilder()
                      .withName(initContainer)
                      .withState(container.build())
                      .build())
              .endStatus()
              .build();
    }
    pod.getMetadata().setResourceVersion("1");
    var objects =
        KubernetesObjects.of(
            cluster("a"),
            Map.of(ManagedObject.STATEFUL_SET, set),
            List.of(pod),
            List.of(),
            List.of(),
            new OperatorCaches(),
            NOW);
    assertThat(objects.pods().values()).extracting(ObservedPod::outdated).containsExactly(outdated);
  }

  @ParameterizedTest
  @EnumSource(names = {"CLIENT_SERVICE", "READ_SERVICE"})
  void aServiceSelectsOnlyTheServingMember(ManagedObject which) {
    RaftCluster cluster = cluster("a");
    cluster.getMetadata().setAnnotations(Map.of(Annotations.SERVING_MEMBER, "demo-1"));

    var service =
        (Service)
            new DesiredObjects(cluster, Optional.empty()).build(which, 3, DisruptionBudget.NONE);

    assertThat(service.getSpec().getSelector())
        .isEqualTo(Map.of(Labels.CLUSTER, "demo", "statefulset.kubernetes.io/pod-name", "demo-1"));
  }

  /** An annotation does not change the resource's generation, on which comparisons are cached. */
  @Test
  void theClientServiceIsWrongAsSoonAsAServingMemberIsNamed() {
    RaftCluster cluster = cluster("a");
    HasMetadata service =
        new DesiredObjects(cluster, Optional.empty())
            .build(ManagedObject.CLIENT_SERVICE, 3, DisruptionBudget.NONE);
    service.getMetadata().setResourceVersion("1");
    var memory = new OperatorCaches();
    Supplier<Map<ManagedObject, String>> wrong =
        () ->
            KubernetesObjects.of(
                    cluster,
                    Map.of(ManagedObject.CLIENT_SERVICE, service),
                    List.of(),
                    List.of(),
                    List.of(),
                    memory,
                    NOW)
                .workload()
                .wrong();
    assertThat(wrong.get()).doesNotContainKey(ManagedObject.CLIENT_SERVICE);

    cluster.getMetadata().setAnnotations(Map.of(Annotations.SERVING_MEMBER, "demo-1"));

    assertThat(wrong.get()).containsKey(ManagedObject.CLIENT_SERVICE);
  }
}
