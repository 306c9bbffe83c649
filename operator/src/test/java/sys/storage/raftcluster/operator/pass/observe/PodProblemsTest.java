package sys.storage.raftcluster.operator.pass.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodProblemsTest {

  private static final Instant NOW = Instant.parse("2026-01-01T10:00:00Z");
  private static final PodEvents NO_EVENTS = new PodEvents(List.of());

  @ParameterizedTest
  @ValueSource(strings = {"ErrImagePull", "ImagePullBackOff", "InvalidImageName"})
  void anImageThatCannotBePulledIsOneProblemInAllItsStates(String reason) {
    assertThat(problem(pod(status -> status.withState(waiting(reason)))))
        .hasValue(
            new PodProblem(
                PodProblem.Kind.IMAGE_PULL_FAILED,
                "the image no/such:image of pod demo-2 cannot be pulled ("
                    + (reason.equals("InvalidImageName") ? reason : "ImagePullBackOff")
                    + "): correct spec.image, or make the image available; for the cause, see"
                    + " kubectl describe pod -n shop demo-2"));
  }

  @Test
  void anImageThatIsNeverPulledMustBeLoaded() {
    PodProblem problem =
        problem(pod(status -> status.withState(waiting("ErrImageNeverPull")))).orElseThrow();
    assertThat(problem.kind()).isEqualTo(PodProblem.Kind.IMAGE_PULL_FAILED);
    assertThat(problem.toString()).contains("load it into every Kubernetes node");
  }

  @ParameterizedTest
  @ValueSource(strings = {"RunContainerError", "CrashLoopBackOff"})
  void anImageThatCannotBeRunIsOneProblemInAllItsStates(String reason) {
    Pod pod =
        pod(s -> s.withState(waiting(reason)).withLastState(ended(128, "no such executable")));
    PodProblem problem = problem(pod).orElseThrow();
    assertThat(problem.kind()).isEqualTo(PodProblem.Kind.NODE_FAILS);
    assertThat(problem.text()).contains("no such executable");
  }

  @Test
  void aPowerLossIsNotExplainedByTheLog() {
    ContainerState lost = ended(255, "INFO snapshot saved");
    lost.getTerminated().setReason("Unknown");
    assertThat(problem(pod(s -> s.withState(lost))).orElseThrow().text())
        .contains("a restart of its Kubernetes node")
        .doesNotContain("255", "INFO");
  }

  @Test
  void aContainerThatOthersHaveAddedIsNamed() {
    assertThat(problem(pod(s -> s.withName("proxy").withState(waiting("ErrImagePull")))))
        .hasValueSatisfying(problem ->
            assertThat(problem.text())
                .startsWith(
                    "container proxy with the image no/such:image of pod demo-2 is not running"
                        + " (ImagePullBackOff)")
                .doesNotContain("spec.image"));
  }

  @Test
  void aPodThatFindsNoPlaceSaysWhy() {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName("demo-2")
            .withNamespace("shop")
            .endMetadata()
            .withNewStatus()
            .addNewCondition()
            .withType("PodScheduled")
            .withStatus("False")
            .withReason("Unschedulable")
            .withMessage("0/3 nodes are available")
            .withLastTransitionTime("2026-01-01T09:59:50Z")
            .endCondition()
            .endStatus()
            .build();
    assertThat(PodProblems.of(pod, NO_EVENTS, NOW.minusSeconds(1)))
        .as("its volume may be new")
        .isEmpty();
    assertThat(problem(pod))
        .hasValueSatisfying(problem -> {
          assertThat(problem.kind()).isEqualTo(PodProblem.Kind.UNSCHEDULABLE);
          assertThat(problem.text()).contains("demo-2").contains("0/3 nodes are available");
        });
  }

  @Test
  void aNodeThatFailsAgainAndAgainHasTheSameTextUntilItsNextRestart() {
    var waiting =
        problem(
            pod(s ->
                s.withState(waiting("CrashLoopBackOff"))
                    .withLastState(ended(3, "2026-01-01T10:00:00.000Z ERROR Main no disk\n"))
                    .withRestartCount(2)));
    var running =
        problem(
            pod(s ->
                s.withState(running())
                    .withLastState(ended(3, "2026-01-01T10:00:10.000Z ERROR Main no disk\n"))
                    .withRestartCount(2)));
    var ended =
        problem(
            pod(s ->
                s.withState(ended(3, "2026-01-01T10:00:20.000Z ERROR Main no disk\n"))
                    .withRestartCount(2)));
    assertThat(waiting)
        .hasValue(
            new PodProblem(
                PodProblem.Kind.NODE_FAILS,
                "the member in pod demo-2 exited with code 3 and was restarted 2 times since"
                    + " 2026-01-01T09:00:00Z (CrashLoopBackOff): ERROR Main no disk; see kubectl"
                    + " logs -n shop demo-2 -c raft-node --previous"));
    assertThat(running).isEqualTo(waiting);
    assertThat(ended).isEqualTo(waiting);
  }

  @Test
  void oneRestartIsOneAndNamesTheProbeThatCausedIt() {
    Pod pod =
        pod(s ->
            s.withState(running())
                .withLastState(
                    new ContainerStateBuilder(ended(137, "INFO  Main stopping"))
                        .editTerminated()
                        .withFinishedAt("2026-01-01T09:53:00Z")
                        .endTerminated()
                        .build())
                .withRestartCount(1));
    Event killing =
        event("Normal", "Killing", "Container raft-node failed liveness probe, will be restarted");
    assertThat(PodProblems.of(pod, new PodEvents(List.of(killing)), NOW))
        .hasValueSatisfying(problem ->
            assertThat(problem.text())
                .startsWith(
                    "the member in pod demo-2 exited with code 137 after its liveness"
                        + " probe failed and was restarted once, at 2026-01-01T09:53:00Z")
                .doesNotContain("CrashLoopBackOff"));
    assertThat(PodProblems.of(pod, NO_EVENTS, NOW.plusSeconds(600)))
        .as("it has run for long since then, and is not ready for another reason")
        .isEmpty();
  }

  @Test
  void aPodWhoseContainerIsNotCreatedSaysWhyInTheWordsOfKubernetes() {
    Pod pod = scheduled("512m", NOW.minusSeconds(10));
    Event sandbox =
        event(
            "Warning",
            "FailedCreatePodSandBox",
            "Failed to start sandbox container task \"4c1f7aa0b2d94e55\": memory limit too low?");
    Event dns = event("Warning", "DNSConfigForming", "too many name servers");
    assertThat(PodProblems.of(pod, new PodEvents(List.of(sandbox, dns)), NOW))
        .hasValue(
            new PodProblem(
                PodProblem.Kind.NOT_STARTED,
                "pod demo-2 does not start: FailedCreatePodSandBox: Failed to start sandbox"
                    + " container task \"…\": memory limit too low?; its memory limit is 512m, less"
                    + " than a mebibyte: use the unit Mi, as in 512Mi"));
    assertThat(PodProblems.of(pod, NO_EVENTS, NOW)).as("an image may be on its way").isEmpty();
    assertThat(PodProblems.of(pod, NO_EVENTS, NOW.plusSeconds(110)))
        .hasValueSatisfying(problem -> assertThat(problem.text()).contains("kubectl describe pod"));
  }

  @Test
  void aPodThatWaitsForVeleroSaysSo() {
    Pod pod =
        new PodBuilder(scheduled("512Mi", NOW.minusSeconds(10)))
            .editSpec()
            .addNewInitContainer()
            .withName("restore-wait")
            .endInitContainer()
            .endSpec()
            .build();
    assertThat(problem(pod))
        .hasValue(
            new PodProblem(
                PodProblem.Kind.NOT_STARTED,
                "pod demo-2 does not start: it waits for Velero to restore its volumes; see velero"
                    + " restore get"));
  }

  @Test
  void anOldPodThatRestartsItsContainerHasNotBeenWaitingSinceItWasScheduled() {
    Pod pod = scheduled("512Mi", NOW.minusSeconds(3_600));
    ContainerState exit = ended(0, "");
    exit.getTerminated().setFinishedAt(NOW.toString());
    pod.getStatus().getContainerStatuses().getFirst().setState(exit);
    assertThat(PodProblems.of(pod, NO_EVENTS, NOW.plusSeconds(1))).isEmpty();
    assertThat(PodProblems.of(pod, NO_EVENTS, NOW.plusSeconds(120)))
        .hasValueSatisfying(problem -> assertThat(problem.text()).contains("waiting since " + NOW));
  }

  @Test
  void anEvictionIsNamedAlsoWhenTheNextPodIsThere() {
    String why = "Pod ephemeral local storage usage exceeds the total limit of containers 20Ki.";
    Pod evicted = pod(s -> s);
    evicted.getStatus().setPhase("Failed");
    evicted.getStatus().setReason("Evicted");
    evicted.getStatus().setMessage(why);
    Event event = event("Warning", "Evicted", why);
    event.getInvolvedObject().setUid("the former pod's");
    event.setLastTimestamp(NOW.minusSeconds(20).toString());
    assertThat(problem(evicted))
        .hasValue(
            new PodProblem(PodProblem.Kind.EVICTED, "pod demo-2 was evicted: " + why.strip()));
    assertThat(PodProblems.of(pod(s -> s), new PodEvents(List.of(event)), NOW))
        .isEqualTo(problem(evicted));
  }

  @Test
  void aClaimWithoutVolumeSaysWhy() {
    Pod pod = scheduled("512Mi", NOW.minusSeconds(10));
    pod.getStatus().getConditions().getFirst().setStatus("False");
    pod.getStatus().getConditions().getFirst().setReason("Unschedulable");
    pod.getStatus().getConditions().getFirst().setMessage("pod has unbound immediate claims");
    Event provisioning =
        event("Warning", "ProvisioningFailed", "storageclass \"fast-ssd\" not found");
    provisioning.getInvolvedObject().setKind("PersistentVolumeClaim");
    provisioning.getInvolvedObject().setName("data-demo-2");
    assertThat(PodProblems.of(pod, new PodEvents(List.of(provisioning)), NOW))
        .hasValueSatisfying(problem ->
            assertThat(problem.text())
                .endsWith("claim data-demo-2: storageclass \"fast-ssd\" not found"));
  }

  @Test
  void aContainerOfOthersThatEndsAgainAndAgainIsNamedWhileItRunsToo() {
    var end =
        new ContainerStateBuilder()
            .withNewTerminated()
            .withExitCode(1)
            .withFinishedAt(NOW.minusSeconds(40).toString())
            .endTerminated()
            .build();
    assertThat(
            problem(
                pod(s ->
                    s.withName("proxy")
                        .withReady(true)
                        .withState(running())
                        .withLastState(end)
                        .withRestartCount(2))))
        .hasValueSatisfying(
            problem -> assertThat(problem.text()).contains("container proxy", "CrashLoopBackOff"));
  }

  private static Event event(String type, String reason, String message) {
    return new EventBuilder()
        .withNewMetadata()
        .endMetadata()
        .withNewInvolvedObject()
        .withKind("Pod")
        .withName("demo-2")
        .withUid("uid")
        .endInvolvedObject()
        .withType(type)
        .withReason(reason)
        .withMessage(message)
        .build();
  }

  /** Its machine has it, and no container is there yet. */
  private static Pod scheduled(String memory, Instant since) {
    return new PodBuilder(pod(s -> s.withState(waiting("ContainerCreating"))))
        .withNewSpec()
        .addNewContainer()
        .withName("raft-node")
        .withNewResources()
        .addToLimits("memory", Quantity.parse(memory))
        .endResources()
        .endContainer()
        .endSpec()
        .editStatus()
        .addNewCondition()
        .withType("PodScheduled")
        .withStatus("True")
        .withLastTransitionTime(since.toString())
        .endCondition()
        .endStatus()
        .build();
  }

  @Test
  void ofALogTheLastErrorIsToldAndNotWhatFollowsIt() {
    String log =
        """
        2026-01-01T10:00:00.000Z INFO  Main starting
        2026-01-01T10:00:01.000Z ERROR Main an impossible state was found
            at some.place
        """;
    assertThat(problem(pod(s -> s.withState(ended(4, log)))))
        .hasValueSatisfying(problem ->
            assertThat(problem.text())
                .contains("exited with code 4: ERROR Main an impossible state was found; see"));
  }

  @Test
  void aProgramThatEndsWithoutAnErrorIsNoNodeEither() {
    assertThat(
            problem(
                pod(s -> s.withState(running()).withLastState(ended(0, "")).withRestartCount(1))))
        .hasValueSatisfying(problem ->
            assertThat(problem.text()).contains("exited with code 0").contains("restarted once"));
    assertThat(problem(pod(s -> s.withState(ended(0, "")).withRestartCount(0)))).isEmpty();
  }

  @Test
  void aPodThatRunsAgainHasNoProblem() {
    assertThat(
            problem(pod(s -> s.withState(running()).withLastState(ended(137, "")).withReady(true))))
        .isEmpty();
  }

  @Test
  void aPodWithoutStatusHasNoProblem() {
    assertThat(problem(new PodBuilder().withNewMetadata().endMetadata().build())).isEmpty();
  }

  @Test
  void aKillForLackOfMemoryIsNamed() {
    var killed =
        new ContainerStateBuilder()
            .withNewTerminated()
            .withExitCode(137)
            .withReason("OOMKilled")
            .endTerminated()
            .build();
    assertThat(problem(pod(s -> s.withState(killed).withRestartCount(1))))
        .hasValueSatisfying(problem -> {
          assertThat(problem.kind()).isEqualTo(PodProblem.Kind.OUT_OF_MEMORY);
          assertThat(problem.text()).contains("raise spec.resources.limits.memory");
        });
  }

  @Test
  void aPodOnADeadMachineIsStuckWhenItsTimeIsLongOver() {
    assertThat(problem(deleted(NOW.minusSeconds(10)))).isEmpty();
    assertThat(problem(deleted(NOW.minusSeconds(31))))
        .hasValueSatisfying(
            problem -> assertThat(problem.text()).contains("kubectl delete node machine-3"));
  }

  private static Pod deleted(Instant end) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("demo-2")
        .withDeletionTimestamp(end.toString())
        .endMetadata()
        .withNewSpec()
        .withNodeName("machine-3")
        .endSpec()
        .build();
  }

  private static Optional<PodProblem> problem(Pod pod) {
    return PodProblems.of(pod, NO_EVENTS, NOW);
  }

  private static Pod pod(UnaryOperator<ContainerStatusBuilder> change) {
    var status =
        change.apply(
            new ContainerStatusBuilder()
                .withName("raft-node")
                .withImage("no/such:image")
                .withReady(false));
    return new PodBuilder()
        .withNewMetadata()
        .withName("demo-2")
        .withNamespace("shop")
        .withUid("uid")
        .endMetadata()
        .withNewStatus()
        .withStartTime("2026-01-01T09:00:00Z")
        .withContainerStatuses(status.build())
        .endStatus()
        .build();
  }

  private static ContainerState waiting(String reason) {
    return new ContainerStateBuilder().withNewWaiting().withReason(reason).endWaiting().build();
  }

  private static ContainerState running() {
    return new ContainerStateBuilder().withNewRunning().endRunning().build();
  }

  private static ContainerState ended(int exitCode, String log) {
    return new ContainerStateBuilder()
        .withNewTerminated()
        .withExitCode(exitCode)
        .withMessage(log)
        .endTerminated()
        .build();
  }
}
