package sys.storage.harness.simulation.runs.standby;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import sys.storage.harness.simulation.runs.state.Replica;
import sys.storage.raft.engine.admin.export.ExportedSnapshot;
import sys.storage.raft.engine.standby.CommittedLogReader;
import sys.storage.raft.engine.standby.Fencing;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.standby.PrimaryLogPage;
import sys.storage.raft.engine.state.format.SnapshotBodyStart;
import sys.storage.raft.engine.state.settings.ClusterSecret;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/** The calls of one step to another region. Any member there answers, as behind a Service. */
final class Link implements PrimaryClient {

  private static final int MAX_PARTS = 4;

  private final World world;
  private final int from;
  private final int to;
  private boolean askedToHandOver;
  private boolean foundNothingNew;
  private Optional<Boolean> foundPrimary = Optional.empty();

  Link(World world, int from, int to) {
    this.world = world;
    this.from = from;
    this.to = to;
  }

  boolean askedToHandOver() {
    return askedToHandOver;
  }

  /** Whether the primary has answered that the standby has its whole log. */
  boolean foundNothingNew() {
    return foundNothingNew;
  }

  /**
   * Whether a writable cluster of the caller's epoch has answered; empty if the log was not read.
   */
  Optional<Boolean> foundPrimary() {
    return foundPrimary;
  }

  @Override
  public int endpoints() {
    return 1;
  }

  @FunctionalInterface
  private interface Call<T> {
    T answer(Cluster cluster, Member member) throws IOException, InterruptedException;
  }

  private <T> T call(Call<T> call) throws IOException, InterruptedException {
    World.Fate fate = world.connects(from, to) ? world.fate() : World.Fate.LOST;
    if (fate == World.Fate.LATE || fate == World.Fate.DUPLICATED) {
      world.later(() -> deliverLate(call));
    }
    if (fate == World.Fate.LOST || fate == World.Fate.LATE) {
      throw new IOException("the call has timed out");
    }
    world.meanwhile();
    T answer = deliver(call);
    world.meanwhile();
    if (fate == World.Fate.ANSWER_LOST) {
      throw new IOException("the answer is lost");
    }
    return answer;
  }

  private <T> T deliver(Call<T> call) throws IOException, InterruptedException {
    if (world.regions().get(from).hasWrongPassword()) {
      throw new Refused("the password is wrong");
    }
    Cluster cluster = world.regions().get(to);
    return call.answer(cluster, cluster.anyMember());
  }

  private void deliverLate(Call<?> call) {
    try {
      var _ = deliver(call);
    } catch (IOException _) {
      // The caller no longer waits for the answer.
    } catch (InterruptedException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Returns false if the member cannot reach its leader, and answers from the state it has. */
  private boolean confirm(Member member) {
    if (world.fails()) {
      return false;
    }
    member.catchUp();
    return true;
  }

  @Override
  public PrimaryLogPage read(UUID epoch, long after) throws IOException, InterruptedException {
    foundPrimary = Optional.of(false);
    PrimaryLogPage page;
    try {
      page = call((cluster, member) -> page(cluster, member, epoch, after));
    } catch (Refused e) {
      foundPrimary = Optional.of(isWritableIn(epoch));
      throw e;
    }
    foundPrimary = Optional.of(isWritableIn(epoch) && page.epochs().id().equals(epoch));
    foundNothingNew = page.kind() == PrimaryLogPage.Kind.ENTRIES && page.entries().isEmpty();
    return page;
  }

  private boolean isWritableIn(UUID epoch) {
    Lineage called = world.regions().get(to).lineage();
    return called.standing().acceptsWrites()
        && !called.epochs().isEmpty()
        && called.epochs().id().equals(epoch);
  }

  private PrimaryLogPage page(Cluster cluster, Member member, UUID epoch, long after)
      throws IOException {
    boolean confirmed = confirm(member);
    Optional<UUID> caller = Optional.of(world.regions().get(from).id());
    Optional<StandbyCommand> record =
        CommittedLogReader.recordOfCall(member.state(), cluster.term(), caller, world::newId);
    if (record.isPresent()) {
      member.execute(record.get());
    }
    return CommittedLogReader.read(
        member.state(), (first, last, _) -> member.readLog(first, last), epoch, after, confirmed);
  }

  @Override
  public Snapshot snapshot() throws IOException, InterruptedException {
    return call((_, member) -> {
      var _ = confirm(member);
      Replica.Backup taken = member.takeSnapshot();
      return new Snapshot(
          taken.metadata().index(),
          taken.metadata().logTimeMillis(),
          member.state().memoryBytes(),
          taken.body().length,
          new Parts(withoutSecret(taken.body())));
    });
  }

  /** Does to a body what {@link ExportedSnapshot} does to a file. */
  private static byte[] withoutSecret(byte[] body) {
    byte[] exported = body.clone();
    Arrays.fill(
        exported, SnapshotBodyStart.BYTES, SnapshotBodyStart.BYTES + ClusterSecret.BYTES, (byte) 0);
    return exported;
  }

  @Override
  public boolean handOver(StandbyCommand.HandOver request)
      throws IOException, InterruptedException {
    askedToHandOver = true;
    return call((cluster, member) -> {
      boolean stopped = Fencing.handOver(member, request);
      if (stopped) {
        cluster.judge().handedOver(request, member.state().lineage());
      }
      return stopped;
    });
  }

  /** Gives fewer bytes than were asked for, so that even a small snapshot has several parts. */
  private final class Parts extends ByteArrayInputStream {

    private final int partBytes;

    Parts(byte[] body) {
      super(body);
      this.partBytes = body.length / (1 + world.draws().below(MAX_PARTS)) + 1;
    }

    @Override
    public byte[] readNBytes(int length) throws IOException {
      if (!world.connects(from, to)) {
        throw new IOException("the connection is broken");
      }
      return super.readNBytes(Math.min(length, partBytes));
    }
  }
}
