package sys.storage.raft.tools.move;

import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import sys.storage.raft.etcd.api.AlarmMember;
import sys.storage.raft.etcd.api.AlarmRequest;
import sys.storage.raft.etcd.api.AlarmType;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.PutRequest;

/** Calls the three hosts in turn, and logs in again when it must, like etcd's own client. */
final class Endpoints implements Closeable {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private final Site site;
  private final Map<ManagedChannel, String> tokens = new ConcurrentHashMap<>();
  private final AtomicInteger turn = new AtomicInteger();
  private final Map<String, Integer> errors = new ConcurrentHashMap<>();
  private volatile List<ManagedChannel> channels = List.of();
  private volatile boolean logsIn;

  Endpoints(Site site) {
    this.site = site;
  }

  /** Leads all further calls to these servers, as the change of a Service does. */
  void leadTo(Servers servers) throws IOException {
    var opened = new ArrayList<ManagedChannel>();
    for (String host : site.hosts) {
      opened.add(site.newChannel(host, servers.port));
    }
    close();
    channels = List.copyOf(opened);
  }

  void logInAsRoot() {
    logsIn = true;
  }

  /** Makes calls that have a deadline. */
  <T> T call(Function<Channel, T> calls) {
    return stream(channel -> calls.apply(withDeadline(channel)));
  }

  /** Makes calls that have no deadline. */
  <T> T stream(Function<Channel, T> calls) {
    return callAt(channels.get(turn.getAndIncrement() % site.hosts.size()), calls);
  }

  /** Makes calls without a login. */
  <T> T anonymously(Function<Channel, T> calls) {
    return calls.apply(withDeadline(channels.getFirst()));
  }

  long put(String key, int valueBytes) {
    var request =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFrom(new byte[valueBytes]))
            .build();
    return insist("a put", channel -> KVGrpc.newBlockingStub(channel).put(request))
        .getHeader()
        .getRevision();
  }

  List<AlarmMember> alarm(AlarmRequest.AlarmAction action, AlarmType type) {
    var request = AlarmRequest.newBuilder().setAction(action).setAlarm(type).setMemberID(1).build();
    return insist(
            "etcd's alarms", channel -> MaintenanceGrpc.newBlockingStub(channel).alarm(request))
        .getAlarmsList();
  }

  List<AlarmMember> alarms() {
    return alarm(AlarmRequest.AlarmAction.GET, AlarmType.NONE);
  }

  /** Waits until each host serves a read. */
  void awaitEach() {
    Function<Channel, Boolean> read =
        it -> KVGrpc.newBlockingStub(withDeadline(it)).range(EventLog.range("lock/")).hasHeader();
    for (ManagedChannel channel : channels) {
      site.journal.waitFor("a read at " + channel.authority(), () -> callAt(channel, read));
    }
  }

  private <T> T callAt(ManagedChannel channel, Function<Channel, T> calls) {
    try {
      return calls.apply(logsIn ? withToken(channel) : channel);
    } catch (StatusRuntimeException e) {
      errors.merge(String.valueOf(e.getMessage()).replaceAll("(?s)\\d.*", ""), 1, Integer::sum);
      if (e.getStatus().getCode() == Status.Code.UNAVAILABLE) {
        channel.resetConnectBackoff();
      }
      if (says(e, "invalid auth token") || says(e, "revision of auth store is old")) {
        tokens.remove(channel);
      }
      throw e;
    }
  }

  /** Repeats calls until they succeed. */
  <T> T insist(String what, Function<Channel, T> calls) {
    return await(what)
        .atMost(Duration.ofSeconds(45))
        .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
        .until(() -> call(calls), _ -> true);
  }

  /** Repeats a call that creates something, until that exists. */
  void create(String what, Consumer<Channel> call) {
    insist(
        what,
        channel -> {
          try {
            call.accept(channel);
          } catch (StatusRuntimeException e) {
            if (!says(e, "already exists")) {
              throw e;
            }
          }
          return true;
        });
  }

  /** Counts the errors of each kind, for the report of a failure. */
  Map<String, Integer> errors() {
    return new TreeMap<>(errors);
  }

  static boolean says(StatusRuntimeException error, String text) {
    return String.valueOf(error.getMessage()).contains(text);
  }

  static String logIn(Channel channel, String user, String password) {
    var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
    return AuthGrpc.newBlockingStub(channel).authenticate(request).getToken();
  }

  private Channel withToken(ManagedChannel channel) {
    String token = tokens.get(channel);
    if (token == null) {
      token = logIn(withDeadline(channel), "root", Site.ROOT_PASSWORD);
      tokens.put(channel, token);
    }
    var headers = new Metadata();
    headers.put(TOKEN, token);
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static Channel withDeadline(Channel channel) {
    return ClientInterceptors.intercept(
        channel,
        new ClientInterceptor() {
          @Override
          public <Q, A> ClientCall<Q, A> interceptCall(
              MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withDeadlineAfter(3, TimeUnit.SECONDS));
          }
        });
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
