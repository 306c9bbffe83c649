package sys.storage.raft.node.backup;

import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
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
import sys.storage.raft.node.backup.store.BackupStore;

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

  private static final long AFTER_FAILURE_MILLIS = 1_000;

  /** The process exits after failing for this long, so that the operator reports the cause. */
  private static final long LONGEST_TROUBLE_NANOS = 30_000_000_000L;

  /** How long a shutdown waits for the last entries to reach the store. */
  private static final long LAST_WRITE_SECONDS = 4;

  @Spec private CommandSpec spec;
  @Mixin private BackupStoreOptions destination;
  @Mixin private AdminApiOptions access;
  @Mixin private ResultReporter report;

  @Option(
      names = "--member",
      paramLabel = "URL",
      required = true,
      description = "Admin API URL of a member, such as http://host:9090. Repeat for each member.")
  private List<URI> members;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      required = true,
      description = "Name of the cluster, used as the prefix of its folder names.")
  private String cluster;

  @Option(
      names = "--interval",
      paramLabel = "SECONDS",
      defaultValue = "3",
      description = "Interval between archived log files. Default: ${DEFAULT-VALUE}")
  private int interval;

  private final CountDownLatch asked = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);

  /** Called by picocli, which then sets the fields. */
  private ArchiveCommand() {
    spec = CommandSpec.create();
    destination = new BackupStoreOptions();
    access = new AdminApiOptions();
    report = new ResultReporter();
    members = List.of();
    cluster = "";
  }

  @Override
  public Integer call() throws InterruptedException {
    if (interval < 1) {
      throw new ParameterException(spec.commandLine(), "--interval must be at least 1");
    }
    Runtime.getRuntime().addShutdownHook(new Thread(this::end, "end"));
    try (MemberAdminClient calls = access.open();
        BackupStore store = destination.open()) {
      var archive =
          new LogArchiver(
              calls,
              store,
              Clock.systemUTC(),
              new LogArchiver.Options(cluster, members, Duration.ofSeconds(interval)));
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
      archive.write();
      return 0;
    } catch (IOException e) {
      report.failed(spec.commandLine().getErr(), e);
      return FAILED;
    } finally {
      ended.countDown();
    }
  }

  private void end() {
    asked.countDown();
    try {
      var unused = ended.await(LAST_WRITE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
