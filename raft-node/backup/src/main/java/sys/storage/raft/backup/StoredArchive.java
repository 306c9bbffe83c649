package sys.storage.raft.backup;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.admin.inspection.Archive;
import sys.storage.raft.engine.admin.inspection.ChangeQuery;
import sys.storage.raft.engine.admin.inspection.Moment;
import sys.storage.raft.engine.admin.inspection.Pages;
import sys.storage.raft.engine.admin.inspection.PastKeys;
import sys.storage.raft.engine.admin.inspection.TimeText;
import sys.storage.raft.engine.state.auth.ReadableRanges;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.etcd.api.KeysRequest;
import sys.storage.raft.etcd.api.KeysResponse;
import sys.storage.raft.etcd.api.LocateResponse.Recognition;

/**
 * The archive in a directory or a bucket.
 *
 * @param name a folder, or a backup, which stands for all files of its owner
 */
record StoredArchive(BackupStoreOptions place, String name, TimeText times) implements Archive {
  private static final Path WORK = Path.of(System.getProperty("java.io.tmpdir"));

  private List<Manifest> backups(BackupStore store) throws IOException {
    BackupFolder folder = BackupFolder.read(store, BackupFolder.of(name));
    List<Manifest> backups = folder.startingPoints(folder.ownerOf(name));
    if (backups.isEmpty()) {
      throw new UnusableBackupException(
          "%s has no backup in %s: check --store and --backup. raft-node backups lists the folders"
              .formatted(store.describe(), BackupFolder.of(name)));
    }
    return backups;
  }

  @Override
  public void requireCluster(UUID id) throws IOException {
    try (BackupStore store = place.open()) {
      if (!backups(store).getLast().clusterId().equals(id)) {
        throw new UnusableBackupException(
            "%s is the archive of another cluster: pass the folder %s"
                .formatted(name, BackupFolder.name("NAME", id)));
      }
    }
  }

  @Override
  public Archive provenBy(Witness cluster, Consumer<String> warnings)
      throws IOException, InterruptedException {
    try (BackupStore store = place.open()) {
      List<Manifest> writers = newestOfEachOwner(store);
      for (Manifest newest : writers) {
        var chain = new ArchiveChain(store, newest);
        var _ = chain.follow(_ -> true);
        Recognition found = cluster.recognize(chain.reached());
        if (found == Recognition.OWN_HISTORY) {
          return new StoredArchive(place, newest.name(), times);
        }
        if (namesBackup()) {
          warnings.accept("Warning: %s. It may be that of a copy.".formatted(doubt(found)));
          return this;
        }
        if (writers.size() == 1) {
          throw ambiguous(doubt(found), writers);
        }
      }
      throw ambiguous(
          "the running cluster's log confirms none of the histories in " + name, writers);
    }
  }

  private String doubt(Recognition found) {
    return switch (found) {
      case OTHER_HISTORY ->
          "the archive %s ends with writes that the running cluster does not have".formatted(name);
      default ->
          "the archive %s ends too long ago for the running cluster to confirm it".formatted(name);
    };
  }

  @Override
  public void requireOneHistory() throws IOException {
    try (BackupStore store = place.open()) {
      List<Manifest> writers = newestOfEachOwner(store);
      if (writers.size() > 1) {
        throw ambiguous("several clusters have written to " + name, writers);
      }
    }
  }

  private boolean namesBackup() {
    return name.contains("/") && !name.endsWith("/");
  }

  /** The newest comes first. Backups without an owner belong to any of the others. */
  private List<Manifest> newestOfEachOwner(BackupStore store) throws IOException {
    BackupFolder folder = BackupFolder.read(store, BackupFolder.of(name));
    List<Manifest> all = backups(store);
    if (namesBackup() && folder.backups().stream().noneMatch(it -> it.name().equals(name))) {
      throw new UnusableBackupException("%s has no backup %s".formatted(store.describe(), name));
    }
    List<Manifest> newest =
        folder.ownedBy(folder.ownerOf(name)).reversed().stream()
            .map(Manifest::owner)
            .filter(owner -> !owner.equals(Owner.NONE))
            .distinct()
            .map(owner -> folder.startingPoints(owner).getLast())
            .distinct()
            .toList();
    return newest.isEmpty() ? List.of(all.getLast()) : newest;
  }

  private UnusableBackupException ambiguous(String why, List<Manifest> writers) {
    return new UnusableBackupException(
        "%s. A cluster on copied volumes writes to the same folder. If you know which history you want, name one of its backups: %s"
            .formatted(
                why,
                writers.stream()
                    .map(it -> "--backup %s (%s)".formatted(it.name(), describe(it)))
                    .collect(Collectors.joining(" or "))));
  }

  /** A rollback of the volumes makes the archiver begin anew, and so does a gap. */
  private static Optional<String> earlierHistory(Manifest start, List<Manifest> backups) {
    return Optional.of(
            "Warning: the archive has begun anew since then. If the volumes were rolled back, these revisions name other writes in the running cluster.")
        .filter(_ -> start.history().orElse(0L) < backups.getLast().history().orElse(0L));
  }

  private static PointInTimeOptions options(Moment moment) {
    return switch (moment) {
      case Moment.Time(Instant time) -> new PointInTimeOptions(Optional.empty(), Optional.of(time));
      case Moment.Revision(long number) ->
          new PointInTimeOptions(Optional.of(EtcdRevisions.fromEtcd(number)), Optional.empty());
    };
  }

  private String describe(Manifest backup) {
    return "revision %d, as of %s"
        .formatted(EtcdRevisions.toEtcd(backup.revision()), times.format(backup.taken()));
  }

  @Override
  public PastKeys load(Moment moment, Consumer<String> warnings)
      throws IOException, InterruptedException {
    PointInTimeOptions wanted = options(moment);
    try (BackupStore store = place.open()) {
      List<Manifest> backups = backups(store);
      Manifest oldest = backups.getFirst();
      if (!wanted.isReachedFrom(oldest)) {
        throw new UnusableBackupException(
            "%s is no longer there: the archive begins at %s"
                .formatted(moment.describe(times), describe(oldest)));
      }
      PointInTimeState past = PointInTimeState.at(store, name, wanted, WORK);
      if (past.endsEarly()) {
        try (past) {
          throw new UnusableBackupException(
              past.report().warning().orElseThrow()
                  + ". Wait for the archive, or choose an earlier time");
        }
      }
      past.report().warning().ifPresent(text -> warnings.accept("Warning: " + text + "."));
      earlierHistory(past.backup(), backups).ifPresent(warnings);
      return new Loaded(
          past, EtcdRevisions.toEtcd(wanted.revision().orElse(past.state().revision())));
    }
  }

  private record Loaded(PointInTimeState past, long revision) implements PastKeys {
    @Override
    public KeysResponse read(KeysRequest request) throws IOException {
      try {
        return Pages.keys(past.state(), request, ReadableRanges.ALL);
      } catch (EtcdFailure e) {
        throw new IOException(
            "the archived log skips revision %d: choose one that raft-node changes lists"
                .formatted(revision),
            e);
      }
    }

    @Override
    public void close() {
      past.close();
    }
  }

  @Override
  public OptionalLong list(ChangeQuery query, ChangeQuery.Listener listener)
      throws IOException, InterruptedException {
    try (BackupStore store = place.open()) {
      List<Manifest> backups = backups(store);
      listener.note(
          "The archive begins at %s. It names users only while authentication was on, and no addresses."
              .formatted(describe(backups.getFirst())));
      Manifest start =
          backups.reversed().stream()
              .filter(options(query.after())::isReachedFrom)
              .findFirst()
              .orElse(backups.getFirst());
      earlierHistory(start, backups).ifPresent(listener::note);
      while (true) {
        OptionalLong end = replay(store, start, query, listener);
        Optional<Manifest> beyond =
            backups.stream()
                .skip(backups.indexOf(start) + 1L)
                .filter(it -> EtcdRevisions.toEtcd(it.revision()) > end.orElse(Long.MAX_VALUE))
                .findFirst();
        if (beyond.isEmpty()) {
          return end;
        }
        start = beyond.get();
        listener.gap(
            "The archive lacks the changes after revision %d, up to %s."
                .formatted(end.orElseThrow(), describe(start)));
      }
    }
  }

  private static OptionalLong replay(
      BackupStore store, Manifest start, ChangeQuery query, ChangeQuery.Listener listener)
      throws IOException, InterruptedException {
    try (var past = PointInTimeState.at(store, start.name(), new PointInTimeOptions(), WORK)) {
      var replay = new ChangeReplay(past.state(), query, listener);
      var chain = new ArchiveChain(store, start);
      if (!chain.follow(file -> file.read(store, replay::execute))) {
        return OptionalLong.empty();
      }
      try {
        chain.requireNoDamage();
      } catch (UnusableBackupException e) {
        listener.gap(e.getMessage() + ".");
      }
      return OptionalLong.of(EtcdRevisions.toEtcd(past.state().revision()));
    } catch (UncheckedIOException e) {
      throw new IOException(Throwables.getRootCause(e).getMessage(), e);
    }
  }
}
