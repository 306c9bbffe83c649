package sys.storage.harness.lab.demo;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.Watch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.harness.patience.ProcessorUse;
import sys.storage.harness.testbed.check.AcknowledgedWrites;
import sys.storage.harness.testbed.check.Convergence;
import sys.storage.harness.testbed.check.RealTimeOrder;
import sys.storage.harness.testbed.check.Verdict;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.load.FinalStates;
import sys.storage.harness.testbed.load.Load;
import sys.storage.harness.testbed.load.UnreadableStateException;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raftcluster.api.RaftClusterStatus;

/**
 * Runs the demo script and checks its history. A failed step becomes part of the result. The
 * responses that the clients received before the failure are still checked.
 */
public final class Demo {

  private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(60);

  private final Laboratory laboratory;
  private final Terminal terminal;
  private final DemoOptions options;

  /** Set just before the demo creates its cluster. From then on, the demo may delete it. */
  private volatile boolean creates;

  public Demo(Laboratory laboratory, Terminal terminal, DemoOptions options) {
    this.laboratory = laboratory;
    this.terminal = terminal;
    this.options = options;
  }

  /**
   * Checks that the demo can run on the user's own Kubernetes cluster, and changes nothing there.
   *
   * @throws LaboratoryException if the demo cannot run; the message says what to do
   */
  public void requireFitCluster() {
    laboratory
        .missingImage(laboratory.read(options.resource()).getSpec().image())
        .ifPresent(why -> {
          throw new LaboratoryException(
              why + "; `make demo` without CLUSTER=current needs no image and no cluster");
        });
    if (cluster().resource().isPresent()) {
      throw new LaboratoryException(
          "RaftCluster %s already exists in namespace %s: delete it, or choose another namespace"
              .formatted(options.name(), options.namespace()));
    }
  }

  /**
   * Deletes the cluster with its pods and claims, if the demo created it and it still exists. The
   * operator must be running. Thread-safe.
   *
   * @throws LaboratoryException if the deletion times out
   */
  public void withdraw() {
    Cluster cluster = cluster();
    if (!creates || cluster.resource().isEmpty()) {
      return;
    }
    cluster.delete();
    try {
      Await.until(
          "nothing left of the cluster",
          REMOVAL_LIMIT,
          () -> cluster.resource().isEmpty() && cluster.pods().isEmpty() && cluster.claims() == 0,
          () -> "see kubectl get pods,pvc -n " + options.namespace());
    } catch (StepFailed e) {
      throw new LaboratoryException(e.reason(), e);
    }
  }

  private Cluster cluster() {
    return new Cluster(laboratory.kubernetes(), options.namespace(), options.name());
  }

  /** Runs the demo. The caller stops the laboratory. */
  public DemoResult run() {
    try {
      Files.createDirectories(options.history().toAbsolutePath().getParent());
      try (var history = new HistoryRecorder(options.history())) {
        return run(history);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the history to " + options.history(), e);
    }
  }

  private DemoResult run(HistoryRecorder history) {
    var stages = new StageLog(history::nowNanos);
    var narrator = new Narrator(terminal, history, stages);
    terminal.line(
        terminal.paint(Ink.STRONG, "RaftCluster demo")
            + ": scale 3 → 5 → 3 under load, kill the leader and the operator, lose nothing");
    var measured = new Measurements();
    memoryLimit().ifPresent(measured::memoryLimit);
    var verdicts = new ArrayList<Verdict>();
    var failures = new ArrayList<String>();
    try (var processor = ProcessorUse.watch()) {
      attempt(failures, () -> play(history, stages, narrator, measured, verdicts, failures));
      if (laboratory.ground() == Ground.EMBEDDED) { // Only local members are measurable.
        processor.soFar().ifPresent(measured::processor);
      }
    }
    measured.total(history.nowNanos());
    return new DemoResult(
        narrator.steps(),
        history.operations(),
        measured,
        verdicts,
        failures.isEmpty() ? Optional.empty() : Optional.of(String.join("; then ", failures)),
        history.file());
  }

  private void play(
      HistoryRecorder history,
      StageLog stages,
      Narrator narrator,
      Measurements measured,
      List<Verdict> verdicts,
      List<String> failures) {
    laboratoryUp(narrator);
    Cluster cluster = cluster();
    try (var members =
        new Members(cluster, laboratory.reach(), laboratory.processes(), Members.PATIENT)) {
      var script = new Script(laboratory, cluster, members, narrator, history, measured);
      creates = true;
      script.createCluster(options.resource());
      // Even if a step fails, the responses that the clients received must be checked.
      attempt(
          failures,
          () -> {
            try (Watch _ = cluster.watch(status -> note(stages, status), () -> {});
                Load load =
                    Load.start(options.load(), history, members.access(), members.apiAddresses())) {
              script.underLoad(load);
            }
          });
      verdicts.addAll(judge(cluster, members, history, narrator));
      script.deleteCluster();
    }
  }

  private static void attempt(List<String> failures, Runnable work) {
    try {
      work.run();
    } catch (StepFailed e) {
      failures.add(e.reason());
    } catch (UnreadableStateException e) {
      failures.add(e.reason());
    }
  }

  private OptionalLong memoryLimit() {
    var limits = laboratory.read(options.resource()).getSpec().resources().getLimits();
    Quantity memory = limits == null ? null : limits.get("memory");
    return memory == null
        ? OptionalLong.empty()
        : OptionalLong.of(Quantity.getAmountInBytes(memory).longValue());
  }

  private void laboratoryUp(Narrator narrator) {
    narrator.step(
        "Start the control plane and the operator",
        "bin/lab up",
        () -> {
          laboratory.start(_ -> {});
          return true;
        });
  }

  private static void note(StageLog stages, RaftClusterStatus status) {
    String step = status.currentReconfigStep().text();
    if (!step.isEmpty()) {
      stages.begin(step);
    }
  }

  private List<Verdict> judge(
      Cluster cluster, Members members, HistoryRecorder history, Narrator narrator) {
    return narrator.step(
        "Read everything back and compare",
        "",
        () -> {
          FinalStates states = FinalStates.read(cluster, members, options.load().keys());
          return List.of(
              AcknowledgedWrites.check(history.operations(), states.reference()),
              RealTimeOrder.check(history.operations()),
              Convergence.check(states.reference(), states.members()));
        });
  }
}
