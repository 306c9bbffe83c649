package sys.storage.harness.testbed.laboratory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the members' start cache, which holds loaded and linked classes and method profiles (JEP
 * 483 and 515). The cache is recorded in a training run by the founder of a small cluster, first as
 * the leader and then as a follower. {@code bin/raft-node} uses the cache if it exists, and so does
 * the image.
 *
 * <p>With the cache, a member starts in half the time, and needs half the CPU time for its first
 * few thousand requests. That matters when several JVMs start at once on a small machine.
 */
public final class StartCache {

  private static final Duration STOP_LIMIT = Duration.ofSeconds(60);

  /** A fixed wall-clock limit: a build must not wait longer, however busy the machine is. */
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** Without a cache, the loaded classes alone would cause several full collections. */
  private static final String FEW_COLLECTIONS = "-Xms192m -XX:NewSize=96m -XX:MetaspaceSize=128m";

  /**
   * Records the methods that run about 250 times, with their profiles. A lower threshold would
   * include start-up code, which members would then compile in vain.
   *
   * <p>A member trusts a stored profile only if C2 has compiled the method in this run. C2
   * therefore starts early, and profiling goes on while it is busy. Without C2 in this run, a busy
   * member warms up much later.
   */
  private static final String RECORD =
      String.join(
          " ",
          "-XX:Tier0InvokeNotifyFreqLog=6 -XX:Tier3InvocationThreshold=250",
          "-XX:Tier3InvokeNotifyFreqLog=7 -XX:Tier4InvocationThreshold=350 -XX:Tier4CompileThreshold=3000",
          "-XX:Tier3DelayOn=100000",
          FEW_COLLECTIONS,
          "-XX:AOTCacheOutput=");

  /**
   * Keeps the packages that load and inspect classes out of the hot methods. They are hot only
   * while a JVM without a cache starts.
   */
  private static final String WITHOUT_CLASS_LOADING =
      Stream.of(
              "jdk.internal.classfile",
              "java.lang.classfile",
              "jdk.internal.constant",
              "java.lang.constant",
              "jdk.internal.loader",
              "java.util.jar",
              "sun.reflect",
              "java.lang.reflect",
              "java.util.regex",
              "com.fasterxml.jackson.databind")
          .map("-XX:CompileCommand=CompileThresholdScaling,%s.*::*,50.0 "::formatted)
          .collect(Collectors.joining());

  /** The other members live only for seconds, so profiles would not pay. */
  private static final String SHORT_LIVED =
      "-XX:TieredStopAtLevel=1 -XX:Tier0InvokeNotifyFreqLog=7 -XX:Tier3InvocationThreshold=200 "
          + FEW_COLLECTIONS;

  /** The options in this variable override those on the command line. */
  private static final String OPTIONS = "_JAVA_OPTIONS";

  private final TrainingCluster cluster;

  /**
   * Prepares the training run.
   *
   * @param command the command that starts a member; the cache is valid for its JVM options and
   *     class path
   */
  public StartCache(List<String> command) throws IOException {
    this.cluster =
        new TrainingCluster(command, new LabHome(Files.createTempDirectory("raft-node-training-")));
  }

  /**
   * Writes the cache to {@code file}, replacing an existing one.
   *
   * @throws LaboratoryException if the training run fails, or takes longer than three minutes
   */
  public void write(Path file) throws IOException {
    Files.deleteIfExists(file);
    var run = new CompletableFuture<Void>();
    Thread.ofPlatform()
        .daemon()
        .name("training")
        .start(() -> {
          try {
            train(file);
            run.complete(null);
          } catch (IOException | RuntimeException e) {
            run.completeExceptionally(e);
          }
        });
    try {
      run.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new LaboratoryException(
          "the training run took longer than %d s".formatted(LIMIT.toSeconds()), e);
    } catch (ExecutionException e) {
      throw new LaboratoryException(
          "the training run failed: " + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LaboratoryException("the training run was interrupted", e);
    } finally {
      abandon();
    }
  }

  private void train(Path file) throws IOException {
    // Quoted, since the JVM splits the variable at spaces.
    BackgroundProcess founder =
        cluster.start(
            Map.of(OPTIONS, "%s\"%s\"".formatted(WITHOUT_CLASS_LOADING + RECORD, file)),
            Map.of(OPTIONS, SHORT_LIVED));
    cluster.exercise();
    // A second SIGTERM skips the seconds in which a stopping member waits for its clients.
    founder.terminate();
    Waiting.until(
        "node", founder, STOP_LIMIT, () -> founder.logTail(100).contains("shutting down"));
    founder.stop(STOP_LIMIT);
    if (!Files.exists(file)) {
      throw new LaboratoryException("it wrote no %s:\n%s".formatted(file, founder.logTail(15)));
    }
  }

  /** Stops the training run and removes its temporary files. Thread-safe. */
  public void abandon() {
    cluster.close();
  }
}
