package sys.storage.harness.simulation.runs.standby;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.harness.simulation.display.picture.Standing;
import sys.storage.harness.simulation.runs.state.Replica;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.backup.BackupSource;
import sys.storage.raft.disk.LocalDisk;
import sys.storage.raft.engine.admin.export.ArchiverProgress;
import sys.storage.raft.engine.admin.export.ExportedSnapshot;
import sys.storage.raft.engine.admin.export.LogAnswer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.LogPageReader;
import sys.storage.raft.engine.admin.export.SnapshotOffer;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;
import sys.storage.raft.engine.storage.snapshot.StandaloneSnapshotFiles;

/** The admin API of one cluster's members, as backups and the archive call it. */
final class AdminCalls implements BackupSource {

  static final List<String> MEMBERS = List.of("first", "second", "third");

  private final World world;
  private final Draws draws;
  private final Supplier<Cluster> cluster;
  private final Path directory;
  private final Set<String> cutOff = new HashSet<>();
  private final Map<SnapshotOffer, byte[]> offered = new HashMap<>();

  /**
   * @param directory for temporary files
   */
  AdminCalls(World world, Draws draws, Supplier<Cluster> cluster, Path directory) {
    this.world = world;
    this.draws = draws;
    this.cluster = cluster;
    this.directory = directory;
  }

  /** Cuts random members off from their leader. They still answer calls. */
  void partition() {
    cutOff.clear();
    MEMBERS.stream().filter(_ -> draws.chance(0.3)).forEach(cutOff::add);
  }

  void heal() {
    cutOff.clear();
  }

  private Member member(String address) throws IOException {
    List<Member> members = cluster.get().members();
    if (MEMBERS.indexOf(address) >= members.size() || (world.hasFaults() && draws.chance(0.02))) {
      throw new IOException(address + " does not answer");
    }
    return members.get(MEMBERS.indexOf(address));
  }

  @Override
  public Standing standing(String address) throws IOException {
    Member member = member(address);
    return new Standing(
        member.id(), member.equals(cluster.get().leader()), member.state().appliedIndex());
  }

  @Override
  public boolean isCurrent(String address) throws IOException {
    Member member = member(address);
    if (cutOff.contains(address)) {
      return false;
    }
    member.catchUp();
    return true;
  }

  @Override
  public LogAnswer log(String address, LogMark after, Optional<ArchiverProgress> progress)
      throws IOException {
    boolean confirmed = isCurrent(address);
    LogAnswer answer =
        LogPageReader.read(member(address), after.index(), Optional.of(after), confirmed);
    if (answer == LogAnswer.Refusal.OTHER_HISTORY) {
      world.meet(Rare.ARCHIVE_MET_ANOTHER_HISTORY);
    }
    return answer;
  }

  @Override
  public SnapshotOffer offer(String address, int mebibytesPerSecond) throws IOException {
    boolean confirmed = isCurrent(address);
    Member member = member(address);
    try (ExportedSnapshot snapshot = ExportedSnapshot.of(save(member), confirmed)) {
      long size = snapshot.metadata().sizeBytes();
      var offer =
          new SnapshotOffer(
              member.id(),
              address,
              snapshot.metadata().index(),
              snapshot.revision(),
              size,
              Optional.of(member.state().hash().text()),
              confirmed);
      offered.put(offer, snapshot.read(0, Math.toIntExact(size)));
      return offer;
    }
  }

  private OpenSnapshotFile save(Member member) throws IOException {
    Replica.Backup taken = member.takeSnapshot();
    Path file = directory.resolve("snapshot");
    Files.deleteIfExists(file);
    StandaloneSnapshotFiles.save(
        file, member.id(), taken.metadata(), body -> body.write(taken.body()));
    long size = EtcdctlSnapshotFormat.check(file, ProgressListener.UNSEEN);
    StandaloneSnapshotFiles.cut(file, size);
    try (SnapshotInput input = StandaloneSnapshotFiles.open(file)) {
      long bodyAt = size - Integer.BYTES - taken.body().length;
      return new OpenSnapshotFile(input.metadata(), new LocalDisk().open(file), bodyAt);
    }
  }

  @Override
  public byte[] part(String address, SnapshotOffer offer, long offset) throws IOException {
    var _ = member(address);
    byte[] whole = Objects.requireNonNull(offered.get(offer));
    return Arrays.copyOfRange(whole, Math.toIntExact(offset), whole.length);
  }
}
