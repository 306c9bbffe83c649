package sys.storage.harness.simulation.runs.watch;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.store.watch.LargeRevisions;
import sys.storage.raft.engine.store.watch.WatchMultiplexer;
import sys.storage.raft.engine.store.watch.WatchResponseSink;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.WatchProgressRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/** A client with one connection at a time. The product's real code serves its watches. */
final class StreamClient implements WatchResponseSink {

  /** Small enough that most responses are split. */
  private static final int PIECE_BYTES = 200;

  private static final int MOST_WATCHES = 3;
  private static final double LOSS = 0.02;
  private static final double PROGRESS = 0.2;

  private static final WatchRequest PROGRESS_REQUEST =
      WatchRequest.newBuilder()
          .setProgressRequest(WatchProgressRequest.getDefaultInstance())
          .build();

  /** Large enough that no response waits for memory or needs a temporary file. */
  private static final ProcessLimits MEMORY = new ProcessLimits(1L << 30, 1L << 30, 1L << 30, 0);

  private final Draws draws;
  private final IntConsumer meanwhile;
  private final List<ResumingWatch> followings = new ArrayList<>();
  private final List<WatchResponse> underWay = new ArrayList<>();
  private Optional<Connection> connection = Optional.empty();
  private final boolean roomy;
  private boolean calm;

  /** Whether the connected member has all changes that the open watches still need. */
  private boolean historyKept;

  /** Whether the member is sending new events, rather than starting a watch. */
  private boolean following;

  /** The stream runs only after a request or a change of its keys, as in a member. */
  private boolean woken;

  /**
   * @param member the index of the member that serves the connection
   */
  private record Connection(int member, WatchMultiplexer watches) {}

  /** The connection breaks while the member writes to it. */
  private static final class ConnectionLost extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /**
   * @param roomy whether the members have room for all history that watches pin
   * @param meanwhile advances the given member while the client is reading
   */
  StreamClient(String name, WatchedLog log, Draws draws, boolean roomy, IntConsumer meanwhile) {
    this.roomy = roomy;
    this.draws = draws;
    this.meanwhile = meanwhile;
    for (long number = draws.between(1, MOST_WATCHES); number > 0; number--) {
      followings.add(new ResumingWatch(name + "." + number, log.someKeys(), draws.chance(0.5), 0));
    }
  }

  /** Receives new events from the connected member. Connects to this member if not connected. */
  void follow(int member, KeyValueState state) {
    Connection served = connection.orElseGet(() -> new Connection(member, watches(state)));
    connection = Optional.of(served);
    try {
      for (int i = 0; i < followings.size(); i++) {
        if (!followings.get(i).isOpen()) {
          served.watches().take(followings.get(i).request(i + 1, "member " + served.member()));
          woken = true;
        }
      }
      if (!calm && draws.chance(PROGRESS)) {
        served.watches().take(PROGRESS_REQUEST);
      }
      if (woken) {
        woken = false;
        following = true;
        served.watches().follow();
        following = false;
      }
      read(underWay.size());
    } catch (ConnectionLost lost) {
      loseConnection();
    } catch (InterruptedException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private WatchMultiplexer watches(KeyValueState state) {
    historyKept = roomy;
    var account = new MemoryAccount(MEMORY, Path.of(""), MemoryAccount.PATIENCE);
    return new WatchMultiplexer(
        state,
        this,
        new LargeRevisions(state, account, PIECE_BYTES),
        account.newReservation(Holder.NOBODY),
        () -> woken = true);
  }

  /** Notes that a member has installed a snapshot, and so never had the changes before it. */
  void skippedEntries(int member) {
    historyKept &= connection.filter(it -> it.member() == member).isEmpty();
  }

  /** Follows as usual, but without random connection losses or progress requests from now on. */
  void followCalmly(int member, KeyValueState state) {
    calm = true;
    follow(member, state);
  }

  void askForProgress() {
    try {
      connection.orElseThrow().watches().take(PROGRESS_REQUEST);
      read(underWay.size());
    } catch (InterruptedException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private void read(int answers) {
    List<WatchResponse> arrived = underWay.subList(0, answers);
    for (WatchResponse answer : arrived) {
      if (answer.getWatchId() > 0) {
        followings.get((int) answer.getWatchId() - 1).receive(answer);
      } else {
        followings.stream().filter(ResumingWatch::isOpen).forEach(it -> it.receive(answer));
      }
    }
    arrived.clear();
  }

  /** Breaks the connection. A prefix of the responses in flight still arrives. */
  void loseConnection() {
    read(draws.below(underWay.size() + 1));
    underWay.clear();
    followings.forEach(ResumingWatch::end);
    connection.ifPresent(it -> it.watches().close());
    connection = Optional.empty();
    following = false;
  }

  void loseConnectionTo(int member) {
    if (connection.filter(it -> it.member() == member).isPresent()) {
      loseConnection();
    }
  }

  /**
   * @throws Violation if the client does not know that it has seen every event up to the revision
   */
  void requireSeenUpTo(long revision) {
    for (ResumingWatch following : followings) {
      if (following.next() != revision + 1) {
        throw new Violation(
            WatchRun.invariant(Guarantee.RELIABLE),
            "a client was told nothing from revision %d on, and the last one is %d"
                .formatted(following.next(), revision));
      }
    }
  }

  /** Ends all of the client's watches and returns them. */
  List<Watched> watched() {
    followings.forEach(ResumingWatch::end);
    return followings.stream().flatMap(it -> it.watched().stream()).toList();
  }

  @Override
  public void awaitReady() {
    if (!calm && draws.chance(LOSS)) {
      throw new ConnectionLost();
    }
    connection.ifPresent(it -> meanwhile.accept(it.member()));
  }

  @Override
  public boolean isReady() {
    return calm || draws.chance(0.5);
  }

  @Override
  public void send(WatchResponse response) {
    if (following && historyKept && response.getCompactRevision() > 0) {
      throw new Violation(
          "WatchesSurviveWrites",
          "a running watch was cancelled at revision %d, although its member had room for its events"
              .formatted(response.getCompactRevision()));
    }
    underWay.add(response);
  }

  @Override
  public void send(WatchResponse head, Payload events) {
    try {
      send(head.toBuilder().mergeFrom(events.input()).build());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  @Override
  public boolean isGone() {
    return false;
  }

  @Override
  public ResponseHeader header(long etcdRevision) {
    return ResponseHeader.newBuilder().setRevision(etcdRevision).build();
  }

  @Override
  public Optional<String> refusal(ByteString key, ByteString rangeEnd) {
    return Optional.empty();
  }
}
