package sys.storage.raft.tools.past;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import sys.storage.raft.backup.Owner;
import sys.storage.raft.backup.RunningArchive;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.Main;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.TestCluster;

/** A cluster with users and an archive, and the three commands. */
final class InspectedStore implements AutoCloseable {
  static final List<String> USERS = List.of("root", "orders", "billing");

  final TestCluster cluster;
  private final Path store;
  private final RunningArchive archive;
  private final Map<String, String> tokens = new HashMap<>();
  private Channel leader;

  record Output(int exitCode, String out, String err) {
    List<JsonNode> json() throws IOException {
      assertThat(exitCode).as(err).isZero();
      try (var lines = new ObjectMapper().readerFor(JsonNode.class).<JsonNode>readValues(out)) {
        return lines.readAll();
      }
    }
  }

  InspectedStore(Path directory, int voters) throws IOException {
    this(directory, voters, directory.resolve("store"), Owner.NONE);
  }

  /**
   * Starts the member {@code n0} on its data if the directory has some, and a new cluster if not.
   */
  InspectedStore(Path directory, int voters, Path store, Owner owner) throws IOException {
    boolean exists = Files.exists(directory.resolve("n0"));
    cluster = new TestCluster(directory);
    cluster.addresses().keepPorts();
    if (exists) {
      cluster.addresses().serveEtcd();
      await().until(cluster.start("n0")::listensForEtcd);
    } else {
      cluster.growWithEtcd(voters);
    }
    leader = cluster.etcd(cluster.leader()).channel();
    if (!exists) {
      addUsers();
    }
    USERS.forEach(this::logIn);
    this.store = Files.createDirectories(store);
    archive =
        new RunningArchive(
            store,
            cluster.nodes().stream().map(TestNode::adminUri).toList(),
            owner,
            new RootPassword("secret").asSecret());
    archiveAll();
  }

  private void addUsers() {
    var auth = AuthGrpc.newBlockingStub(leader);
    for (String user : USERS) {
      auth.userAdd(AuthUserAddRequest.newBuilder().setName(user).setPassword("secret").build());
      auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(user).build());
      auth.roleGrantPermission(
          AuthRoleGrantPermissionRequest.newBuilder()
              .setName(user)
              .setPerm(
                  Permission.newBuilder()
                      .setPermType(Permission.Type.READWRITE)
                      .setKey(bytes("\0"))
                      .setRangeEnd(bytes("\0")))
              .build());
      auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(user).build());
    }
    auth.authEnable(AuthEnableRequest.getDefaultInstance());
  }

  /** Adds a user that may use only some prefixes. */
  void addUser(String user, String... prefixes) {
    var auth = AuthGrpc.newBlockingStub(as("root"));
    auth.userAdd(AuthUserAddRequest.newBuilder().setName(user).setPassword("secret").build());
    auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(user).build());
    for (String prefix : prefixes) {
      var grant = AuthRoleGrantPermissionRequest.newBuilder().setName(user);
      grant
          .getPermBuilder()
          .setPermType(Permission.Type.READWRITE)
          .setKey(bytes(prefix))
          .setRangeEnd(endOf(bytes(prefix)));
      auth.roleGrantPermission(grant.build());
    }
    auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(user).build());
    logIn(user);
  }

  void logIn(String user) {
    tokens.put(
        user,
        AuthGrpc.newBlockingStub(leader)
            .authenticate(
                AuthenticateRequest.newBuilder().setName(user).setPassword("secret").build())
            .getToken());
  }

  Channel as(String user) {
    return as(user, leader);
  }

  Channel as(String user, Channel member) {
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
        Objects.requireNonNull(tokens.get(user)));
    return ClientInterceptors.intercept(member, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  KVGrpc.KVBlockingStub keys(String user) {
    return KVGrpc.newBlockingStub(as(user));
  }

  static ByteString endOf(ByteString prefix) {
    return ByteString.copyFrom(
        KeyRange.withPrefix(Key.of(prefix.toByteArray())).to().orElseThrow().bytes());
  }

  RangeResponse get(ByteString prefix) {
    return keys("root")
        .range(RangeRequest.newBuilder().setKey(prefix).setRangeEnd(endOf(prefix)).build());
  }

  long put(String key, String value) {
    return keys("root")
        .put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build())
        .getHeader()
        .getRevision();
  }

  /** Writes hundreds of keys, and returns the last revision. */
  long fill(String prefix, int hundreds) {
    long revision = 0;
    for (int batch = 0; batch < hundreds; batch++) {
      var transaction = TxnRequest.newBuilder();
      for (int i = 0; i < 100; i++) {
        transaction
            .addSuccessBuilder()
            .getRequestPutBuilder()
            .setKey(bytes(prefix + (100 * batch + i)))
            .setValue(bytes("v" + i));
      }
      revision = keys("root").txn(transaction.build()).getHeader().getRevision();
    }
    return revision;
  }

  long delete(String user, String prefix) {
    return keys(user)
        .deleteRange(
            DeleteRangeRequest.newBuilder()
                .setKey(bytes(prefix))
                .setRangeEnd(endOf(bytes(prefix)))
                .build())
        .getHeader()
        .getRevision();
  }

  void compact(long revision) {
    keys("root").compact(CompactionRequest.newBuilder().setRevision(revision).build());
  }

  /** Opens a watch, which ends with the cluster. */
  static Queue<Event> watch(Channel member, String prefix, long from) {
    var events = new ConcurrentLinkedQueue<Event>();
    var created = new CompletableFuture<Boolean>();
    WatchGrpc.newStub(member)
        .watch(
            new StreamObserver<>() {
              @Override
              public void onNext(WatchResponse response) {
                events.addAll(response.getEventsList());
                created.complete(true);
              }

              @Override
              public void onError(Throwable error) {
                created.completeExceptionally(error);
              }

              @Override
              public void onCompleted() {}
            })
        .onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(
                    WatchCreateRequest.newBuilder()
                        .setKey(bytes(prefix))
                        .setRangeEnd(endOf(bytes(prefix)))
                        .setStartRevision(from)
                        .setPrevKv(true))
                .build());
    created.join();
    return events;
  }

  void archiveAll() {
    long committed = cluster.status().commitIndex();
    await("the archive")
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> archive.catchUp() >= committed);
  }

  /** Stops the leader, and returns its name. */
  String failOver() throws IOException {
    String name = cluster.leader().id().name();
    cluster.stop(name);
    leader = cluster.etcd(cluster.leader()).channel();
    return name;
  }

  String archiveFlags() {
    return " --store=" + store + " --backup=demo-11111111";
  }

  List<String> arguments(String line) {
    var words = new ArrayList<>(List.of(line.split(" ")));
    if (!line.contains("--user")) {
      words.add("--user=root:secret");
    }
    cluster.nodes().forEach(member -> words.add("--endpoints=" + member.etcd()));
    return words;
  }

  Output run(String line) {
    return run(line, new StringWriter());
  }

  Output run(String line, StringWriter err) {
    var out = new StringWriter();
    String[] words = arguments(line).toArray(String[]::new);
    int exitCode =
        Main.commandLine(words)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(words);
    return new Output(exitCode, out.toString(), err.toString());
  }

  UsageReport usage(String flags) throws IOException {
    return Json.MAPPER.treeToValue(
        run("usage --json " + flags).json().getFirst(), UsageReport.class);
  }

  @Override
  public void close() throws IOException {
    try (cluster) {
      archive.close();
    }
  }
}
