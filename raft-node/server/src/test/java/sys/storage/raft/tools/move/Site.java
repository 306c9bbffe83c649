package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.util.io.pem.PemObject;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.server.process.settings.NodeSettings;
import sys.storage.raft.server.testing.TlsFixture;
import sys.storage.raft.tls.TestAuthority;

/** The directory, the three loopback addresses and the certificates of one run. */
final class Site {
  static final Path PROJECT = Path.of(System.getProperty("project.root", "../.."));
  static final String ROOT_PASSWORD = "root-password";

  final Plan plan;
  final Path directory;
  final Path tls;
  final Journal journal;
  final List<String> hosts;
  private final TestAuthority authority = new TestAuthority("move");
  private final TestAuthority.Issued issued;

  Site(Plan plan) throws IOException {
    this.plan = plan;
    Path runs = Files.createDirectories(PROJECT.resolve("target/move"));
    directory = Files.createTempDirectory(runs, "seed-" + plan.seed() + "-");
    journal = new Journal(directory.resolve("steps.log"));
    // No concurrent run gets the same port, so none gets the same addresses.
    int unique = FreePorts.next();
    hosts =
        Stream.of(1, 2, 3)
            .map(last -> "127.%d.%d.%d".formatted(unique / 256, unique % 256, last))
            .toList();
    issued = authority.issue(hosts.toArray(String[]::new));
    tls = authority.write(directory.resolve("tls"), issued, "required");
    // PKCS #8 names the key's curve, which etcd needs.
    var key = new PemObject("PRIVATE KEY", issued.keys().getPrivate().getEncoded());
    TestAuthority.replace(tls.resolve("tls.key"), TestAuthority.pem(key));
  }

  /** Returns etcd's standard port, which is the only one that a member waits for. */
  int standardPort() throws IOException {
    int port = NodeSettings.ETCD_PORT;
    for (String host : hosts) {
      try {
        new ServerSocket(port, 1, InetAddress.getByName(host)).close();
      } catch (IOException e) {
        throw new IOException(
            "the load would reach another program at %s:%d: stop it".formatted(host, port), e);
      }
    }
    return port;
  }

  String url(String host, int port) {
    return "%s://%s:%d".formatted(plan.secure() ? "https" : "http", host, port);
  }

  /** Returns the flags with which etcdctl and {@code raft-node etcd} reach these hosts. */
  List<String> clientFlags(List<String> targets, int port) {
    var flags = new ArrayList<String>();
    flags.add(
        targets.stream()
            .map(host -> url(host, port))
            .collect(Collectors.joining(",", "--endpoints=", "")));
    if (plan.secure()) {
      flags.add("--cacert=" + tls.resolve("ca.crt"));
      flags.add("--cert=" + tls.resolve("tls.crt"));
      flags.add("--key=" + tls.resolve("tls.key"));
      flags.add("--user=root:" + ROOT_PASSWORD);
    }
    return flags;
  }

  HttpClient newHttpClient() throws IOException {
    return TlsFixture.http(authority.showing(directory, issued));
  }

  ManagedChannel newChannel(String host, int port) throws IOException {
    var builder = NettyChannelBuilder.forAddress(host, port).directExecutor();
    if (!plan.secure()) {
      return builder.usePlaintext().build();
    }
    var context =
        GrpcSslContexts.forClient()
            .trustManager(tls.resolve("ca.crt").toFile())
            .keyManager(issued.keys().getPrivate(), issued.certificate());
    return builder.sslContext(context.build()).build();
  }

  /** Starts a program that appends its output to {@code name.log}. */
  Process launch(String name, List<String> command) throws IOException {
    return MemberLauncher.process(command, log(name)).start();
  }

  /** Runs a program, which must succeed. */
  void run(Path program, List<String> flags, String... words) throws IOException {
    String name = String.valueOf(program.getFileName());
    var command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(words));
    command.addAll(flags);
    Process process = launch(name, command);
    try {
      journal.waitFor("the end of " + command, () -> !process.isAlive());
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as("%s:%n%s", command, Files.readString(log(name))).isZero();
  }

  void delete() throws IOException {
    MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
  }

  Path log(String name) {
    return directory.resolve(name + ".log");
  }
}
