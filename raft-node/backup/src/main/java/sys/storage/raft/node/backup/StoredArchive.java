package sys.storage.raft.node.backup;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import sys.storage.raft.etcd.api.KeysRequest;
import sys.storage.raft.etcd.api.KeysResponse;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.inspection.Archive;
import sys.storage.raft.node.inspection.ChangeQuery;
import sys.storage.raft.node.inspection.Moment;
import sys.storage.raft.node.inspection.Pages;
import sys.storage.raft.node.inspection.PastKeys;
import sys.storage.raft.node.inspection.TimeText;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.etcd.EtcdRevisions;

/** The archive in a directory or a bucket. */
record StoredArchive(BackupStoreOptions place, String name, TimeText times) implements Archive {
  private static final Path WORK = Path.of(System.getProperty("java.io.tmpdir"));

  private List<Manifest> backups(BackupStore store) throws IOException {
    BackupFolder folder = BackupFolder.read(store, BackupFolder.of(name));
    List<Manifest> backups = folder.startingPoints(folder.ownerOf(name));
    if (backups.isEmpty()) {
      throw new UnusableBackupException(
          "%s has no backup in %s: check --store and --backup"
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
  public PastKeys load(Moment moment) throws IOException, InterruptedException {
    PointInTimeOptions wanted = options(moment);
    try (BackupStore store = place.open()) {
      Manifest oldest = backups(store).getFirst();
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
      return new Loaded(
          past, EtcdRevisions.toEtcd(wanted.revision().orElse(past.state().revision())));
    }
  }

  private record Loaded(PointInTimeState past, long revision) implements PastKeys {
    @Override
    public KeysResponse read(KeysRequest request) throws IOException {
      try {
        return Pages.keys(past.state(), request);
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
        listener.note(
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
        listener.note(e.getMessage() + ".");
      }
      return OptionalLong.of(EtcdRevisions.toEtcd(past.state().revision()));
    } catch (UncheckedIOException e) {
      throw new IOException(Throwables.getRootCause(e).getMessage(), e);
    }
  }
}
