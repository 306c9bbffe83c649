package sys.storage.raft.server.etcd;

import static java.util.Objects.requireNonNull;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.MoveLeaderRequest;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.StatusResponse;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.server.testing.TestCluster;

/** A cluster of etcd or of RaftCluster, in which a test can cause the same faults. */
abstract class ThreeMembers implements AutoCloseable {

  private static final List<String> NAMES = List.of("n0", "n1", "n2");

  /** The member that the test's clients use. The faults never stop this member. */
  static final String OWN = "n0";

  private final Map<String, EtcdClient> clients = new HashMap<>();

  /** Starts a member, and returns its address. */
  abstract String start(String name) throws IOException;

  abstract void stop(String name) throws IOException;

  static ThreeMembers ofEtcd(Path directory) throws IOException {
    var peers = new TreeMap<String, Integer>();
    NAMES.forEach(name -> peers.put(name, FreePorts.next()));
    var running = new HashMap<String, RealEtcd>();
    ThreeMembers cluster =
        new ThreeMembers() {
          @Override
          String start(String name) throws IOException {
            var member = RealEtcd.start(directory, name, FreePorts.next(), peers);
            running.put(name, member);
            return member.address();
          }

          @Override
          void stop(String name) {
            requireNonNull(running.remove(name)).close();
          }
        };
    for (String name : NAMES) {
      cluster.connect(name, cluster.start(name));
    }
    return cluster;
  }

  static ThreeMembers ofRaftCluster(Path directory) throws IOException {
    TestCluster nodes = TestCluster.withEtcd(directory, NAMES.size());
    ThreeMembers cluster =
        new ThreeMembers() {
          @Override
          String start(String name) throws IOException {
            return nodes.start(name).etcd();
          }

          @Override
          void stop(String name) throws IOException {
            nodes.stop(name);
          }
        };
    NAMES.forEach(name -> cluster.connect(name, nodes.node(name).etcd()));
    return cluster;
  }

  private void connect(String name, String address) {
    clients.put(name, new EtcdClient(address));
  }

  EtcdClient client(String name) {
    return Objects.requireNonNull(clients.get(name));
  }

  StatusResponse status(String name) {
    return maintenance(name).status(StatusRequest.getDefaultInstance());
  }

  private MaintenanceGrpc.MaintenanceBlockingStub maintenance(String name) {
    return MaintenanceGrpc.newBlockingStub(client(name).channel())
        .withDeadlineAfter(TestCluster.PATIENCE);
  }

  void moveLeaderTo(String name) {
    await().atMost(TestCluster.PATIENCE).ignoreExceptions().until(() -> leadsAfterRequest(name));
  }

  private boolean leadsAfterRequest(String name) {
    long target = status(name).getHeader().getMemberId();
    for (String other : NAMES) {
      StatusResponse status = status(other);
      if (status.getLeader() != target && status.getLeader() == status.getHeader().getMemberId()) {
        var _ =
            maintenance(other)
                .moveLeader(MoveLeaderRequest.newBuilder().setTargetID(target).build());
      }
    }
    return NAMES.stream().allMatch(other -> status(other).getLeader() == target);
  }

  void loseQuorum() throws IOException {
    for (String name : NAMES.subList(1, NAMES.size())) {
      disconnectAndStop(name);
    }
    await().atMost(TestCluster.PATIENCE).until(() -> status(OWN).getLeader() == 0);
  }

  void regainQuorum() throws IOException {
    for (String name : NAMES.subList(1, NAMES.size())) {
      connect(name, start(name));
    }
    await()
        .atMost(TestCluster.PATIENCE.multipliedBy(2))
        .ignoreExceptions()
        .until(() -> client(OWN).get("any").isEmpty());
  }

  private void disconnectAndStop(String name) throws IOException {
    requireNonNull(clients.remove(name)).close();
    stop(name);
  }

  @Override
  public void close() throws IOException {
    for (String name : List.copyOf(clients.keySet())) {
      disconnectAndStop(name);
    }
  }
}
