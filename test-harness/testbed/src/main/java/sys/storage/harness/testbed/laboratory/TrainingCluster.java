package sys.storage.harness.testbed.laboratory;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.kv.Condition;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.client.tls.Authorities;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.client.tls.TlsMode;

/** A cluster that runs a typical workload for a few seconds, so that one JVM can record it. */
final class TrainingCluster implements AutoCloseable {

  /**
   * The founder reaches the second member in plain text, and the third with TLS. The JVM would
   * discard its compiled code on meeting a kind of connection that the profiles lack.
   */
  private static final int MEMBERS = 3;

  private static final int PLAIN_MEMBER = 2;

  private static final int CLIENTS = 8;

  /** Enough writes to get the request path compiled. */
  private static final int WRITES_PER_CLIENT = 200;

  /** Enough writes to load all the classes that TLS needs. */
  private static final int WRITES_OVER_TLS = 50;

  /** The host name in the founder's certificate. */
  private static final String FOUNDER = "localhost";

  private final LocalMembers members;
  private final Path files;
  private Optional<LoopbackCertificate> certificate = Optional.empty();
  private List<LocalMembers.Node> nodes = List.of();

  /**
   * Prepares the cluster without starting it.
   *
   * @param command the command that starts a member
   */
  TrainingCluster(List<String> command, LabHome scratch) {
    this.members = new LocalMembers(command, scratch);
    this.files = scratch.directory().resolve("tls");
    scratch.create();
  }

  /**
   * Starts the members and returns the founder. The founder gets {@code environment}, and accepts
   * both TLS and plain text.
   *
   * @param others the environment variables of the other members
   */
  BackgroundProcess start(Map<String, String> environment, Map<String, String> others)
      throws IOException {
    certificate = Optional.of(LoopbackCertificate.write(files, TlsMode.BOTH));
    nodes =
        members.start(
            number -> number == PLAIN_MEMBER ? others : withTls(number == 1 ? environment : others),
            MEMBERS);
    return nodes.getFirst().process();
  }

  private Map<String, String> withTls(Map<String, String> environment) {
    var all = new HashMap<>(environment);
    all.put("RAFT_TLS_DIR", files.toString());
    return all;
  }

  /** Writes and reads with several clients, then transfers leadership and repeats the load. */
  void exercise() throws IOException {
    loadByStream();
    EtcdTraffic.send(nodes.getFirst().etcd());
    HttpTraffic.send(nodes.getFirst().api());
    loadOverTls();
    if (nodes.size() > 1) {
      // The followers forward these requests to the founder.
      nodes.stream().skip(1).map(LocalMembers.Node::etcd).forEach(EtcdTraffic::sendSequentially);
      Member next = ClusterFormation.done(nodes.getLast().admin().status(false)).member();
      // On a busy machine, an election may have made the founder a follower already. The founder
      // then refuses the transfer, and the cache is still good.
      var _ =
          nodes
              .getFirst()
              .admin()
              .transferLeader(
                  new AdminRequest.TransferLeader(
                      LocalMembers.CLUSTER, ClusterFormation.EPOCH, Optional.of(next)));
      HttpTraffic.send(nodes.getFirst().api());
    }
    SecuredTraffic.send(
        overTls(nodes.getFirst().api()),
        overTls(nodes.getFirst().etcd()),
        certificate.orElseThrow());
  }

  @Override
  public void close() {
    members.close();
  }

  private static URI overTls(URI founder) {
    return URI.create("https://%s:%d".formatted(FOUNDER, founder.getPort()));
  }

  private void loadOverTls() throws IOException {
    URI founder = overTls(nodes.getFirst().api());
    try (var kv =
        new KvClient(
            KvClientOptions.of(List.of(founder)),
            Authorities.trust(files.resolve(TlsFiles.AUTHORITY)))) {
      write(kv, "key-tls", WRITES_OVER_TLS);
    }
    EtcdTraffic.reconnect(nodes.getFirst().etcd(), certificate);
  }

  private void loadByStream() {
    try (var kv =
            new KvClient(KvClientOptions.of(nodes.stream().map(LocalMembers.Node::api).toList()));
        var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      CompletableFuture.allOf(
              IntStream.range(0, CLIENTS)
                  .mapToObj(client ->
                      CompletableFuture.runAsync(
                          () -> write(kv, "key-" + client, WRITES_PER_CLIENT), clients))
                  .toArray(CompletableFuture[]::new))
          .join();
    }
  }

  private static void write(KvClient kv, String key, int writes) {
    byte[] value = "value".repeat(20).getBytes(StandardCharsets.UTF_8);
    for (int i = 0; i < writes; i++) {
      Outcome<?> written = kv.put(key, value);
      if (!(written instanceof Outcome.Done<?>)) {
        throw new LaboratoryException("a write of the training run failed: " + written);
      }
      if (i % 10 == 0) {
        kv.put(key, value, new Condition.Absent());
        kv.get(key, Consistency.LINEARIZABLE);
      }
    }
  }
}
