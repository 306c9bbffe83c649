package sys.storage.harness.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.examples.counter.server.CounterStateMachine;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.TimeDuration;

/** One member, which keeps a counter and syncs its log as the library does by default. */
public final class Member {

  /** Election timeout, long enough for members that share their processors with the load. */
  private static final TimeDuration ELECTION_TIMEOUT = TimeDuration.valueOf(1, TimeUnit.SECONDS);

  private Member() {}

  /**
   * @param arguments number of the member, addresses of all, directory for its data, port for its
   *     metrics
   */
  public static void main(String[] arguments) throws IOException {
    int number = Integer.parseInt(arguments[0]);
    RaftGroup group = Group.of(arguments[1]);
    String address = group.getPeer(Group.id(number)).getAddress();
    var properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(Path.of(arguments[2]).toFile()));
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, ELECTION_TIMEOUT);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, ELECTION_TIMEOUT.multiply(2));
    GrpcConfigKeys.Server.setPort(properties, NetUtils.createSocketAddr(address).getPort());
    RaftServer server =
        RaftServer.newBuilder()
            .setGroup(group)
            .setServerId(Group.id(number))
            .setProperties(properties)
            .setStateMachine(new CounterStateMachine())
            .build();
    server.start();
    DivisionInfo member = server.getDivision(group.getGroupId()).getInfo();
    var metrics =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[3])),
            0);
    metrics.createContext("/metrics", exchange -> answer(exchange, member));
    metrics.start();
  }

  /** Answers in the text format of Prometheus. */
  private static void answer(HttpExchange exchange, DivisionInfo member) throws IOException {
    byte[] text =
        "ratis_is_leader %d\nratis_applied_index %d\nratis_log_flushes %d\n"
            .formatted(member.isLeaderReady() ? 1 : 0, member.getLastAppliedIndex(), flushes())
            .getBytes(UTF_8);
    exchange.sendResponseHeaders(200, text.length);
    exchange.getResponseBody().write(text);
    exchange.close();
  }

  private static long flushes() {
    return MetricRegistries.global().getMetricRegistries().stream()
        .filter(registry ->
            registry.getMetricRegistryInfo().getMetricsComponentName().contains("log_worker"))
        .mapToLong(
            registry -> registry.counter(SegmentedRaftLogMetrics.RAFT_LOG_FLUSH_COUNT).getCount())
        .sum();
  }
}
