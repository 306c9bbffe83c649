package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BackupFolderTest {

  private static Manifest backup(long index, boolean confirmed) {
    return new Manifest(
        Manifest.FORMAT,
        "demo-1/" + index,
        "order",
        new UUID(0, 1),
        "n0",
        index,
        index,
        Instant.EPOCH.toString(),
        false,
        1,
        "",
        1,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(!confirmed),
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void anUnconfirmedBackupIsAStartingPointOnlyIfItIsAhead() {
    var folder =
        new BackupFolder(
            List.of(backup(50, true), backup(3, false), backup(60, false), backup(7, true)),
            List.of(),
            Set.of(),
            List.of());

    assertThat(folder.startingPoints(Owner.NONE))
        .extracting(Manifest::index)
        .containsExactly(50L, 60L, 7L);
  }
}
