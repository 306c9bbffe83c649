package sys.storage.raft.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.ok;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.RealNode;
import sys.storage.raft.server.testing.TestCluster;

/** A node without one of its threads would answer some and nobody else: it ends. */
@Tag("long")
class ThreadDeathTest {

  private static final Duration END = Duration.ofSeconds(10);
  private static final int THREAD_DIED = 4;
  private static final ClassDesc ERROR = ClassDesc.of("java.lang.InternalError");
  private static final Pattern DEBUG_PORT = Pattern.compile("dt_socket at address: (\\d+)");

  @ParameterizedTest
  @CsvSource({
    "'', engine.member.CoreLoop, carryOut",
    "log-writer, engine.storage.NodeStorage, write",
    "snapshots, engine.member.SnapshotScheduler, take",
    "link-2, server.peers.transport.PeerLink, deliver",
    "'', server.http.api.FastPathExchange, answer"
  })
  void anErrorInAThreadEndsTheProcess(String thread, String type, String method, @TempDir Path root)
      throws Exception {
    assertThatAnErrorEndsTheProcess(thread, type, method, root);
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "'', engine.state.KeyValueState, apply",
    "state-comparison, engine.admin.StateDivergenceDetector, compareAll",
    "api, server.http.api.HealthRoutes, problemOfService",
    "api, server.http.api.FastPathKvHandler, take"
  })
  void anErrorElsewhereEndsTheProcessToo(
      String thread, String type, String method, @TempDir Path root) throws Exception {
    assertThatAnErrorEndsTheProcess(thread, type, method, root);
  }

  /**
   * A debugger changes the method that the thread calls next. Turns of the loop, batches and
   * answers are done by whoever brings the work, so that any thread may be the one.
   */
  private static void assertThatAnErrorEndsTheProcess(
      String thread, String type, String method, Path root) throws Exception {
    String agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.7.1:0";
    try (RealNode node =
        RealNode.start(
            1, root, MemberLauncher.onFreePorts(), "", Map.of("JAVA_TOOL_OPTIONS", agent))) {
      node.awaitListening();
      Member self = ok(node.admin().status(false)).member();
      ok(node.admin().bootstrap(new AdminRequest.Bootstrap(TestCluster.ID, 1, self)));
      await().atMost(END).until(() -> put(node) == 200);
      long index = ok(node.admin().status(true)).configuration().index();
      var absent = new Member("2", new UUID(0, 2));
      ok(node.admin().addLearner(new AdminRequest.AddLearner(TestCluster.ID, 1, index, absent)));

      // Loads the fast path, which the first write misses while the member is still catching up.
      assertThat(Http.get(node.api().resolve("/kv/k")).statusCode()).isEqualTo(200);

      breakMethod(attach(node.output()), "sys.storage.raft." + type, method);
      ask(node);

      assertThat(node.awaitEnd(END)).as(node.output()).isEqualTo(THREAD_DIED);
      assertThat(node.output())
          .containsPattern("thread " + thread + ".* died, the member is stopping");
    }
  }

  private static int put(RealNode node) throws Exception {
    return Http.put(node.api().resolve("/kv/k"), "v").statusCode();
  }

  /** Gives the threads something to do; nobody waits for the answers. */
  private static void ask(RealNode node) {
    var write =
        HttpRequest.newBuilder(node.api().resolve("/kv/k"))
            .header("Content-Type", "application/octet-stream")
            .PUT(BodyPublishers.ofString("w"));
    var look = HttpRequest.newBuilder(node.api().resolve("/health/ready"));
    var read = HttpRequest.newBuilder(node.api().resolve("/kv/k"));
    for (HttpRequest request : List.of(write.build(), read.build(), look.build())) {
      var _ = TestNode.HTTP.sendAsync(request, BodyHandlers.discarding());
    }
  }

  private static VirtualMachine attach(String output) throws Exception {
    Matcher port = DEBUG_PORT.matcher(output);
    assertThat(port.find()).as(output).isTrue();
    AttachingConnector connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(it -> it.name().equals("com.sun.jdi.SocketAttach"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    requireNonNull(arguments.get("hostname")).setValue("127.0.7.1");
    requireNonNull(arguments.get("port")).setValue(port.group(1));
    return connector.attach(arguments);
  }

  /** From now on the method does nothing but throw. */
  private static void breakMethod(VirtualMachine node, String type, String method)
      throws IOException {
    ClassFile files = ClassFile.of();
    ClassModel model;
    try (InputStream bytes =
        requireNonNull(Main.class.getResourceAsStream("/" + type.replace('.', '/') + ".class"))) {
      model = files.parse(bytes.readAllBytes());
    }
    byte[] broken =
        files.transformClass(
            model,
            (builder, element) -> {
              if (element instanceof MethodModel it && it.methodName().equalsString(method)) {
                builder.withMethodBody(
                    it.methodName(),
                    it.methodType(),
                    it.flags().flagsMask(),
                    code ->
                        code.new_(ERROR)
                            .dup()
                            .invokespecial(ERROR, "<init>", ConstantDescs.MTD_void)
                            .athrow());
              } else {
                builder.with(element);
              }
            });
    await().atMost(END).until(() -> !node.classesByName(type).isEmpty());
    node.redefineClasses(Map.of(node.classesByName(type).getFirst(), broken));
  }
}
