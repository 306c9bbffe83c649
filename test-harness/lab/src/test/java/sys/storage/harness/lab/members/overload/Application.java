package sys.storage.harness.lab.members.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.harness.testbed.laboratory.LocalMembers;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.etcd.api.AuthGrpc;

/** A user's connections to one member, which stay open until the application ends. */
final class Application implements AutoCloseable {

  private static final Pattern LENGTH = Pattern.compile("(?i)content-length: (\\d+)");

  final LocalMembers.Node member;
  private final Login login;
  private final String token;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Closeable> open = new ArrayList<>();

  /** The status of an HTTP response, and its body unless that is a stream. */
  record Response(int status, String body) {}

  Application(LocalMembers.Node member, String user) {
    this.member = member;
    this.login = new Login(user, Users.PASSWORD);
    ManagedChannel first = channel();
    this.token =
        AuthGrpc.newBlockingStub(first)
            .withDeadlineAfter(Cluster.LIMIT)
            .authenticate(Users.login(user, Users.PASSWORD))
            .getToken();
  }

  private ManagedChannel channel() {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(member.etcd().getHost(), member.etcd().getPort())
            .usePlaintext()
            .build();
    open.add(channel::shutdownNow);
    return channel;
  }

  /** Opens a further gRPC connection. */
  Channel grpc() {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
    return ClientInterceptors.intercept(
        channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  StreamClient stream() throws IOException, InterruptedException {
    var stream = StreamClient.connect(http, member.api(), Optional.of(login), Cluster.LIMIT);
    open.add(stream::close);
    return stream;
  }

  private Socket socket(int port, String source) throws IOException {
    var socket =
        new Socket(
            InetAddress.ofLiteral(member.api().getHost()), port, InetAddress.ofLiteral(source), 0);
    open.add(socket);
    socket.setSoTimeout((int) Cluster.LIMIT.toMillis());
    return socket;
  }

  /** Sends a request such as {@code GET /kv} with this user's token, on a further connection. */
  Response send(int port, String source, String request, String body) throws IOException {
    return send(port, source, request, "Authorization: Bearer " + token + "\r\n", body);
  }

  Response sendAnonymously(int port, String source, String request, String body)
      throws IOException {
    return send(port, source, request, "", body);
  }

  private Response send(int port, String source, String request, String header, String body)
      throws IOException {
    Socket socket = socket(port, source);
    socket
        .getOutputStream()
        .write(
            "%s HTTP/1.1\r\nHost: m\r\n%sContent-Length: %d\r\n\r\n%s"
                .formatted(request, header, body.length(), body)
                .getBytes(UTF_8));
    var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      head.append((char) in.readUnsignedByte());
    }
    Matcher length = LENGTH.matcher(head);
    return new Response(
        Integer.parseInt(head.substring(9, 12)),
        new String(in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0), UTF_8));
  }

  /** Resets the connections, because a member notices only that at once on an idle stream. */
  @Override
  public void close() throws IOException {
    for (Closeable connection : open) {
      if (connection instanceof Socket socket) {
        socket.setSoLinger(true, 0);
      }
      connection.close();
    }
    http.shutdownNow();
  }
}
