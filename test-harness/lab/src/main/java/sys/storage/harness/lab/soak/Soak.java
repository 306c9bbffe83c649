package sys.storage.harness.lab.soak;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import sys.storage.harness.simulation.runs.watch.Watched;
import sys.storage.harness.testbed.check.Convergence;
import sys.storage.harness.testbed.check.Verdict;
import sys.storage.harness.testbed.check.WatchGuarantees;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.fault.FaultFailed;
import sys.storage.harness.testbed.fault.Network;
import sys.storage.harness.testbed.figures.Window;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.load.FinalStates;
import sys.storage.harness.testbed.load.Load;
import sys.storage.harness.testbed.load.UnreadableStateException;
import sys.storage.harness.testbed.load.WatchClients;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * One soak run. It puts a cluster under load, faults and scaling, then heals all faults, reads the
 * data back and checks it. A failed step becomes part of the result. The responses that the clients
 * received before the failure are still checked.
 */
public final class Soak {

  private static final String NAME = "soak";
  private static final String NAMESPACE = "default";
  private static final Duration READY_LIMIT = Duration.ofSeconds(60);
  private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);
  private static final long OPERATIONS_AFTERWARDS = 100;

  /** Few, because each watcher keeps all the events that it receives. */
  private static final int WATCHERS = 4;

  private final Laboratory laboratory;
  private final Terminal terminal;
  private final SoakOptions options;

  /** Written by this thread and by the fault and scaling threads. */
  private final List<String> failures = new CopyOnWriteArrayList<>();

  public Soak(Laboratory laboratory, Terminal terminal, SoakOptions options) {
    this.laboratory = laboratory;
    this.terminal = terminal;
    this.options = options;
  }

  /** Runs the soak test. The caller stops the laboratory. */
  public SoakResult run() throws IOException {
    Files.createDirectories(options.directory());
    terminal.line(
        terminal.paint(Ink.STRONG, "soak")
            + ": %d clients, %s of random faults and scaling, seed %d"
                .formatted(options.clients(), text(options.duration()), options.seed()));
    try (var history = new HistoryRecorder(options.history())) {
      var events = new Events(history, terminal);
      return run(history, events);
    }
  }

  static String text(Duration duration) {
    return duration.toMillis() % 60_000 == 0
        ? duration.toMinutes() + " min"
        : duration.toSeconds() + " s";
  }

  private SoakResult run(HistoryRecorder history, Events events) {
    Optional<Window> loaded = Optional.empty();
    Optional<Verdict> convergence = Optional.empty();
    Optional<Verdict> watches = Optional.empty();
    long elections = 0;
    try {
      events.say("starting the control plane and the operator");
      laboratory.start(_ -> {});
      var cluster = new Cluster(laboratory.kubernetes(), NAMESPACE, NAME);
      cluster.create(laboratory.parse(Laboratory.definitionBeside(Soak.class)));
      cluster.awaitReady(Scaling.FEW, READY_LIMIT);
      try (var members = new Members(cluster, laboratory.reach(), laboratory.processes());
          Load load =
              Load.start(options.load(), history, members.access(), members.apiAddresses());
          var watchers = WatchClients.start(WATCHERS, members.access(), members.apiAddresses())) {
        events.say("three members are ready; the load begins");
        long startNanos = history.nowNanos();
        var watch =
            new Watch(
                members,
                addresses -> {
                  load.endpoints(addresses);
                  watchers.endpoints(addresses);
                },
                history,
                events,
                terminal);
        disturb(cluster, members, history, events, watch);
        elections = watch.elections();
        recover(cluster, members, history, watch);
        loaded = Optional.of(new Window(startNanos, history.nowNanos()));
        FinalStates states = readBack(cluster, members, load);
        convergence = Optional.of(Convergence.check(states.reference(), states.members()));
        List<Watched> watched = watchers.upTo(states.reference().revision());
        watches = Optional.of(WatchGuarantees.check(history.operations(), watched));
      }
    } catch (StepFailed e) {
      failures.add(e.reason());
    } catch (FaultFailed e) {
      failures.add(e.reason());
    } catch (UnreadableStateException e) {
      failures.add(e.reason());
    } catch (KubernetesClientException e) {
      failures.add("the Kubernetes API refuses or does not answer: " + e.getMessage());
    }
    return new SoakResult(
        options,
        history.operations(),
        loaded,
        events.faults(),
        events.ineffective(),
        events.scalings(),
        elections,
        convergence,
        watches,
        failures);
  }

  /** Runs faults and scaling in separate threads, until the run is complete or either one fails. */
  private void disturb(
      Cluster cluster, Members members, HistoryRecorder history, Events events, Watch watch) {
    var length = new RunLength(options, history, events);
    BooleanSupplier wanted = () -> failures.isEmpty() && length.continues();
    var lock = new ReentrantLock(true);
    var deck = new Deck(options.seed());
    var faults = new Faults(laboratory, cluster, members, lock);
    var disturbance = new Disturbance(faults, deck, events);
    var scaling = new Scaling(cluster, events, lock, options.seed());
    Thread faultThread = start("faults", () -> disturbance.run(wanted));
    Thread scalingThread = start("scaling", () -> scaling.run(wanted));
    watch.until(() -> !faultThread.isAlive() && !scalingThread.isAlive());
  }

  private Thread start(String name, Runnable work) {
    return Thread.ofPlatform()
        .daemon()
        .name(name)
        .start(() -> {
          try {
            work.run();
          } catch (StepFailed e) {
            failures.add(name + ": " + e.reason());
          } catch (RuntimeException e) {
            failures.add(name + ": " + e);
          }
        });
  }

  /** Removes all faults, and requires that the cluster serves clients again within a timeout. */
  private void recover(Cluster cluster, Members members, HistoryRecorder history, Watch watch) {
    laboratory.startOperator();
    new Network(members).heal();
    cluster.scale(Scaling.FEW);
    cluster.awaitReady(Scaling.FEW, RECOVERY_LIMIT);
    watch.refresh();
    long before = history.answered();
    Await.until(
        "the clients are served again",
        RECOVERY_LIMIT,
        () -> history.answered() >= before + OPERATIONS_AFTERWARDS,
        () -> "%d operations were answered".formatted(history.answered() - before));
  }

  private static FinalStates readBack(Cluster cluster, Members members, Load load) {
    load.stop();
    List<String> unread = load.readAll();
    if (!unread.isEmpty()) {
      throw new StepFailed("%d keys could not be read back: %s".formatted(unread.size(), unread));
    }
    return FinalStates.read(cluster, members, load.keysUsed());
  }
}
