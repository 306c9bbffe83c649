package sys.storage.raft.engine.standby;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.ReplicationPosition;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/**
 * The work of a standby's leader: it copies the primary's log, loads a snapshot if the entries that
 * it needs are not available, and completes a promotion. A replicator that still runs on a deposed
 * leader does no harm, because it only proposes commands, and the state machine checks each one.
 *
 * <p>One thread calls {@link #step}. Any thread may read the status.
 */
public final class StandbyReplicator implements AutoCloseable {

  /**
   * The pause between requests while the primary is being written to. It lets writes accumulate
   * into larger pages, which cost both clusters less.
   */
  private static final Duration BUSY = Duration.ofMillis(50);

  private static final Duration IDLE = Duration.ofMillis(200);
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** Longer than {@link #RETRY}, because each attempt makes the primary write a snapshot. */
  private static final Duration RETRY_LOAD = Duration.ofSeconds(5);

  private static final Duration RETRY_TOO_LARGE = Duration.ofMinutes(1);

  private final LocalClusterAccess cluster;
  private final ReadableState state;
  private final ReplicationLag delay = new ReplicationLag();
  private final Confirmations confirmations = new Confirmations();
  private Optional<PrimarySnapshotLoader> load = Optional.empty();
  private Optional<PromotionAttempt> takeover = Optional.empty();
  private long nextLoadNanos;
  private boolean differs;
  private volatile Report report = new Report(Copying.DISCONNECTED, "connecting to the primary");

  private record Report(String state, String message) {}

  public StandbyReplicator(LocalClusterAccess cluster) {
    this.cluster = cluster;
    this.state = cluster.state();
    this.nextLoadNanos = cluster.nanos();
  }

  public Copying status() {
    Report last = report;
    long recorded = state.lineage().position().map(ReplicationPosition::currentAtMillis).orElse(0L);
    return new Copying(
        last.state,
        last.message,
        delay.millis(recorded, wallMillis()),
        delay.revisions(state.revision()),
        Optional.empty(),
        takeoverCode(state.lineage())
            .map(code -> new StandbyStatus.Confirmation(code, confirmations.has(code))));
  }

  /** Hands a person's confirmation to the next step. Any thread may call this. */
  public void confirm(String code) {
    confirmations.receive(code);
  }

  /** The code with which a person forces this promotion, and no later one. */
  private Optional<String> takeoverCode(Lineage lineage) {
    return lineage.role() == ClusterRole.PROMOTING
        ? Optional.of(
            Confirmations.Subject.TAKEOVER.code(cluster.id(), lineage.standing().version()))
        : Optional.empty();
  }

  private long wallMillis() {
    return NANOSECONDS.toMillis(cluster.wallNanos());
  }

  /**
   * Makes one call to the primary, and proposes the command that the response requires, if any: for
   * example, to copy entries or to load part of a snapshot.
   *
   * @param primary empty if this member does not have the primary's endpoints and credentials
   * @param asked when a promotion may end without a hand-over
   * @return how long to wait before the next step
   */
  public Duration step(Optional<PrimaryClient> primary, PromotionMode asked)
      throws InterruptedException {
    Lineage lineage = state.lineage();
    PromotionMode mode =
        takeoverCode(lineage).filter(confirmations::has).isPresent() ? PromotionMode.FORCED : asked;
    takeover =
        lineage.role() == ClusterRole.PROMOTING
            ? takeover
                .filter(it -> it.isOf(lineage))
                .or(() -> Optional.of(new PromotionAttempt(cluster, lineage.standing().version())))
            : Optional.empty();
    try {
      if (takeover.isPresent()
          && ((primary.isEmpty() && needsNoPrimary(lineage, mode))
              || takeover.get().isDue(lineage, mode))) {
        close();
        takeover.get().complete(primary.isPresent());
        return Duration.ZERO;
      }
      if (primary.isEmpty()) {
        return waitAs(Copying.DISCONNECTED, "the leader has no endpoints of the primary yet");
      }
      return load.isPresent() ? advance(load.get()) : ask(primary.get(), lineage);
    } catch (IOException e) {
      close();
      return waitAs(Copying.DISCONNECTED, String.valueOf(e.getMessage()));
    }
  }

  /** A cluster that was restored, or has copied nothing yet, has no primary to wait for. */
  private static boolean needsNoPrimary(Lineage lineage, PromotionMode mode) {
    return mode != PromotionMode.PLANNED || position(lineage) == ReplicationPosition.UNKNOWN;
  }

  private static long position(Lineage lineage) {
    return lineage.position().map(ReplicationPosition::index).orElse(ReplicationPosition.UNKNOWN);
  }

  /** Reads the primary's log, and tells a promotion whether a primary has answered. */
  private PrimaryLogPage read(PrimaryClient primary, Lineage lineage)
      throws IOException, InterruptedException {
    long askedNanos = cluster.nanos();
    try {
      PrimaryLogPage page = primary.read(lineage.epochs().id(), position(lineage));
      noteCall(primary, askedNanos, mayBeThePrimary(page, lineage));
      return page;
    } catch (IOException e) {
      noteCall(primary, askedNanos, isAnswer(e));
      throw e;
    }
  }

  private static boolean isAnswer(IOException failure) {
    return failure instanceof PrimaryClient.Refused;
  }

  private void noteCall(PrimaryClient primary, long askedNanos, boolean answered) {
    if (answered) {
      takeover.ifPresent(PromotionAttempt::primaryAnswered);
    } else {
      takeover.ifPresent(it -> it.foundNoPrimary(askedNanos, primary.endpoints()));
    }
  }

  /** A member without a leader may be cut off from a healthy primary, so it proves nothing else. */
  private boolean mayBeThePrimary(PrimaryLogPage page, Lineage lineage) {
    boolean isOtherCluster =
        page.kind() == PrimaryLogPage.Kind.NO_SOURCE
            || lineage
                .epochs()
                .refusalOf(page.epochs(), state.revision(), Long.MAX_VALUE)
                .isPresent();
    boolean hasHandedOver =
        page.epochs().id().equals(lineage.epochs().id()) && otherSuccessor(lineage).isPresent();
    return !page.confirmed() || !(isOtherCluster || hasHandedOver);
  }

  private Optional<UUID> otherSuccessor(Lineage lineage) {
    return lineage.successor().filter(successor -> !successor.equals(cluster.id()));
  }

  private Duration waitAs(String condition, String message) {
    report = new Report(condition, message);
    return takeover.isPresent() ? IDLE : RETRY;
  }

  private Duration ask(PrimaryClient primary, Lineage lineage)
      throws IOException, InterruptedException {
    long after = position(lineage);
    long askedMillis = wallMillis();
    PrimaryLogPage page = read(primary, lineage);
    if (page.kind() == PrimaryLogPage.Kind.NO_SOURCE) {
      return refuse(
          page,
          "the cluster at the endpoints is itself a standby: promote it, or check the endpoints");
    }
    if (page.featureLevel() > state.featureLevel() && !cluster.supports(page.featureLevel())) {
      return waitAs(
          Copying.REFUSED,
          "the primary uses feature level %d: upgrade this cluster to the primary's release"
              .formatted(page.featureLevel()));
    }
    delay.answered(page, askedMillis);
    if (page.kind() == PrimaryLogPage.Kind.ENTRIES && !differs) {
      return copy(primary, page, after);
    }
    if (lineage.successor().isPresent() && page.epochs().continues(lineage.epochs())) {
      cluster.execute(new StandbyCommand.EnterEpoch(page.epochs()));
      return Duration.ZERO;
    }
    Optional<String> refusal =
        lineage.epochs().refusalOf(page.epochs(), state.revision(), page.revision());
    return refusal.isPresent() ? refuse(page, refusal.get()) : beginLoad(primary);
  }

  private Duration refuse(PrimaryLogPage page, String why)
      throws IOException, InterruptedException {
    Lineage lineage = state.lineage();
    if (takeover.isPresent()
        && page.confirmed()
        && lineage.ownsEpoch()
        && lineage.successor().isEmpty()) {
      // This cluster was the last primary and has copied nothing since, so the promotion has no
      // writes to wait for.
      takeover.get().complete(true);
    }
    return waitAs(Copying.REFUSED, why);
  }

  private Duration copy(PrimaryClient primary, PrimaryLogPage page, long after)
      throws IOException, InterruptedException {
    UUID epoch = page.epochs().id();
    boolean advanced = !page.entries().isEmpty();
    long last = advanced ? page.entries().getLast().index() : after;
    if (advanced) {
      cluster.execute(
          new StandbyCommand.Copy(epoch, delay.currentAt(epoch, last).orElse(0), page.entries()));
    }
    long hash = state.hash().hash();
    Lineage lineage = state.lineage();
    if (!lineage.epochs().id().equals(epoch)
        || lineage.position().filter(reached -> reached.index() == last).isEmpty()) {
      return BUSY; // An earlier leader's command was executed in between.
    }
    delay.copied(epoch, last);
    if (last == page.hash().appliedIndex() && hash != page.hash().hash()) {
      differs = true;
      return waitAs(Copying.LOADING, "the data differs from the primary's, and is loaded again");
    }
    boolean caughtUp = last >= page.hash().appliedIndex();
    report = reportOfCopy(page, lineage);
    if (takeover.isPresent()) {
      takeover.get().copied(primary, lineage.epochs(), advanced, caughtUp);
      return advanced ? Duration.ZERO : BUSY;
    }
    if (!caughtUp) {
      return Duration.ZERO;
    }
    return advanced ? BUSY : IDLE;
  }

  private Report reportOfCopy(PrimaryLogPage page, Lineage lineage) {
    if (otherSuccessor(lineage).isPresent()) {
      return new Report(
          Copying.REFUSED,
          ("the primary is fenced, because the cluster with the ID %s has taken over: change the"
                  + " endpoints to that cluster")
              .formatted(otherSuccessor(lineage).get()));
    }
    return page.confirmed() || !page.entries().isEmpty()
        ? new Report(Copying.FOLLOWING, "copying the log of epoch " + page.epochs().number())
        : new Report(Copying.DISCONNECTED, "the primary's member answers, but has no leader");
  }

  private Duration beginLoad(PrimaryClient primary) throws IOException, InterruptedException {
    if (cluster.nanos() - nextLoadNanos < 0) {
      return IDLE;
    }
    nextLoadNanos = cluster.nanos() + RETRY_LOAD.toNanos();
    report = new Report(Copying.LOADING, "waiting for a snapshot of the primary");
    PrimaryClient.Snapshot snapshot = primary.snapshot();
    load = Optional.of(new PrimarySnapshotLoader(cluster, snapshot));
    if (snapshot.memoryBytes() > cluster.memoryLimitBytes()) {
      close();
      nextLoadNanos = cluster.nanos() + RETRY_TOO_LARGE.toNanos();
      return waitAs(
          Copying.REFUSED,
          "the primary's data takes %d MiB, but a member of this cluster has room for %d MiB. %s"
              .formatted(
                  snapshot.memoryBytes() >> 20,
                  cluster.memoryLimitBytes() >> 20,
                  Remedy.MORE_MEMORY.text()));
    }
    return Duration.ZERO;
  }

  private Duration advance(PrimarySnapshotLoader loading) throws IOException, InterruptedException {
    if (!loading.advance()) {
      close();
      differs = false;
    }
    report = new Report(Copying.LOADING, loading.progress());
    takeover.ifPresent(PromotionAttempt::loadedPart);
    return Duration.ZERO;
  }

  /** Abandons the snapshot that is being loaded, if any. */
  @Override
  public void close() {
    load.ifPresent(PrimarySnapshotLoader::close);
    load = Optional.empty();
  }
}
