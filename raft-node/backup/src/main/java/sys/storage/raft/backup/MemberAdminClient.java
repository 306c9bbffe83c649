package sys.storage.raft.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.CompletableResponseListener;
import org.eclipse.jetty.client.ContentResponse;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.engine.admin.export.ArchiverProgress;
import sys.storage.raft.engine.admin.export.LogAnswer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.LogPage;
import sys.storage.raft.engine.admin.export.SnapshotOffer;
import sys.storage.raft.tls.HttpClients;
import sys.storage.raft.tls.NodeTls;

/**
 * Calls the admin API of members in the same way as other members do. A call may take any time
 * while its bytes move. Thread-safe.
 */
final class MemberAdminClient implements BackupSource, AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** How long a member may be silent: time enough to write a large state to a slow volume. */
  private static final Duration CALL_SILENCE = Duration.ofMinutes(10);

  private static final Duration POLL_SILENCE = Duration.ofSeconds(10);

  /** The response size limit. Jetty's default of 2 MiB is too small for the largest log entry. */
  private static final int LONGEST_ANSWER_BYTES = 32 << 20;

  private static final String JSON = "application/json";
  private static final String BYTES = "application/octet-stream";
  private static final int TRIES = 5;
  private static final long PAUSE_MILLIS = 500;

  private final HttpClient http;
  private final Optional<NodeTls> tls;
  private final List<String> secrets;
  private final Duration pollSilence;

  /**
   * Starts the HTTP client.
   *
   * @param tls empty for plain text
   * @param secrets the secrets of the admin API, tried in order; none if the API requires none
   */
  MemberAdminClient(Optional<NodeTls> tls, AdminSecrets secrets) throws IOException {
    this(tls, secrets, POLL_SILENCE);
  }

  MemberAdminClient(Optional<NodeTls> tls, AdminSecrets secrets, Duration pollSilence)
      throws IOException {
    this.pollSilence = pollSilence;
    this.tls = tls;
    this.secrets = secrets.values().isEmpty() ? List.of("") : secrets.values();
    var threads = new QueuedThreadPool(/* maxThreads= */ 8, /* minThreads= */ 1);
    threads.setName("backup");
    this.http = HttpClients.client(threads, tls);
    http.setConnectTimeout(CONNECT_TIMEOUT.toMillis());
    // This limit covers the TLS handshake. Each request then sets its own.
    http.setIdleTimeout(pollSilence.toMillis());
    http.setFollowRedirects(false);
    try {
      http.start();
    } catch (Exception e) { // Jetty declares no narrower type.
      throw new IOException("cannot start a client", e);
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Call(String method, String path, String type, byte[] body, Duration silence) {}

  /** Thrown when a member responds with an error status. */
  private static final class Refused extends IOException {

    private static final long serialVersionUID = 1;

    private final int status;
    private final String type;

    private Refused(int status, String type, String why) {
      super(why);
      this.status = status;
      this.type = type;
    }
  }

  /**
   * Asks a member for its status.
   *
   * @param member {@code http://host:port} of its admin API, with or without TLS
   */
  NodeStatus status(URI member) throws IOException, InterruptedException {
    return Json.read(poll(member, "/admin/status"), NodeStatus.class);
  }

  @Override
  public Standing standing(String member) throws IOException, InterruptedException {
    NodeStatus status = status(URI.create(member));
    if (!status.state().equals(NodeStatus.ACTIVE)) {
      throw new IOException("%s is %s".formatted(member, status.state()));
    }
    return new Standing(status.clusterId().orElseThrow(), status.isLeader(), status.appliedIndex());
  }

  @Override
  public boolean isCurrent(String member) throws IOException, InterruptedException {
    try {
      return LogPage.decode(poll(URI.create(member), "/admin/log/" + Long.MAX_VALUE)).confirmed();
    } catch (Refused e) {
      throw e.status == HttpStatus.NOT_FOUND_404
          ? new IOException(member + " runs a release that does not support backups", e)
          : e;
    }
  }

  @Override
  public LogAnswer log(String member, LogMark after, Optional<ArchiverProgress> progress)
      throws IOException, InterruptedException {
    String path =
        "/admin/log/%d?term=%d&logTime=%d%s"
            .formatted(
                after.index(),
                after.term(),
                after.logTimeMillis(),
                progress.map(MemberAdminClient::parameters).orElse(""));
    try {
      return LogPage.decode(poll(URI.create(member), path));
    } catch (Refused e) {
      if (e.status == HttpStatus.GONE_410) {
        return LogAnswer.Refusal.COMPACTED;
      }
      if (e.type.equals(Problem.WRONG_CLUSTER)) {
        return LogAnswer.Refusal.OTHER_HISTORY;
      }
      throw e;
    }
  }

  private static String parameters(ArchiverProgress progress) {
    return progress.missingKey().map("&missingKey="::concat).orElse("")
        + "&archivedUntil=%d&delayMillis=%d&archiver=%s"
            .formatted(
                progress.until().toEpochMilli(),
                progress.delay().toMillis(),
                URLEncoder.encode(progress.archiver(), UTF_8));
  }

  @Override
  public SnapshotOffer offer(String member, int mebibytesPerSecond)
      throws IOException, InterruptedException {
    return post(
        URI.create(member), "/admin/backup?rate=" + mebibytesPerSecond, "", SnapshotOffer.class);
  }

  @Override
  public byte[] part(String member, SnapshotOffer offer, long offset)
      throws IOException, InterruptedException {
    String path = "/admin/backup/%d/%d".formatted(offer.index(), offset);
    return again(URI.create(member), new Call("GET", path, JSON, new byte[0], CALL_SILENCE));
  }

  /** A member of any release keeps a snapshot for a minute after each read, however small. */
  @Override
  public Closeable hold(String member, SnapshotOffer offer) {
    String lastByte = "/admin/backup/%d/%d".formatted(offer.index(), offer.sizeBytes() - 1);
    Thread reader =
        Thread.ofVirtual()
            .name("snapshot-hold")
            .start(() -> keepReading(URI.create(member), lastByte));
    return reader::interrupt;
  }

  private void keepReading(URI member, String path) {
    while (true) {
      try {
        Thread.sleep(pollSilence.dividedBy(2));
        var _ = poll(member, path);
      } catch (IOException _) {
        // The download reports the failure, if it lasts.
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  /** Reads bytes once, and tolerates only a short silence: the caller can ask another member. */
  private byte[] poll(URI member, String path) throws IOException, InterruptedException {
    return call(member, new Call("GET", path, JSON, new byte[0], pollSilence));
  }

  /** Posts JSON without retrying. */
  <T> T post(URI member, String path, Object body, Class<T> type)
      throws IOException, InterruptedException {
    byte[] json = Json.MAPPER.writeValueAsBytes(body);
    return Json.read(call(member, new Call("POST", path, JSON, json, CALL_SILENCE)), type);
  }

  /** Posts bytes, and retries if the connection breaks. */
  void post(URI member, String path, byte[] bytes) throws IOException, InterruptedException {
    var _ = again(member, new Call("POST", path, BYTES, bytes, CALL_SILENCE));
  }

  /** Retries after a broken connection. Reading or writing a part twice does no harm. */
  private byte[] again(URI member, Call call) throws IOException, InterruptedException {
    for (int left = TRIES - 1; ; left--) {
      try {
        return call(member, call);
      } catch (Refused e) {
        throw e;
      } catch (IOException e) {
        if (left == 0) {
          throw e;
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    }
  }

  private byte[] call(URI member, Call call) throws IOException, InterruptedException {
    if (tls.isEmpty() && "https".equalsIgnoreCase(member.getScheme())) {
      throw new IOException(
          member + " needs TLS: pass the directory with the members' certificates in --tls-dir");
    }
    URI uri = member.resolve(call.path);
    int next = 0;
    ContentResponse answer;
    do {
      answer = send(uri, call, secrets.get(next));
      next++;
    } while (answer.getStatus() == HttpStatus.UNAUTHORIZED_401 && next < secrets.size());
    if (answer.getStatus() != HttpStatus.OK_200) {
      throw refused(member, answer);
    }
    return answer.getContent();
  }

  private ContentResponse send(URI uri, Call call, String secret)
      throws IOException, InterruptedException {
    Request request =
        http.newRequest(tls.map(node -> node.toward(uri)).orElse(uri))
            .method(call.method)
            .idleTimeout(call.silence.toMillis(), TimeUnit.MILLISECONDS);
    if (!secret.isEmpty()) {
      request.headers(
          headers -> headers.put(HttpHeader.AUTHORIZATION, AdminSecrets.SCHEME + " " + secret));
    }
    if (call.body.length > 0) {
      request.body(new BytesRequestContent(call.type, call.body));
    }
    try {
      return new CompletableResponseListener(request, LONGEST_ANSWER_BYTES).send().get();
    } catch (ExecutionException e) {
      tls.ifPresent(node -> node.failed(uri));
      Throwable cause = e.getCause() == null ? e : e.getCause();
      // If the connection closed early, avoid Jetty's message, which dumps the connection's state.
      String why = cause instanceof EOFException ? "the connection was closed" : cause.toString();
      throw new IOException("%s does not answer: %s".formatted(uri, why), e);
    }
  }

  private static Refused refused(URI member, ContentResponse answer) {
    String type = "";
    String why;
    try {
      Problem problem = Json.read(answer.getContent(), Problem.class);
      type = problem.type();
      why = problem.detail();
    } catch (IOException notOurs) {
      why = new String(answer.getContent(), UTF_8);
    }
    return new Refused(
        answer.getStatus(),
        type,
        "%s responded with %d: %s".formatted(member, answer.getStatus(), why.strip()));
  }

  @Override
  public void close() throws IOException {
    try {
      http.stop();
    } catch (Exception e) { // Jetty declares no narrower type.
      throw new IOException("cannot stop a client", e);
    }
    tls.ifPresent(NodeTls::close);
  }
}
