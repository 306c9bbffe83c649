package sys.storage.harness.simulation.watch;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import sys.storage.harness.simulation.choice.Draws;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.WatchProgressRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.watch.WatchMultiplexer;
import sys.storage.raft.node.watch.WatchResponseSink;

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

  private final Draws draws;
  private final IntConsumer meanwhile;
  private final List<ResumingWatch> followings = new ArrayList<>();
  private final List<WatchResponse> underWay = new ArrayList<>();
  private Optional<Connection> connection = Optional.empty();
  private boolean calm;

  /**
   * @param member the index of the member that serves the connection
   */
  private record Connection(int member, WatchMultiplexer watches) {}

  /** The connection breaks while the member writes to it. */
  private static final class ConnectionLost extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /**
   * @param meanwhile advances the given member while the client is reading
   */
  StreamClient(String name, WatchedLog log, Draws draws, IntConsumer meanwhile) {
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
        }
      }
      if (!calm && draws.chance(PROGRESS)) {
        served.watches().take(PROGRESS_REQUEST);
      }
      served.watches().follow();
      read(underWay.size());
    } catch (ConnectionLost lost) {
      loseConnection();
    } catch (InterruptedException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private WatchMultiplexer watches(KeyValueState state) {
    return new WatchMultiplexer(state, this, PIECE_BYTES);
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
    connection = Optional.empty();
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
  public void send(WatchResponse response) {
    underWay.add(response);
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
