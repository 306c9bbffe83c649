package sys.storage.raft.backup;

import java.util.List;
import picocli.CommandLine;

/** The subcommands of this package. A process that only starts a member need not load them. */
public final class BackupCommands {

  private static final List<String> NAMES =
      List.of("backup", "backups", "send-backup", "try-backup", "archive", "read-backup");

  private BackupCommands() {}

  /** Adds the subcommands only if an argument names one of them. */
  public static void addTo(CommandLine program, String... arguments) {
    if (List.of(arguments).stream().anyMatch(NAMES::contains)) {
      program
          .addSubcommand(BackupCommand.class)
          .addSubcommand(ListBackupsCommand.class)
          .addSubcommand(SendBackupCommand.class)
          .addSubcommand(TryBackupCommand.class)
          .addSubcommand(ArchiveCommand.class)
          .addSubcommand(ReadBackupCommand.class);
    }
  }
}
