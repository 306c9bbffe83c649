package sys.storage.harness.simulation.runs.standby;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.backup.ArchiveOptions;
import sys.storage.raft.backup.ArchiveUpkeep;
import sys.storage.raft.backup.BackupCleanup;
import sys.storage.raft.backup.BackupTaker;
import sys.storage.raft.backup.LogArchiver;
import sys.storage.raft.backup.Manifest;
import sys.storage.raft.backup.Owner;
import sys.storage.raft.backup.PointInTimeOptions;
import sys.storage.raft.backup.PointInTimeState;
import sys.storage.raft.backup.RestoreReport;
import sys.storage.raft.backup.Retention;
import sys.storage.raft.backup.UnusableBackupException;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.KeyedStore;
import sys.storage.raft.backup.store.PatientStore;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/**
 * Backs up the cluster of one region, archives its log, and tries restores. The real commands run
 * against a faulty destination.
 */
final class Backups implements AutoCloseable {

  private static final String NAME = "demo";
  private static final double FAULTS = 0.03;
  private static final int MERGED_FILES = 3;
  private static final int MOST_POLLS = 200;

  private final World world;
  private final Draws draws;
  private final Clients clients;
  private final Path directory;
  private final Retention retention;
  private final ArchiveOptions options;
  private final BackupJudge judge;
  private final Destination destination;
  private final AdminCalls calls;
  private final KeyChanges keys = new KeyChanges();

  /** The destination as the commands see it. */
  private final BackupStore store;

  private final boolean encrypts;

  /** Whether old files move to cold storage in this run. */
  private final boolean freezes;

  /** Whether files get damaged in this run. Nothing is promised about a damaged file's contents. */
  private final boolean damages;

  /** Times to which the current cluster could once be restored exactly. */
  private final Map<UUID, List<Instant>> reached = new HashMap<>();

  private LogArchiver archiver;
  private Optional<String> verified = Optional.empty();
  private int region;
  private int names;

  @FunctionalInterface
  private interface Command {
    void run() throws IOException, InterruptedException;
  }

  Backups(World world, Draws draws, Clients clients) {
    this.world = world;
    this.draws = draws;
    this.clients = clients;
    this.directory = temporaryDirectory();
    this.retention =
        new Retention(1 + draws.below(3), 0, draws.pick(List.of(Retention.Series.values())));
    this.options =
        new ArchiveOptions(
            NAME,
            AdminCalls.MEMBERS,
            draws.chance(0.5) ? Owner.NONE : Owner.of("uid"),
            "",
            Duration.ofMillis(draws.between(1, 600)),
            Duration.ZERO);
    this.damages = draws.chance(0.25);
    this.judge = new BackupJudge(world, retention, this::cluster);
    this.destination =
        new Destination(
            draws, world::now, (name, content) -> judge.stored(name, content, keys.current()));
    this.encrypts = draws.chance(0.25);
    this.freezes = draws.chance(0.25);
    boolean locks = draws.chance(0.25);
    if (locks) {
      destination.lockFor(Duration.ofSeconds(draws.pick(List.of(2, 10, 1_000))));
    }
    // Only buckets have locks. Without patience, the commands meet every fault themselves.
    this.store =
        new KeyedStore(
            locks ? new PatientStore(destination, Duration.ZERO) : destination, keys::current);
    this.calls = new AdminCalls(world, draws, this::cluster, directory);
    this.archiver = new LogArchiver(calls, store, world::now, options);
  }

  private static Path temporaryDirectory() {
    try {
      return Files.createTempDirectory("simulated-backups");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Cluster cluster() {
    return world.regions().get(region);
  }

  /** Continues with the cluster of another region. */
  void turnTo(Cluster next) {
    region = next.region();
    restartArchiver();
  }

  /** The entries that the archiver has read, but not stored, are lost. */
  void restartArchiver() {
    archiver = new LogArchiver(calls, store, world::now, options);
  }

  /** Does one random thing. Must not be called inside a call of a state machine. */
  void event() {
    int what = draws.below(100);
    if (what < 60) {
      attempt(this::archive);
    } else if (what < 68) {
      attempt(this::backUp);
    } else if (what < 75) {
      attempt(this::keepUp);
      destination.thawedFor(() -> checkPromises(/* allTimes= */ false));
    } else if (what < 80) {
      restartArchiver();
    } else if (what < 86) {
      calls.partition();
    } else if (what < 90) {
      calls.heal();
    } else if (what < 92 && damages) {
      destination.damageOne();
    } else if (what == 92 && encrypts) {
      keys.change();
    } else if (what == 93 && freezes) {
      destination.freeze(world.now().minusMillis(draws.below(3_000)));
    } else {
      restoreAnyMoment();
    }
  }

  private void attempt(Command command) {
    destination.behave(world.hasFaults() ? FAULTS : 0, () -> {});
    try {
      command.run();
    } catch (IOException _) {
      // A later attempt continues.
    } catch (InterruptedException impossible) {
      throw new IllegalStateException(impossible);
    } finally {
      destination.behave(0, () -> {});
    }
  }

  private void archive() throws IOException, InterruptedException {
    for (int polls = 0; polls < MOST_POLLS && archiver.work(); polls++) {
      world.pass(1);
    }
  }

  private void backUp() throws IOException, InterruptedException {
    boolean scheduled = retention.series() == Retention.Series.SCHEDULED && draws.chance(0.7);
    var quorum = new BackupTaker.Quorum(Duration.ZERO, !scheduled && draws.chance(0.3));
    String name = "backup-" + names++;
    var cleanup =
        new BackupCleanup(
            store, retention, options.owner(), Set.copyOf(verified.stream().toList()), world::now);
    BackupTaker.Preparation cleanUp = scheduled ? cleanup::run : _ -> {};
    long acknowledged = cluster().commitIndex();
    Manifest made =
        new BackupTaker(calls, store, world::now)
            .make(
                new BackupTaker.Order(NAME, name, name, scheduled, options.owner(), quorum, false),
                options.members(),
                new TransferThrottle(TransferThrottle.UNLIMITED),
                cleanUp);
    judge.backedUp(made, acknowledged, quorum.isOptional());
    cleanUp.prepare(folder());
    if (draws.chance(0.3)) {
      verified = Optional.of(made.name());
    }
  }

  private String folder() {
    return NAME + "-" + cluster().id().toString().substring(0, 8);
  }

  /** The archiver keeps working meanwhile, as it does on its own thread. */
  private void keepUp() throws IOException, InterruptedException {
    destination.behave(FAULTS, this::archiveMeanwhile);
    new ArchiveUpkeep(
            calls, store, world::now, options, retention, Duration.ofSeconds(3), MERGED_FILES)
        .run(folder());
  }

  private void archiveMeanwhile() {
    if (draws.chance(0.05)) {
      write();
      attempt(this::archive);
      destination.behave(FAULTS, this::archiveMeanwhile);
    }
  }

  private void write() {
    world.pass(1);
    clients.send(cluster());
    cluster().commit();
  }

  private void checkPromises(boolean allTimes) {
    if (damages) {
      return;
    }
    List<Manifest> promised = judge.promisedBackups();
    Stream.concat(promised.stream().map(Manifest::name), verified.stream())
        .forEach(name -> judge.requireKept(destination.has(name + ".snapshot"), name));
    List<Instant> times =
        reachedTimes().stream()
            .filter(time -> !promised.isEmpty() && !time.isBefore(promised.getFirst().taken()))
            .toList();
    for (Instant time : allTimes || times.isEmpty() ? times : List.of(draws.pick(times))) {
      Optional<RestoreReport> report = restore(Optional.empty(), Optional.of(time));
      judge.requireKept(
          isExact(report), "the state at %s (the restore gives %s)".formatted(time, report));
      world.meet(Rare.RESTORE_REPEATED_AFTER_RETENTION);
    }
  }

  private List<Instant> reachedTimes() {
    return reached.computeIfAbsent(cluster().id(), _ -> new ArrayList<>());
  }

  private static boolean isExact(Optional<RestoreReport> report) {
    return report.filter(it -> it.warning().isEmpty()).isPresent();
  }

  private void restoreAnyMoment() {
    if (draws.chance(0.2)) {
      long revision = Math.max(0, cluster().state().revision() - draws.below(20));
      var _ = restore(Optional.of(revision), Optional.empty());
      return;
    }
    Instant time = world.now().minusMillis(draws.chance(0.3) ? 0 : draws.below(8_000));
    restore(Optional.empty(), Optional.of(time))
        .filter(this::endsAfterItsBackup)
        .map(report -> Instant.parse(report.time()))
        .ifPresent(reachedTimes()::add);
  }

  private boolean endsAfterItsBackup(RestoreReport report) {
    return judge.backups().stream()
        .anyMatch(backup ->
            backup.name().equals(report.backup())
                && backup.taken().isBefore(Instant.parse(report.time())));
  }

  /** Returns empty if the restore is refused. */
  private Optional<RestoreReport> restore(Optional<Long> revision, Optional<Instant> time) {
    try (PointInTimeState past =
        PointInTimeState.at(store, folder(), new PointInTimeOptions(revision, time), directory)) {
      judge.restored(past, revision, time);
      return Optional.of(past.report());
    } catch (UnusableBackupException _) {
      return Optional.empty();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Without faults, the archive must catch up, whatever has happened before. */
  void settle() {
    calls.heal();
    cluster().members().forEach(Member::catchUp);
    if (damages || freezes) {
      requireBackup(Duration.ZERO);
    }
    attempt(this::archive);
    write();
    world.pass(1);
    attempt(this::archive);
    attempt(archiver::flush);
    Optional<RestoreReport> report = restore(Optional.empty(), Optional.of(world.now()));
    world.require(
        isExact(report), "ArchivesCatchUp", () -> "a restore to the present gives " + report);
    destination.thawedFor(() -> checkPromises(/* allTimes= */ true));
    destination.lockFor(Duration.ZERO);
    requireBackup(Duration.ofDays(2));
    if (!damages) {
      judge.requireNothingUnfinished(destination.names(), folder());
    }
  }

  private void requireBackup(Duration later) {
    String name = "backup-" + names++;
    var quorum = new BackupTaker.Quorum(Duration.ZERO, /* isOptional= */ false);
    try {
      var _ =
          new BackupTaker(calls, store, InstantSource.offset(world::now, later))
              .make(
                  new BackupTaker.Order(NAME, name, name, false, options.owner(), quorum, false),
                  options.members(),
                  new TransferThrottle(TransferThrottle.UNLIMITED),
                  _ -> {});
    } catch (IOException e) {
      throw world.violation("OldFilesStopNoBackup", String.valueOf(e.getMessage()));
    } catch (InterruptedException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public void close() {
    try {
      Files.deleteIfExists(directory.resolve("snapshot"));
      Files.delete(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
