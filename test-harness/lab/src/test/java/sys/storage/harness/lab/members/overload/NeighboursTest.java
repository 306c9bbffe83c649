package sys.storage.harness.lab.members.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.lab.members.nodes.NodeProcess;
import sys.storage.harness.patience.FreePorts;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.LocalMembers;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.fairness.Limit;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.InspectionGrpc;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.UsageRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;

/**
 * One user exhausts each {@link Limit} of a small member in turn. Meanwhile another user and root,
 * from the same address, must connect, write, watch and take a lease, and the member must name the
 * culprit. The leases and sessions stay, so the heap must hold all leaks together at the end.
 */
@Tag("crowd")
final class NeighboursTest {
  private static final String QUIET = "quiet";
  private static final Pattern HOLDING = Pattern.compile("holds (\\d+) of the (\\d+) ");

  /** Leaks must leave 8 MiB for requests, and objects can fill only 53 MiB of a 64 MiB heap. */
  private static final long MOST_LIVE_BYTES = 45 << 20;

  private final int metricsPort = FreePorts.next();

  @TestFactory
  Stream<DynamicTest> aLeakHarmsOnlyItsHolder(@TempDir Path root) throws IOException {
    String program = Path.of(System.getProperty("project.root"), "bin", "raft-node").toString();
    var members =
        new LocalMembers(List.of(program, "--metrics-port=" + metricsPort), new LabHome(root));
    var environment = Map.of("RAFT_HEAP", "64m", "RAFT_JAVA_HOME", System.getProperty("java.home"));
    LocalMembers.Node member = members.start(_ -> environment, 1).getFirst();
    addUsers(member);
    return Stream.concat(Stream.of(Limit.values()), Stream.of(Limit.CONNECTION_MEMORY))
        .flatMap(limit ->
            Leak.of(limit, metricsPort).stream()
                .map(leak ->
                    DynamicTest.dynamicTest(
                        limit.label() + ": " + leak.name(), () -> judge(member, limit, leak))))
        .onClose(members::close);
  }

  private static void addUsers(LocalMembers.Node member) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(member.etcd().getHost(), member.etcd().getPort())
            .usePlaintext()
            .build();
    var auth =
        AuthGrpc.newBlockingStub(channel).withWaitForReady().withDeadlineAfter(Cluster.LIMIT);
    for (String user : List.of(Leak.USER, QUIET)) {
      var keys =
          Permission.newBuilder()
              .setPermType(Permission.Type.READWRITE)
              .setKey(ByteString.copyFromUtf8(user + "/"))
              .setRangeEnd(ByteString.copyFromUtf8(user + "0"));
      var _ =
          auth.userAdd(
              AuthUserAddRequest.newBuilder().setName(user).setPassword(Users.PASSWORD).build());
      var _ = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(user).build());
      var _ =
          auth.roleGrantPermission(
              AuthRoleGrantPermissionRequest.newBuilder().setName(user).setPerm(keys).build());
      var _ =
          auth.userGrantRole(
              AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(user).build());
    }
    var _ = Users.enable(channel);
    channel.shutdownNow();
  }

  private void judge(LocalMembers.Node member, Limit limit, Leak leak) throws Exception {
    try (var noisy = new Application(member, Leak.USER)) {
      String refusal = leak.bug().run(noisy);
      if (limit != Limit.METRICS_CONNECTIONS) {
        assertNamesNineTenths(refusal, limit, leak);
      }
      for (String user : List.of(QUIET, Users.ROOT)) {
        try (var neighbour = new Application(member, user)) {
          work(neighbour, user, limit);
        }
      }
      assertIsNamed(member, limit, leak);
      assertThat(NodeProcess.liveHeapBytes(member.process()))
          .as("the live heap")
          .isLessThan(MOST_LIVE_BYTES);
    }
    await("the room that the leak has held")
        .atMost(Cluster.LIMIT)
        .until(
            () -> usage(member).limits().stream().map(UsageReport.NearLimit::limit).toList(),
            near -> List.of(Limit.LEASES.label(), Limit.SESSIONS.label()).containsAll(near));
  }

  /** A little less is left for a leak if the connections of this test hold some of its limit. */
  private static void assertNamesNineTenths(String text, Limit limit, Leak leak) {
    Matcher holding = HOLDING.matcher(text);
    assertThat(holding.find()).as(text).isTrue();
    long held = Long.parseLong(holding.group(1));
    long most = Long.parseLong(holding.group(2));
    assertThat(text)
        .contains(limit.holding(Holder.NOBODY, held, most).replace("unknown", leak.holder()));
    assertThat((double) held / most).as(text).isBetween(0.87, 0.93);
  }

  private void work(Application app, String user, Limit limit)
      throws IOException, InterruptedException, StatusException {
    Channel grpc = app.grpc();
    ByteString key = ByteString.copyFromUtf8(user + "/leader");
    var watch = WatchGrpc.newBlockingV2Stub(grpc).withDeadlineAfter(Cluster.LIMIT).watch();
    var _ =
        watch.write(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                .build());
    assertThat(Objects.requireNonNull(watch.read()).getCancelReason()).isEmpty();
    long lease =
        LeaseGrpc.newBlockingStub(grpc)
            .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(60).build())
            .getID();
    var _ =
        KVGrpc.newBlockingStub(grpc)
            .put(PutRequest.newBuilder().setKey(key).setLease(lease).build());
    assertThat(Objects.requireNonNull(watch.read()).getEventsCount()).isEqualTo(1);
    var _ =
        LeaseGrpc.newBlockingStub(grpc)
            .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());

    assertThat(Leak.writeInNewSession(app.stream(), user).join().status())
        .isEqualTo(StreamReply.Status.OK);
    int http = app.member.api().getPort();
    assertThat(app.send(http, Leak.SHARED_ADDRESS, "GET /watch?prefix=" + user + "/", "").status())
        .isEqualTo(200);
    // The member notices late that a page was closed, so those of earlier cases would still count.
    if (limit == Limit.EVENT_STREAMS) {
      assertThat(app.send(http, Leak.SHARED_ADDRESS, "GET /events?alone=true", "").status())
          .isEqualTo(200);
    }
    assertThat(app.send(metricsPort, Leak.SHARED_ADDRESS, "GET /version", "").status())
        .isEqualTo(200);
  }

  private void assertIsNamed(LocalMembers.Node member, Limit limit, Leak leak) throws IOException {
    UsageReport report = usage(member);
    assertThat(report.limits())
        .filteredOn(it -> it.limit().equals(limit.label()))
        .extracting(UsageReport.NearLimit::holder)
        .containsExactly(leak.holder());
    assertThat(report.holders()).extracting(UsageReport.Holding::holder).contains(leak.holder());
    assertThat(report.rest().watches()).as("the watches in the rest").isLessThan(200);
    try (var root = new Application(member, Users.ROOT)) {
      assertThat(root.send(metricsPort, Leak.SHARED_ADDRESS, "GET /metrics", "").body())
          .contains(
              "raft_limit_used_ratio{holder=\"%s\",limit=\"%s\"}"
                  .formatted(leak.holder(), limit.label()));
    }
    String things = limit.holding(Holder.NOBODY, 0, 0).replaceFirst(".* of the 0 ", "");
    await("a warning")
        .atMost(Cluster.LIMIT)
        .until(
            () -> Files.readString(member.process().log()),
            log -> log.contains(things + ". Repair"));
    assertThat(Files.readString(member.process().log()))
        .doesNotContain("user " + QUIET, "user=\"" + QUIET);
  }

  /** Asks for one row, so that only a row that stands out can show the leak. */
  private static UsageReport usage(LocalMembers.Node member) throws IOException {
    try (var root = new Application(member, Users.ROOT)) {
      var request = UsageRequest.newBuilder().setRows(1).build();
      byte[] json =
          InspectionGrpc.newBlockingStub(root.grpc()).usage(request).getJson().toByteArray();
      return Json.read(json, UsageReport.class);
    }
  }
}
