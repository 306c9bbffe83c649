package sys.storage.raft.server.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Function;
import java.util.function.Predicate;
import sys.storage.harness.fixtures.TcpProxy;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.http.HttpRoute;

/**
 * A TCP proxy in front of the members' peer ports. A <em>link</em> is a connection to {@link
 * HttpRoute#ASK}, over which a member forwards requests to its leader.
 */
public final class PeerProxy implements AutoCloseable {

  private final List<TcpProxy> proxies = new ArrayList<>();
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private final Set<Flow> oversized = ConcurrentHashMap.newKeySet();
  private final Map<Flow, Long> unanswered = new ConcurrentHashMap<>();
  private final LongAccumulator longestUnanswered = new LongAccumulator(Math::max, 0);
  private volatile int level = FeatureLevel.HIGHEST;
  private volatile int largestPacketBytes = Integer.MAX_VALUE;
  private Predicate<Flow> held = _ -> false;
  private volatile Function<Flow, Optional<SlowPath>> paths = _ -> Optional.empty();

  private record Connection(Socket caller, String handshake, MemberId target) {
    boolean isLink() {
      return handshake.startsWith("GET " + HttpRoute.ASK.path());
    }

    boolean involves(TestNode member) {
      return target.equals(member.id()) || handshake.contains(member.id().toString());
    }
  }

  /** One direction of a connection. */
  private record Flow(Connection connection, boolean towardCaller) {}

  /** Makes the members seem to have this highest feature level in their next handshakes. */
  public void pretendLevel(int highest) {
    level = highest;
  }

  /** Returns a new port that leads to the member's peer port. */
  public int listenFor(MemberId member, int peerPort) throws IOException {
    var proxy =
        new TcpProxy(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), peerPort),
            (caller, target) -> open(new Connection(caller, readHead(caller), member), target));
    proxies.add(proxy);
    return proxy.endpoint().getPort();
  }

  /** Closes all links, and leaves the handshakes of new links unanswered. */
  public void cutLinks() throws IOException {
    hold(flow -> flow.connection().isLink());
    for (Connection link : connections.stream().filter(Connection::isLink).toList()) {
      connections.remove(link);
      link.caller().close();
    }
  }

  /** Returns whether a member has a link, or has begun the handshake of one. */
  public boolean seesLinkOf(TestNode member) {
    return connections.stream()
        .anyMatch(it -> it.isLink() && it.involves(member) && !it.caller().isClosed());
  }

  /** Lets forwarded requests reach the leader, and holds back the leader's responses. */
  public void holdResponses() {
    hold(flow -> flow.connection().isLink() && flow.towardCaller());
  }

  /** Holds back all bytes from and to a member. Its connections stay open, as after SIGSTOP. */
  public void freeze(TestNode member) {
    hold(flow -> flow.connection().involves(member));
  }

  /**
   * Puts one member behind a slow path. Its present and later connections share the bandwidth of
   * each direction.
   */
  public void limit(TestNode member, long bitsPerSecond, Duration roundTrip) {
    var toMember = new SlowPath(bitsPerSecond, roundTrip.dividedBy(2));
    var fromMember = new SlowPath(bitsPerSecond, roundTrip.dividedBy(2));
    paths =
        flow -> {
          boolean inbound = flow.connection().target().equals(member.id()) != flow.towardCaller();
          return Optional.of(inbound ? toMember : fromMember)
              .filter(_ -> flow.connection().involves(member));
        };
  }

  /** Holds back all bytes of a member's present connections, as a restarted firewall does. */
  public void forgetConnectionsOf(TestNode member) {
    Set<Connection> present = Set.copyOf(connections);
    hold(flow -> present.contains(flow.connection()) && flow.connection().involves(member));
  }

  /** Blocks each link from its first large packet on, as a path with a wrong MTU does. */
  public void dropPacketsOfLinksAbove(int bytes) {
    hold(oversized::contains);
    largestPacketBytes = bytes;
  }

  /** Returns the most bytes that a slow connection has carried with none in the other direction. */
  public long longestUnansweredBytes() {
    return longestUnanswered.get();
  }

  /** Delivers all bytes that were held back, and all later ones. */
  public void heal() {
    hold(_ -> false);
  }

  private synchronized void hold(Predicate<Flow> flows) {
    held = flows;
    notifyAll();
  }

  private synchronized void awaitPassage(Flow flow) throws InterruptedException {
    while (held.test(flow)) {
      wait();
    }
  }

  private TcpProxy.Passage open(Connection connection, Socket target)
      throws IOException, InterruptedException {
    Socket caller = connection.caller();
    connections.add(connection);
    awaitPassage(new Flow(connection, false));
    writeHead(target, connection.handshake());
    String response = readHead(target);
    writeHead(caller, response.replaceAll("(?i)(X-Raft-Highest-Level: ).*", "$1" + level));
    return (towardCaller, bytes, inFlight) ->
        carry(new Flow(connection, towardCaller), bytes, inFlight);
  }

  private void carry(Flow flow, byte[] bytes, BlockingQueue<TcpProxy.Chunk> inFlight)
      throws InterruptedException {
    if (bytes.length > largestPacketBytes && flow.connection().isLink()) {
      oversized.add(flow);
    }
    awaitPassage(flow);
    Optional<SlowPath> path = paths.apply(flow);
    if (path.isEmpty() || bytes.length == 0) {
      inFlight.put(new TcpProxy.Chunk(ByteBuffer.wrap(bytes), System.nanoTime()));
      return;
    }
    unanswered.remove(new Flow(flow.connection(), !flow.towardCaller()));
    longestUnanswered.accumulate(unanswered.merge(flow, (long) bytes.length, Long::sum));
    int packetBytes = path.get().packetBytes();
    for (int start = 0; start < bytes.length; start += packetBytes) {
      byte[] packet = Arrays.copyOfRange(bytes, start, Math.min(bytes.length, start + packetBytes));
      inFlight.put(new TcpProxy.Chunk(ByteBuffer.wrap(packet), path.get().transmit(packet.length)));
    }
  }

  private static String readHead(Socket socket) throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = socket.getInputStream().read();
      if (next < 0) {
        throw new EOFException("the connection ended during the handshake");
      }
      head.append((char) next);
    }
    return head.toString();
  }

  private static void writeHead(Socket socket, String head) throws IOException {
    socket.getOutputStream().write(head.getBytes(ISO_8859_1));
  }

  @Override
  public void close() {
    heal();
    proxies.forEach(TcpProxy::close);
  }
}
