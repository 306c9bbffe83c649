package sys.storage.harness.lab.robustness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import sys.storage.harness.kubernetes.machine.FileTree;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.fault.FaultFailed;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Plays stories, each on a new cluster, and has them judged. The first unexpected result ends the
 * series, so that the logs and the data of its members remain. The laboratory must be running.
 */
public final class Robustness {

  private static final String NAMESPACE = "default";
  private static final Duration DELETION_LIMIT = Duration.ofSeconds(60);

  private final Laboratory laboratory;
  private final Judge judge;
  private final Terminal terminal;
  private final Path output;

  /**
   * Prepares a series.
   *
   * @param output receives a directory for each run, which remains unless the run is accepted
   */
  public Robustness(Laboratory laboratory, Judge judge, Terminal terminal, Path output) {
    this.laboratory = laboratory;
    this.judge = judge;
    this.terminal = terminal;
    this.output = output;
  }

  /** Plays the runs with consecutive seeds, and returns whether the judge accepted them all. */
  public boolean runs(long firstSeed, int count) throws IOException {
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      if (!endsAsExpected(new RandomFaults(seed))) {
        terminal.line("repeat the faults with: make test-robustness RUNS=1 SEED=" + seed);
        return false;
      }
    }
    return true;
  }

  /** Plays the controls, and returns whether the judge refused exactly the defective clusters. */
  public boolean controls() throws IOException {
    return endsAsExpected(new SplitCluster(true))
        && endsAsExpected(new SplitCluster(false))
        && endsAsExpected(new DroppedEvent());
  }

  private boolean endsAsExpected(Story story) throws IOException {
    terminal.line();
    terminal.line(
        terminal.paint(Ink.STRONG, story.title()) + ", %s traffic".formatted(story.traffic()));
    Path directory = output.resolve(story.name());
    FileTree.delete(directory);
    Files.createDirectories(directory);
    var cluster = new Cluster(laboratory.kubernetes(), NAMESPACE, story.name());
    Optional<String> objection;
    try {
      Outcome outcome = play(story, cluster, directory);
      terminal.line("  faults:     " + outcome.faults());
      terminal.line("  operations: " + outcome.verdict().counts());
      outcome.fork().ifPresent(fork -> terminal.line("  fork:       " + fork));
      terminal.line("  verdict:    " + outcome.verdict());
      objection = story.expectation().objection(outcome);
      if (objection.isEmpty()) {
        delete(cluster);
      }
    } catch (StepFailed e) {
      objection = Optional.of(e.reason());
    } catch (FaultFailed e) {
      objection = Optional.of(e.reason());
    }
    if (objection.isPresent()) {
      terminal.line(terminal.paint(Ink.BAD, "  FAILED: " + objection.get()));
      terminal.line("the histories, the log and the judge's output are in " + directory);
      return false;
    }
    terminal.line(terminal.paint(Ink.GOOD, "  " + story.expectation().fulfilled()));
    if (story.expectation() == Expectation.ACCEPTED) {
      FileTree.delete(directory);
    }
    return true;
  }

  private Outcome play(Story story, Cluster cluster, Path directory) throws IOException {
    cluster.create(story.manifest());
    try (var members = new Members(cluster, laboratory.reach(), laboratory.processes())) {
      var stage =
          new Stage(laboratory, cluster, members, directory.resolve("faults.jsonl"), terminal);
      stage.awaitReady(3);
      story.prepare(stage);
      Judge.Recording recording = judge.record(story.traffic(), directory);
      try (var follower = new Follower(cluster, recording)) {
        String faults;
        try {
          faults = story.play(stage);
        } finally {
          // If the traffic has ended early, its reason replaces the story's timeout.
          follower.stop();
        }
        Optional<String> disorder = recording.end();
        disorder.ifPresent(why -> terminal.line("  traffic:    " + why));
        CommittedLog log = follower.wholeLog();
        log.save(directory.resolve("log.jsonl"));
        return new Outcome(faults, judge.validate(directory), log.fork(), disorder);
      }
    }
  }

  private static void delete(Cluster cluster) {
    cluster.delete();
    Await.until(
        "the deletion of " + cluster.name(),
        DELETION_LIMIT,
        () -> cluster.resource().isEmpty() && cluster.pods().isEmpty(),
        cluster::describe);
  }
}
