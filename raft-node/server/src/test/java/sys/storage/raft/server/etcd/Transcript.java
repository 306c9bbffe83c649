package sys.storage.raft.server.etcd;

import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import sys.storage.raft.server.testing.TestCluster;

/** Makes gRPC calls to one member, and writes down every field of what the member answers. */
final class Transcript {

  /** These differ between two clusters, so only their presence is written down. */
  private static final Pattern IDENTITY = Pattern.compile("(cluster_id|raft_term): \\d+");

  private final List<String> lines = new ArrayList<>();
  private final Channel channel;
  private final String memberId;

  Transcript(Channel channel, long memberId) {
    this.channel = channel;
    this.memberId = "member_id: " + Long.toUnsignedString(memberId);
  }

  /** A call whose responses have not been written down yet. */
  final class Call<Q extends Message, A extends Message> extends ClientCall.Listener<A> {
    private final ClientCall<Q, A> call;
    private final String name;
    private final boolean isUnary;
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    private Call(MethodDescriptor<Q, A> method, String request, boolean needsLeader) {
      var headers = new Metadata();
      if (needsLeader) {
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
      }
      this.name =
          method.getBareMethodName()
              + (needsLeader ? " with hasleader" : "")
              + " {"
              + request
              + "}";
      this.isUnary = method.getType() == MethodDescriptor.MethodType.UNARY;
      this.call = channel.newCall(method, CallOptions.DEFAULT);
      call.start(this, headers);
      call.request(Integer.MAX_VALUE);
      if (method.getType().clientSendsOneMessage() || !request.isEmpty()) {
        call.sendMessage(parse(method, request));
      }
      if (method.getType().clientSendsOneMessage()) {
        call.halfClose();
      }
    }

    @Override
    public void onMessage(A response) {
      String text = TextFormat.printer().emittingSingleLine(true).printToString(response).strip();
      received.add(IDENTITY.matcher(text.replace(memberId, "member_id")).replaceAll("$1"));
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      if (!status.isOk() || !isUnary) {
        received.add(status.getCode() + ": " + status.getDescription());
      }
    }

    /** Waits for the next response or error, and writes it down. */
    void next() {
      next(UnaryOperator.identity());
    }

    /** Like {@link #next()}, for a response of which a part differs from run to run. */
    void next(UnaryOperator<String> stable) {
      await(name).atMost(TestCluster.PATIENCE).until(() -> !received.isEmpty());
      lines.add(name + " -> " + stable.apply(received.remove()));
    }

    /** Writes down that the call has no answer so far, or else the answer. */
    void state() {
      lines.add(name + " -> " + Objects.requireNonNullElse(received.poll(), "waits"));
    }

    void cancel() {
      call.cancel("the test no longer waits", null);
    }
  }

  @SuppressWarnings("unchecked") // A builder makes messages of the class that it came from.
  private static <Q extends Message> Q parse(MethodDescriptor<Q, ?> method, String request) {
    Message.Builder builder =
        method.parseRequest(InputStream.nullInputStream()).newBuilderForType();
    try {
      TextFormat.merge(request, builder);
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException(request, e);
    }
    return (Q) builder.build();
  }

  /**
   * @param request in protobuf's text format. An empty text sends nothing on a stream of requests
   */
  <Q extends Message, A extends Message> Call<Q, A> begin(
      MethodDescriptor<Q, A> method, String request) {
    return new Call<>(method, request, false);
  }

  <Q extends Message, A extends Message> Call<Q, A> beginWithLeader(
      MethodDescriptor<Q, A> method, String request) {
    return new Call<>(method, request, true);
  }

  <Q extends Message, A extends Message> void call(MethodDescriptor<Q, A> method, String request) {
    begin(method, request).next();
  }

  void heading(String text) {
    lines.add("# " + text);
  }

  List<String> lines() {
    return List.copyOf(lines);
  }
}
