package sys.storage.harness.lab.reproduction;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import sys.storage.harness.testbed.check.Judgement;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.laboratory.Laboratory;

/** Runs a schedule once, on a new cluster that is deleted afterwards. */
final class Run {

  private static final String SAFE = "safe";

  private final Laboratory laboratory;
  private final String namespace;
  private final Schedule schedule;
  private final Optional<String> leftOut;
  private final Consumer<String> told;
  private final Consumer<LiveScene> open;

  /**
   * Prepares the run.
   *
   * @param leftOut the name of a step whose action is skipped
   * @param told receives each line of progress immediately
   * @param open receives the scene, so that the caller can end the run early
   */
  Run(
      Laboratory laboratory,
      String namespace,
      Schedule schedule,
      Optional<String> leftOut,
      Consumer<String> told,
      Consumer<LiveScene> open) {
    this.laboratory = laboratory;
    this.namespace = namespace;
    this.schedule = schedule;
    this.leftOut = leftOut;
    this.told = told;
    this.open = open;
  }

  /**
   * Runs the schedule and checks its history.
   *
   * @param name the name of the cluster
   * @param history the file that the history is written to
   */
  RunResult play(String name, boolean unsafe, Path history) {
    long startNanos = System.nanoTime();
    var cluster = new Cluster(laboratory.kubernetes(), namespace, name);
    String yaml =
        Laboratory.definitionBeside(Run.class)
            .replace("@NAME@", name)
            .replace("@MODE@", unsafe ? schedule.unsafeMode() : SAFE);
    try (var scene = new LiveScene(laboratory, cluster, laboratory.parse(yaml))) {
      open.accept(scene);
      Played played = play(scene, unsafe, history);
      int members = cluster.pods().size();
      var moments = new ArrayList<Moment>(played.moments());
      moments.addAll(scene.ballots(members, played.originMicros()));
      moments.sort(Comparator.comparingLong(Moment::atNanos));
      return new RunResult(
          unsafe,
          played.failure(),
          played.evidence(),
          Optional.of(Judgement.of(history).verdict()),
          moments,
          IntStream.range(0, members).mapToObj(scene::name).toList(),
          history,
          Duration.ofNanos(System.nanoTime() - startNanos));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot record into " + history, e);
    }
  }

  private record Played(
      Optional<Evidence> evidence,
      Optional<String> failure,
      List<Moment> moments,
      long originMicros) {}

  private Played play(LiveScene scene, boolean unsafe, Path history) throws IOException {
    long originMicros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    try (var timeline = new Timeline(history, told)) {
      try {
        scene.create();
        var script = new Script(scene, timeline, Script.PATIENCE, leftOut);
        Optional<Evidence> evidence = schedule.play(script, unsafe);
        return new Played(evidence, Optional.empty(), timeline.moments(), originMicros);
      } catch (NotReproduced e) {
        return failed(e.reason(), timeline, originMicros);
      } catch (KubernetesClientException e) {
        return failed(
            "the API server refused or did not answer: " + e.getMessage(), timeline, originMicros);
      }
    }
  }

  private static Played failed(String why, Timeline timeline, long originMicros) {
    return new Played(Optional.empty(), Optional.of(why), timeline.moments(), originMicros);
  }
}
