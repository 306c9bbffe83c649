package sys.storage.raft.backup;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.client.Json;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;

/** Lists what can be restored from a store. */
@Command(
    name = "backups",
    mixinStandardHelpOptions = true,
    description = {
      "Lists the clusters in a directory or a bucket, with their backups and the times that can be restored.",
      "The command needs no running cluster and no key. The archive may reach up to 15 s further than it says."
    },
    sortOptions = false)
final class ListBackupsCommand implements Callable<Integer> {

  private static final int FAILED = 1;
  private static final String ROW = "  %-40s %-21s %13s %12s  %s";

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private BackupStoreOptions destination = new BackupStoreOptions();

  @Option(names = "--json", description = "Prints one JSON object for each folder.")
  private boolean json;

  @Parameters(
      paramLabel = "CLUSTER",
      arity = "0..1",
      description = "Lists only the clusters with this name, or only this folder.")
  private Optional<String> only = Optional.empty();

  record Folder(
      String cluster,
      String folder,
      List<Times> restorable,
      List<Backup> backups,
      List<String> problems) {}

  record Times(String from, String until) {}

  /**
   * @param key the start of the public key; empty if the backup is not encrypted
   */
  record Backup(
      String name,
      String takenAt,
      long etcdRevision,
      long sizeBytes,
      String key,
      boolean confirmed) {}

  @Override
  public Integer call() {
    try (BackupStore store = destination.open()) {
      List<String> names =
          BackupFolder.all(store).stream()
              .filter(it ->
                  only.map(name -> name.equals(it) || name.equals(BackupFolder.cluster(it)))
                      .orElse(true))
              .toList();
      if (names.isEmpty()) {
        throw new IOException(
            "%s has no backups%s: check --store, which must end before the clusters' folders"
                .formatted(store.describe(), only.map(" of "::concat).orElse("")));
      }
      for (String name : names) {
        Folder folder = describe(name, RestorableTimes.of(store, name));
        spec.commandLine()
            .getOut()
            .println(json ? Json.MAPPER.writeValueAsString(folder) : text(folder));
      }
      return 0;
    } catch (IOException e) {
      spec.commandLine().getErr().println(e.getMessage());
      return FAILED;
    }
  }

  private static Folder describe(String name, RestorableTimes times) {
    return new Folder(
        BackupFolder.cluster(name),
        name,
        times.spans().stream()
            .map(it -> new Times(it.from().toString(), it.until().toString()))
            .toList(),
        times.folder().backups().stream()
            .map(it ->
                new Backup(
                    it.name(),
                    it.takenAt(),
                    EtcdRevisions.toEtcd(it.revision()),
                    it.sizeBytes(),
                    it.key().orElse(""),
                    it.confirmed()))
            .toList(),
        times.folder().problems());
  }

  private static String text(Folder folder) {
    var lines =
        new StringJoiner("\n")
            .add("Cluster %s, in the folder %s".formatted(folder.cluster(), folder.folder()));
    folder.restorable().stream()
        .filter(it -> !it.from().equals(it.until()))
        .forEach(it ->
            lines.add(
                "  Any time from %s until %s can be restored.".formatted(it.from(), it.until())));
    lines.add(ROW.formatted("BACKUP", "TAKEN", "ETCD REVISION", "BYTES", "KEY"));
    for (Backup it : folder.backups()) {
      lines.add(
          ROW.formatted(
              it.name().substring(it.name().indexOf('/') + 1),
              Instant.parse(it.takenAt()).truncatedTo(ChronoUnit.SECONDS),
              it.etcdRevision(),
              it.sizeBytes(),
              (it.key().isEmpty() ? "none" : it.key() + "...")
                  + (it.confirmed() ? "" : ", taken without a majority")));
    }
    folder.problems().forEach(it -> lines.add("  Warning: " + it));
    return lines.toString().replaceAll("[\\p{Cntrl}&&[^\n]]", "?");
  }
}
