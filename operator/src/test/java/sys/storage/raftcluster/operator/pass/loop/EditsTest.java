package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.raftcluster.operator.edits.BackupStory;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.GrantStory;
import sys.storage.raftcluster.operator.edits.Story;
import sys.storage.raftcluster.operator.edits.UserStory;
import sys.storage.raftcluster.operator.model.Broken;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;
import sys.storage.raftcluster.operator.pass.act.KubernetesWrites;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * Whatever others do to the objects of a cluster, and whatever becomes of the operator's calls: the
 * cluster becomes what was asked for, or its status names what keeps it from that. {@code make
 * test-edits SEQUENCES=n} runs it at length, each time with other edits.
 */
@Tag("long")
class EditsTest {

  private static final long SEED = Long.getLong("edits.seed", 1);
  private static final int SEQUENCES = Integer.getInteger("edits.sequences", 12);

  /** How many chapters one cluster lives through before the next one begins. */
  private static final int CHAPTERS = Math.clamp(SEQUENCES, 1, 50);

  private static ResourceTypes types;

  @BeforeAll
  static void readTheDefinition() throws IOException {
    types = TestOperator.types();
  }

  @Test
  void aClusterConvergesOrSaysWhy(@TempDir Path volumes)
      throws InterruptedException, ExecutionException {
    List<Future<Integer>> books = new ArrayList<>();
    try (var threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      for (int book = 0; book < Math.max(1, SEQUENCES / CHAPTERS); book++) {
        long seed = SEED + book;
        books.add(threads.submit(() -> play(volumes, seed, CHAPTERS, EditsTest::writes)));
      }
      int passes = 0;
      for (Future<Integer> book : books) {
        try {
          passes += book.get();
        } catch (ExecutionException e) {
          threads.shutdownNow();
          throw e;
        }
      }
      System.out.printf(
          "edits: %,d sequences, %,d passes, each cluster converged or said why%n",
          books.size() * CHAPTERS, passes);
    }
  }

  @Test
  void aMoveOfStorageConvergesOrSaysWhy(@TempDir Path volumes) throws InterruptedException {
    for (long seed = SEED; seed < SEED + Math.ceilDiv(SEQUENCES, 6); seed++) {
      var story = new Story(cluster(volumes, EditsTest::writes), seed);
      try {
        story.begin();
        story.chapterDuringMove();
      } catch (RuntimeException | Broken e) {
        throw new IllegalStateException(
            "make suite NAME=test-edits SEED=%d SEQUENCES=1".formatted(seed), e);
      }
    }
  }

  @Test
  void aTrueBackupConditionHasItsEvidence() {
    var story = new BackupStory();
    int stories = Math.ceilDiv(SEQUENCES, BackupStory.CHAPTERS);
    for (long seed = SEED; seed < SEED + stories; seed++) {
      try {
        story.play(seed);
      } catch (RuntimeException | Broken e) {
        throw new IllegalStateException(
            "make suite NAME=test-edits SEED=%d SEQUENCES=1".formatted(seed), e);
      }
    }
    System.out.printf(
        "edits: %,d seeds with backups, each true condition had its evidence%n", stories);
  }

  @Test
  void aUserIsReadyOnlyIfItCanLogIn(@TempDir Path volumes) throws Exception {
    for (long seed = SEED; seed < SEED + Math.ceilDiv(SEQUENCES, 100); seed++) {
      try (var story = new UserStory(volumes, types, seed)) {
        story.begin();
        for (int chapter = 0; chapter < 20; chapter++) {
          story.chapter();
        }
      } catch (RuntimeException | AssertionError e) {
        throw new IllegalStateException(
            "make suite NAME=test-edits SEED=%d SEQUENCES=1".formatted(seed), e);
      }
    }
  }

  @Test
  void aUsersCertificateIsRenewedWithoutAGap(@TempDir Path volumes) throws Exception {
    try (var story = new UserStory(volumes, types, SEED)) {
      story.begin();
      story.renewCertificates();
    }
  }

  @Test
  void aLoginIsExactlyWhatItsRaftUserSays(@TempDir Path volumes) throws Exception {
    try (var story = new UserStory(volumes, types, SEED)) {
      story.begin();
      story.changeLoginsDespiteObstacles();
    }
  }

  @Test
  void aSecretThatCannotBeWrittenCausesNoEndlessWrites(@TempDir Path volumes) throws Exception {
    try (var story = new UserStory(volumes, types, SEED)) {
      story.begin();
      story.refuseASecret();
    }
  }

  @Test
  void noTeamReachesBeyondItsGrant(@TempDir Path volumes) throws Exception {
    for (long seed = SEED; seed < SEED + Math.ceilDiv(SEQUENCES, 100); seed++) {
      try (var story = new GrantStory(volumes, types, seed)) {
        for (int chapter = 0; chapter < 20; chapter++) {
          story.chapter();
        }
      } catch (RuntimeException | AssertionError e) {
        throw new IllegalStateException(
            "make suite NAME=test-edits SEED=%d SEQUENCES=1".formatted(seed), e);
      }
    }
  }

  @Test
  void teamsKeepTheirPasswordsWhenTheClusterIsRestored(@TempDir Path volumes) throws Exception {
    try (var story = new GrantStory(volumes, types, SEED)) {
      story.loseAndRestoreTheCluster();
    }
  }

  @Test
  void aGrantForAnUnwatchedNamespaceIsReported(@TempDir Path volumes) throws Exception {
    try (var story = new GrantStory(volumes, types, SEED)) {
      story.watchOnlyOneTeam();
    }
  }

  @Test
  void aTeamCannotFillTheAccounts(@TempDir Path volumes) throws Exception {
    try (var story = new GrantStory(volumes, types, SEED)) {
      story.createTooManyUsers();
    }
  }

  @Test
  void aRepairThatIsNotMadeIsNoticed(@TempDir Path volumes) {
    assertThatThrownBy(() -> play(volumes, 3, 200, EditsTest::writesThatLeaveServicesAsTheyAre))
        .hasRootCauseInstanceOf(Broken.class)
        .rootCause()
        .hasMessageContainingAll("FieldIgnored", "reverting the service");
  }

  @FunctionalInterface
  private interface Writers {
    KubernetesWrites make(KubernetesClient client, Clock clock);
  }

  private static EditedCluster cluster(Path volumes, Writers writers) {
    return new EditedCluster(
        volumes,
        types,
        (client, nodes, clock) -> TestOperator.of(writers.make(client, clock), nodes, clock));
  }

  private static int play(Path volumes, long seed, int chapters, Writers writers)
      throws InterruptedException {
    EditedCluster cluster = cluster(volumes, writers);
    var story = new Story(cluster, seed);
    for (int chapter = 0; chapter < chapters; chapter++) {
      try {
        if (chapter == 0) {
          story.begin();
        }
        story.chapter();
      } catch (RuntimeException | Broken e) {
        throw new IllegalStateException(
            "make suite NAME=test-edits SEED=%d SEQUENCES=%d".formatted(seed, CHAPTERS), e);
      }
    }
    return cluster.passes();
  }

  private static KubernetesWrites writes(KubernetesClient client, Clock clock) {
    return new ApiServerWrites(client, clock);
  }

  private static KubernetesWrites writesThatLeaveServicesAsTheyAre(
      KubernetesClient client, Clock clock) {
    KubernetesWrites whole = writes(client, clock);
    return (KubernetesWrites)
        Proxy.newProxyInstance(
            KubernetesWrites.class.getClassLoader(),
            new Class<?>[] {KubernetesWrites.class},
            (_, method, arguments) -> {
              boolean repair =
                  method.getName().equals("apply")
                      && (arguments[1] == ManagedObject.CLIENT_SERVICE
                          || arguments[1] == ManagedObject.PEER_SERVICE)
                      && !Optional.empty().equals(arguments[4]);
              try {
                return repair ? null : method.invoke(whole, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
