package sys.storage.raft.backup;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;
import sys.storage.raft.engine.admin.inspection.Archive;
import sys.storage.raft.engine.admin.inspection.TimeText;

/** The flags with which {@code changes} and {@code rewind} read the archived log. */
public final class ArchiveFlags implements Archive.Flags {

  @ArgGroup(
      exclusive = false,
      heading = "%nTo read the archived log, with as much memory as a member needs:%n")
  private @Nullable Place place;

  private static final class Place {
    @ArgGroup(exclusive = false, multiplicity = "1")
    private BackupStoreOptions store = new BackupStoreOptions();

    @Option(
        names = "--backup",
        paramLabel = "FOLDER",
        required = true,
        description = "The cluster's folder in the store, or the name of one of its backups.")
    private String backup = "";
  }

  @Override
  public Optional<Archive> archive(TimeText times) {
    return Optional.ofNullable(place).map(it -> new StoredArchive(it.store, it.backup, times));
  }
}
