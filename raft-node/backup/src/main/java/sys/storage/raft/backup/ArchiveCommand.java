package sys.storage.raft.backup;

import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import sys.storage.raft.backup.store.BackupStore;

/** Archives the log of a running cluster until it is stopped. */
@Command(
    name = "archive",
    mixinStandardHelpOptions = true,
    description = {
      "Continuously copies the committed log of a running cluster to a directory or a bucket."
          + " The archive lags a few seconds behind the cluster. The command runs until it is stopped.",
      "With a backup and this log, raft-node send-backup --time and read-backup --time can recover any"
          + " point in time. The operator runs this command for spec.backup.archive."
    },
    sortOptions = false)
final class ArchiveCommand implements Callable<Integer> {

  private static final Logger log = LoggerFactory.getLogger(ArchiveCommand.class);
  private static final int FAILED = 1;

  private static final long LOOK_AGAIN_MILLIS = 500;

  private static final long LINGERING_MILLIS = 100;
  private static final long AFTER_FAILURE_MILLIS = 1_000;

  /** The process exits after failing for this long, so that the operator reports the cause. */
  private static final long LONGEST_TROUBLE_NANOS = 30_000_000_000L;

  /** A store that is silent for this long is reported within {@link #LONGEST_TROUBLE_NANOS}. */
  private static final Duration STORE_SILENCE = Duration.ofSeconds(10);

  private static final Duration UPKEEP_INTERVAL = Duration.ofMinutes(5);
  private static final int MERGED_FILES = 100;

  /** How long a shutdown waits for the last entries to reach the store. */
  private static final long LAST_WRITE_SECONDS = 4;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private BackupStoreOptions destination = new BackupStoreOptions();
  @Mixin private AdminApiOptions access = new AdminApiOptions();
  @Mixin private ResultReporter report = new ResultReporter();
  @Mixin private RetentionOptions keep = new RetentionOptions();

  @Option(
      names = "--member",
      paramLabel = "URL",
      required = true,
      description = "Admin API URL of a member, such as http://host:9090. Repeat for each member.")
  private List<URI> members = List.of();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      required = true,
      description = "Name of the cluster, used as the prefix of its folder names.")
  private String cluster = "";

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      defaultValue = "3",
      description = "Interval between archived log files. Default: ${DEFAULT-VALUE}")
  private int interval;

  @Option(
      names = "--backup-interval",
      paramLabel = "HOURS",
      defaultValue = "${env:RAFT_BACKUP_INTERVAL_HOURS:-0}",
      description =
          "Takes a backup this often, and applies --keep-last and --keep-days to these backups. Use it if no schedule takes backups, because the log would otherwise never expire. Environment variable: RAFT_BACKUP_INTERVAL_HOURS.")
  private int backupHours;

  @Option(
      names = "--id",
      paramLabel = "ID",
      defaultValue = "${env:RAFT_ARCHIVER_ID:-}",
      description =
          "Members show this ID in their status, with the archive's progress. Environment variable: RAFT_ARCHIVER_ID.")
  private String id = "";

  /** Only the operator sets this, because Kubernetes stops its pod together with the members'. */
  @Option(names = "--linger", hidden = true, defaultValue = "${env:RAFT_ARCHIVE_LINGER_SECONDS:-0}")
  private int lingerSeconds;

  private final CountDownLatch asked = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);

  @Override
  public Integer call() throws InterruptedException {
    if (interval < 1) {
      throw new ParameterException(spec.commandLine(), "--interval must be at least 1");
    }
    Runtime.getRuntime().addShutdownHook(new Thread(this::end, "end"));
    try (MemberAdminClient calls = access.open();
        BackupStore store = destination.open(STORE_SILENCE)) {
      var options =
          new ArchiveOptions(
              cluster,
              members.stream().map(URI::toString).toList(),
              keep.owner(),
              id,
              Duration.ofSeconds(interval),
              BackupTaker.Quorum.USUAL_PATIENCE);
      var archive = new LogArchiver(calls, store, Clock.systemUTC(), options);
      Thread.ofPlatform().name("upkeep").daemon().start(() -> keepUp(archive, options));
      long pauseMillis = 0;
      long workedNanos = System.nanoTime();
      while (!asked.await(pauseMillis, TimeUnit.MILLISECONDS)) {
        try {
          pauseMillis = archive.work() ? 0 : LOOK_AGAIN_MILLIS;
          workedNanos = System.nanoTime();
        } catch (IOException e) {
          log.warn("archiving is stalled after entry {}: {}", archive.position(), e.getMessage());
          if (System.nanoTime() - workedNanos > LONGEST_TROUBLE_NANOS) {
            throw e;
          }
          pauseMillis = AFTER_FAILURE_MILLIS;
        }
      }
      linger(archive);
      archive.flush();
      return 0;
    } catch (IOException e) {
      report.failed(spec.commandLine().getErr(), e);
      return FAILED;
    } finally {
      asked.countDown();
      ended.countDown();
    }
  }

  /** Members that were told to stop still acknowledge writes for some seconds. */
  private void linger(LogArchiver archive) throws InterruptedException {
    long began = System.nanoTime();
    int failures = 0;
    // After one failure, another member may still have later entries.
    while (failures < members.size()
        && System.nanoTime() - began < TimeUnit.SECONDS.toNanos(lingerSeconds)) {
      try {
        Thread.sleep(archive.work() ? 0 : LINGERING_MILLIS);
        failures = 0;
      } catch (IOException e) {
        log.info("nothing is archived after entry {}: {}", archive.position(), e.getMessage());
        failures++;
      }
    }
  }

  private void keepUp(LogArchiver archive, ArchiveOptions options) {
    Retention retention =
        keep.retention(backupHours > 0 ? Retention.Series.BY_ARCHIVER : Retention.Series.SCHEDULED);
    try {
      Duration pause = Duration.ZERO;
      while (!asked.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
        Optional<String> folder = archive.folder();
        if (folder.isPresent()) {
          keepUp(folder.get(), options, retention);
        }
        pause = folder.isPresent() ? UPKEEP_INTERVAL : Duration.ofMillis(LOOK_AGAIN_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Opens its own connections, because neither the client nor the store is thread-safe. */
  private void keepUp(String folder, ArchiveOptions options, Retention retention)
      throws InterruptedException {
    try (MemberAdminClient calls = access.open();
        BackupStore store = destination.open()) {
      new ArchiveUpkeep(
              calls,
              store,
              Clock.systemUTC(),
              options,
              retention,
              Duration.ofHours(backupHours),
              MERGED_FILES)
          .run(folder);
    } catch (IOException e) {
      log.warn("cannot merge or delete archived files yet: {}", e.getMessage());
    }
  }

  private void end() {
    asked.countDown();
    try {
      var _ = ended.await(lingerSeconds + LAST_WRITE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
