package sys.storage.raft.backup;

import picocli.CommandLine.Option;

/**
 * Options that say whose files a command writes, and how long it keeps them. The operator passes
 * them as environment variables, which an earlier release ignores.
 */
final class RetentionOptions {

  @Option(
      names = "--keep-last",
      paramLabel = "NUMBER",
      defaultValue = "${env:RAFT_KEEP_LAST:-0}",
      description =
          "Number of scheduled backups of this cluster to keep. Environment variable: RAFT_KEEP_LAST.")
  private int keepLast;

  @Option(
      names = "--keep-days",
      paramLabel = "NUMBER",
      defaultValue = "${env:RAFT_KEEP_DAYS:-0}",
      description =
          "Number of days to keep scheduled backups. The newest one is always kept. Environment variable: RAFT_KEEP_DAYS.")
  private int keepDays;

  @Option(
      names = "--owner",
      paramLabel = "ID",
      defaultValue = "${env:RAFT_BACKUP_OWNER:-}",
      description =
          "Tells this cluster apart from a copy with the same cluster ID. Files of another owner are never deleted or continued. Environment variable: RAFT_BACKUP_OWNER.")
  private String owner = "";

  Retention retention(Retention.Series series) {
    return new Retention(keepLast, keepDays, series);
  }

  Owner owner() {
    return Owner.of(owner);
  }
}
