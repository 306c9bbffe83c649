package sys.storage.harness.lab.members.overload;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;

/**
 * Runs the {@link Mix} of each seed against a new cluster. {@code overload.seeds} lists the seeds.
 * With {@code overload.duration}, such as {@code 30m}, fresh seeds run until that time is over.
 *
 * <p>{@code make suite NAME=test-overload} runs four fixed seeds, and {@code DURATION=30m} draws
 * fresh ones. Each seed starts three voters and a read replica with the default heap. The seed
 * chooses the data, crowds of fast and slow clients, TLS and pauses. Every route and RPC is sent at
 * least once, except those that {@code RouteTypes} lists. Some clients have deadlines below 200 ms.
 * Even seeds enable authentication, add clients with wrong passwords, and log in beside the small
 * puts, with the same time limit.
 *
 * <p>A member may refuse any request of this load. A seed fails if:
 *
 * <ul>
 *   <li>a member ends, or logs an {@code OutOfMemoryError};
 *   <li>the term changes. The election timeout is 2 s, because four members and their clients may
 *       share two cores;
 *   <li>a small put beside the load fails or takes more than 15 s. A paused member is exempt until
 *       it has caught up;
 *   <li>a member lacks a small put that was acknowledged;
 *   <li>a queue or a share of the memory is not empty after the clients have disconnected.
 * </ul>
 *
 * <p>The test prints one line for each seed, with the mix and the replies by status. The members'
 * logs are in {@code test-harness/lab/target/overload/}. A seed repeats the requests but not their
 * timing, so a failure may need several runs to recur.
 */
@Tag("crowd")
final class OverloadTest {

  /**
   * Seed 4 has transactions with large replies at a follower that pauses. Seed 49 has stalled and
   * slow readers of JSON at the replica, with TLS. Seed 62 has tiny keys, watchers, the WebSocket
   * and a delete of all data. Seed 652855328 keeps the leader busy with long reads. A new route or
   * RPC would change these mixes, so add it to {@link #LATER_TYPES}.
   */
  private static final String FIXED_SEEDS = "4,49,62,652855328";

  /** The fixed seeds send these requests only once. Other seeds also draw crowds of them. */
  private static final Pattern LATER_TYPES = Pattern.compile("Inspection[.]|Quota[.]|/usage");

  @TestFactory
  Stream<DynamicTest> noMixOfRequestsEndsAMemberOrStarvesASmallPut(@TempDir Path root) {
    List<RequestType> types = RequestType.all();
    return seeds()
        .map(seed ->
            DynamicTest.dynamicTest(
                "seed " + seed, () -> run(mix(seed, types), root.resolve("seed-" + seed))));
  }

  private static Mix mix(long seed, List<RequestType> types) {
    boolean fixed = List.of(FIXED_SEEDS.split(",")).contains(Long.toString(seed));
    List<RequestType> later =
        types.stream().filter(it -> fixed && LATER_TYPES.matcher(it.name()).find()).toList();
    return Mix.of(seed, types.stream().filter(it -> !later.contains(it)).toList())
        .withSingles(later);
  }

  private static Stream<Long> seeds() {
    String duration = System.getProperty("overload.duration", "");
    if (duration.isEmpty()) {
      return Arrays.stream(System.getProperty("overload.seeds", FIXED_SEEDS).split(","))
          .map(Long::valueOf);
    }
    long end = System.nanoTime() + Duration.parse("PT" + duration).toNanos();
    return Stream.generate(() -> ThreadLocalRandom.current().nextLong(1_000_000_000))
        .takeWhile(_ -> System.nanoTime() - end < 0);
  }

  private static void run(Mix mix, Path directory) throws IOException {
    var report = new ArrayList<Object>(List.of(mix));
    try (Cluster cluster = Cluster.start(Files.createDirectories(directory), mix.tls())) {
      try {
        overload(cluster, mix, report);
      } finally {
        // The end of a member explains any other failure, so it takes that one's place.
        cluster.assertAllSurvived();
      }
      report.add("passed");
    } catch (Exception | AssertionError failure) {
      report.add("FAILED");
      throw new AssertionError(
          "%s%nRepeat it with: make suite NAME=test-overload SEED=%d%n%s"
              .formatted(mix, mix.seed(), failure),
          failure);
    } finally {
      System.out.println(
          "test-overload: "
              + report.stream().map(Object::toString).collect(Collectors.joining(" | ")));
      keepLogsAndRemove(directory);
    }
  }

  private static void overload(Cluster cluster, Mix mix, List<Object> report)
      throws IOException, InterruptedException, ExecutionException {
    cluster.fill(mix.data());
    for (int id = 1; id <= MessageFiller.LEASES; id++) {
      var _ =
          LeaseGrpc.newBlockingStub(cluster.channel(Role.LEADER))
              .withDeadlineAfter(Cluster.LIMIT)
              .leaseGrant(
                  LeaseGrantRequest.newBuilder()
                      .setID(id)
                      .setTTL(MessageFiller.LEASE_SECONDS)
                      .build());
    }
    if (mix.users()) {
      cluster.enableUsers();
    }
    var probes = new Probes(cluster);
    try (probes;
        var load = new Load(cluster, mix)) {
      report.addAll(List.of(load, probes));
      long end = System.nanoTime() + mix.length().toNanos();
      if (mix.pause().isPresent()) {
        pause(cluster, probes, mix.pause().get());
      }
      cluster.anyEndsWithin(Duration.ofNanos(end - System.nanoTime()));
    }
    cluster.assertAllSurvived();
    cluster.assertNoElection();
    probes.assertNoneIsLost();
    probes.assertAllSucceeded();
    cluster.disconnectAndAwaitNoLeftovers();
  }

  private static void pause(Cluster cluster, Probes probes, Mix.Pause pause)
      throws IOException, InterruptedException {
    cluster.anyEndsWithin(pause.at());
    probes.excuse(pause.member());
    cluster.node(pause.member()).pause();
    cluster.anyEndsWithin(pause.length());
    cluster.node(pause.member()).resume();
    // A member answers a put when it has applied it, and with it everything that it missed.
    cluster.awaitCaughtUp(pause.member());
    probes.endExcuse(pause.member());
  }

  /** The data of a long run's seeds would fill the disk. */
  private static void keepLogsAndRemove(Path directory) throws IOException {
    Path kept =
        Files.createDirectories(Path.of("target", "overload").resolve(directory.getFileName()));
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, "*.log")) {
      for (Path log : logs) {
        Files.copy(log, kept.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
