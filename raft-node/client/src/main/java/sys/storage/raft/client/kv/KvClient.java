package sys.storage.raft.client.kv;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.stream.StreamRecord;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;

/**
 * A blocking client of the key-value store. The client finds the leader and retries requests that
 * got no response. A retried write is never applied twice. Each operation blocks until its outcome
 * is known or the deadline in the options has passed.
 *
 * <p>Thread-safe, and well suited to virtual threads. Sharing one instance is much cheaper than
 * creating one per thread, because unconditional writes and single-key reads of all threads share
 * one stream ({@code GET /stream}). Other operations use plain HTTP. If a proxy blocks the stream,
 * all operations use plain HTTP. The JDK needs its common fork-join pool to open a stream. If the
 * application blocks that pool, the first attempt on each member times out, and the client then
 * uses plain HTTP for a minute.
 */
public final class KvClient implements AutoCloseable {

  private static final byte[] NO_VALUE = {};
  private static final int MAX_KEY_BYTES = 4 << 10;
  private static final int MAX_VALUE_BYTES = 1 << 20;

  private final HttpClient http;
  private final Streams streams;
  private final Attempts attempts;
  private final Optional<SpreadReads> spread;
  private final Sessions sessions = new Sessions();

  public KvClient(KvClientOptions options) {
    this(options, SpreadReads.PATIENCE);
  }

  /** For tests, whose members may need longer than the usual time on a busy machine. */
  KvClient(KvClientOptions options, Duration readPatience) {
    this(options, builder(options), readPatience);
  }

  /**
   * Creates a client for {@code https} endpoints whose certificate authority the JVM does not trust
   * by default.
   *
   * @see sys.storage.raft.client.tls.Authorities
   */
  public KvClient(KvClientOptions options, SSLContext tls) {
    this(options, builder(options).sslContext(tls), SpreadReads.PATIENCE);
  }

  private KvClient(KvClientOptions options, HttpClient.Builder builder, Duration readPatience) {
    this.http = builder.build();
    this.streams = new Streams(http, options.login(), System::nanoTime);
    this.attempts = new Attempts(http, streams, options);
    this.spread =
        options.reads() instanceof ReadPreference.Leader
            ? Optional.empty()
            : Optional.of(new SpreadReads(attempts, options, readPatience));
  }

  private static HttpClient.Builder builder(KvClientOptions options) {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(shorter(options.attemptTimeout(), Duration.ofSeconds(1)))
        // No response handler blocks, so the HTTP client's own thread can run them all.
        .executor(Runnable::run);
  }

  public Outcome<KvReply.Written> put(String key, byte[] value) {
    return put(key, value, new Condition.Always());
  }

  /** Writes a key. The write is refused with {@code precondition-failed} if the condition fails. */
  public Outcome<KvReply.Written> put(String key, byte[] value, Condition condition) {
    Sessions.Session session = sessions.borrow();
    return write(
        session,
        new Attempts.Call<>(
            "PUT",
            path(key),
            headers(session, condition, "Content-Type", "application/octet-stream"),
            BodyPublishers.ofByteArray(value),
            true,
            answer -> Json.read(answer, KvReply.Written.class),
            isStreamable(key, value, condition)
                ? Optional.of(
                    new Attempts.Streamed<>(
                        id ->
                            new StreamRequest.Put(
                                id, session.clientId(), session.sequence(), utf8(key), value),
                        reply -> new KvReply.Written(key, reply.revision(), reply.index())))
                : Optional.empty()));
  }

  /** Reads a key. The result is empty if the key does not exist. */
  public Outcome<Optional<KvReply.Value>> get(String key, Consistency consistency) {
    return read(
        path(key) + "?consistency=" + consistency.wireName(),
        isStreamable(key, NO_VALUE, new Condition.Always())
            ? Optional.of(
                new Attempts.Streamed<>(
                    id -> new StreamRequest.Read(id, consistency, utf8(key)),
                    reply -> found(key, reply, consistency)))
            : Optional.empty(),
        new Attempts.Reader<>() {
          @Override
          public Optional<KvReply.Value> read(byte[] body) throws IOException {
            return Optional.of(Json.read(body, KvReply.Value.class));
          }

          @Override
          public Optional<Optional<KvReply.Value>> absent() {
            return Optional.of(Optional.empty());
          }
        });
  }

  private static Optional<KvReply.Value> found(
      String key, StreamReply reply, Consistency consistency) {
    if (reply.status() == StreamReply.Status.NOT_FOUND) {
      return Optional.empty();
    }
    StreamRecord record = StreamRecord.decode(reply.payload());
    return Optional.of(
        KvReply.Value.of(
            key,
            record.value(),
            reply.revision(),
            record.createRevision(),
            record.version(),
            reply.index(),
            consistency == Consistency.LOCAL));
  }

  public Outcome<KvReply.Deleted> delete(String key, Condition condition) {
    Sessions.Session session = sessions.borrow();
    return write(
        session,
        new Attempts.Call<>(
            "DELETE",
            path(key),
            headers(session, condition),
            BodyPublishers.noBody(),
            true,
            answer -> Json.read(answer, KvReply.Deleted.class),
            isStreamable(key, NO_VALUE, condition)
                ? Optional.of(
                    new Attempts.Streamed<>(
                        id ->
                            new StreamRequest.Delete(
                                id, session.clientId(), session.sequence(), utf8(key)),
                        reply ->
                            new KvReply.Deleted(
                                key,
                                reply.status() == StreamReply.Status.OK,
                                reply.revision(),
                                reply.index())))
                : Optional.empty()));
  }

  /** Executes the operations atomically. The whole batch is refused if any condition fails. */
  public Outcome<KvReply.Committed> batch(List<BatchOperation> operations) {
    BodyPublisher body = json(new BatchOperation.Batch(operations));
    Sessions.Session session = sessions.borrow();
    return write(
        session,
        new Attempts.Call<>(
            "POST",
            "/kv",
            headers(session, new Condition.Always(), "Content-Type", "application/json"),
            body,
            true,
            answer -> Json.read(answer, KvReply.Committed.class),
            Optional.empty()));
  }

  /**
   * Reads one page of the keys that start with a prefix, in byte order.
   *
   * @param after the page starts after this key; empty to start at the first key
   * @param limit the maximum number of keys, 1 to 1000
   * @param revision the revision to read at, which must not be compacted; empty for the latest
   */
  public Outcome<KvReply.Page> range(
      String prefix, Optional<String> after, int limit, Optional<Long> revision) {
    var query = new StringBuilder("/kv?prefix=" + encode(prefix) + "&limit=" + limit);
    after.ifPresent(key -> query.append("&after=").append(encode(key)));
    revision.ifPresent(number -> query.append("&revision=").append(number));
    return read(
        query.toString(), Optional.empty(), answer -> Json.read(answer, KvReply.Page.class));
  }

  @Override
  public void close() {
    streams.close();
    http.shutdownNow();
    http.close();
  }

  private <T> Outcome<T> read(
      String pathAndQuery, Optional<Attempts.Streamed<T>> streamed, Attempts.Reader<T> reader) {
    var call =
        new Attempts.Call<>(
            "GET", pathAndQuery, List.of(), BodyPublishers.noBody(), false, reader, streamed);
    return spread.isPresent() ? spread.get().run(call) : attempts.run(call);
  }

  private <T> Outcome<T> write(Sessions.Session session, Attempts.Call<T> call) {
    Outcome<T> outcome = attempts.run(call);
    switch (outcome) {
      case Outcome.Done<T> unused -> sessions.giveBack(session);
      case Outcome.Refused<T> unused -> sessions.giveBack(session);
      case Outcome.Unknown<T> unused -> {}
    }
    return outcome;
  }

  /** Returns the headers of a write, as alternating names and values. */
  private static List<String> headers(
      Sessions.Session session, Condition condition, String... more) {
    var headers = new ArrayList<>(List.of(more));
    headers.addAll(List.of(KvHeaders.CLIENT_ID, session.clientId().toString()));
    headers.addAll(List.of(KvHeaders.SEQUENCE, Long.toString(session.sequence())));
    switch (condition) {
      case Condition.Always() -> {}
      case Condition.Absent() -> headers.addAll(List.of("If-None-Match", "*"));
      case Condition.Revision(long revision) ->
          headers.addAll(List.of("If-Match", Long.toString(revision)));
    }
    return headers;
  }

  /**
   * Streams support no conditions. A key or value of invalid length also goes over HTTP, which
   * gives a better error message.
   */
  private static boolean isStreamable(String key, byte[] value, Condition condition) {
    int keyBytes = utf8(key).length;
    return condition instanceof Condition.Always
        && keyBytes > 0
        && keyBytes <= MAX_KEY_BYTES
        && value.length <= MAX_VALUE_BYTES;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static BodyPublisher json(Object value) {
    try {
      return BodyPublishers.ofByteArray(Json.MAPPER.writeValueAsBytes(value));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("cannot write the request as JSON", e);
    }
  }

  private static String path(String key) {
    return "/kv/" + encode(key);
  }

  /** Percent-encodes text as in RFC 3986. A space becomes %20, since + is literal in a path. */
  private static String encode(String text) {
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw new IllegalArgumentException(
          "the key is not valid Unicode: it contains an unpaired surrogate");
    }
    String encoded = URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    // Unless they are encoded, "." and ".." would resolve to a different path.
    return text.equals(".") || text.equals("..") ? encoded.replace(".", "%2E") : encoded;
  }

  private static Duration shorter(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }
}
