package sys.storage.raft.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/** The part of an S3-compatible store that backups need, in memory, with faults on purpose. */
public final class MemoryBucket implements AutoCloseable {

  static final String NAME = "backups";
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();
  private final Map<String, Map<Integer, byte[]>> uploads = new ConcurrentSkipListMap<>();
  private final AtomicInteger drawn = new AtomicInteger();
  private final Map<String, Closeable> stops = new ConcurrentHashMap<>();
  private final Set<HttpExchange> unanswered = ConcurrentHashMap.newKeySet();
  private final HttpServer server;

  private volatile Optional<Refusal> refusal = Optional.empty();
  private volatile long room = Long.MAX_VALUE;
  private volatile boolean silent;
  private volatile boolean writeOnce;
  private volatile boolean hidesMissing;
  private final Set<String> cold = ConcurrentHashMap.newKeySet();
  private final Map<String, Instant> written = new ConcurrentHashMap<>();
  private final Map<String, String> uploadKeys = new ConcurrentHashMap<>();
  private volatile Instant uploadsBegan = Instant.now();
  private volatile Supplier<Mishap> mishaps = () -> Mishap.NONE;

  /** What happens to one request. */
  enum Mishap {
    NONE,
    REQUEST_LOST,
    ANSWER_LOST,
    THROTTLED
  }

  private record Refusal(int status, String code, String message) {}

  public MemoryBucket() throws IOException {
    this(HttpServer.create(ANY_PORT, 0));
  }

  /** Creates a bucket that speaks only TLS. */
  public static MemoryBucket with(SSLContext tls) throws IOException {
    HttpsServer server = HttpsServer.create(ANY_PORT, 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    return new MemoryBucket(server);
  }

  private MemoryBucket(HttpServer server) {
    this.server = server;
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::handle);
    server.start();
  }

  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  void suffer(Supplier<Mishap> next) {
    mishaps = next;
  }

  /** Refuses to overwrite or delete anything, as a retention policy of Google's does. */
  public void lock() {
    writeOnce = true;
  }

  /** Answers 403 for a missing object, as Ceph does if listing is limited to a prefix. */
  public void hideMissing() {
    hidesMissing = true;
  }

  /** Refuses to read the objects that exist now. */
  public void freeze() {
    cold.addAll(objects.keySet());
  }

  void backdateUploads(Duration age) {
    uploadsBegan = Instant.now().minus(age);
  }

  void refuse(int status, String code, String message) {
    refusal = Optional.of(new Refusal(status, code, message));
  }

  /** Refuses what would make it hold more than so many bytes. */
  void limit(long bytes) {
    room = bytes;
  }

  /** Takes requests, and answers none of them. */
  void fallSilent() {
    silent = true;
  }

  private boolean isTooMuch(byte[] body) {
    long held =
        objects.values().stream().mapToLong(object -> object.length).sum()
            + uploads.values().stream()
                .flatMap(parts -> parts.values().stream())
                .mapToLong(part -> part.length)
                .sum();
    return held + body.length > room;
  }

  /** Opens the bucket as a store. */
  public BackupStore open() throws StoreException {
    return open(NAME, Duration.ofMinutes(1));
  }

  BackupStore open(String name, Duration silence) throws StoreException {
    return new PatientStore(
        new BucketStore(
            new BucketStore.Options(
                name, "raft", Optional.of(endpoint()), "us-east-1", Optional.empty(), false),
            StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret")),
            silence),
        silence);
  }

  /** Stops a process before the bucket answers the next request with that HTTP method. */
  public void stopAtNext(String method, Closeable process) {
    stops.put(method, process);
  }

  public Set<String> names() {
    return Set.copyOf(objects.keySet());
  }

  public int unfinishedUploads() {
    return uploads.size();
  }

  private void handle(HttpExchange call) throws IOException {
    byte[] body = call.getRequestBody().readAllBytes();
    Closeable process = stops.remove(call.getRequestMethod());
    if (process != null) {
      process.close();
    }
    Mishap mishap = mishaps.get();
    if (mishap == Mishap.REQUEST_LOST) {
      call.close();
      return;
    }
    if (mishap == Mishap.THROTTLED) {
      error(call, new Refusal(503, "SlowDown", "Please reduce your request rate."));
      return;
    }
    if (mishap == Mishap.ANSWER_LOST) {
      unanswered.add(call);
    }
    if (silent) {
      return;
    }
    if (refusal.isPresent()) {
      error(call, refusal.get());
      return;
    }
    if (isTooMuch(body)) {
      error(call, new Refusal(507, "XMinioStorageFull", "The disk is full."));
      return;
    }
    String[] path = call.getRequestURI().getPath().substring(1).split("/", 2);
    if (!path[0].equals(NAME)) {
      error(call, new Refusal(404, "NoSuchBucket", "The specified bucket does not exist"));
      return;
    }
    answer(call, path.length < 2 ? "" : path[1], query(call.getRequestURI()), body);
  }

  private static Map<String, String> query(URI uri) {
    var found = new HashMap<String, String>();
    for (String pair : Optional.ofNullable(uri.getRawQuery()).orElse("").split("&", -1)) {
      String[] parts = pair.split("=", 2);
      found.put(parts[0], parts.length < 2 ? "" : URLDecoder.decode(parts[1], UTF_8));
    }
    return found;
  }

  private void answer(HttpExchange call, String key, Map<String, String> query, byte[] body)
      throws IOException {
    String id = query.getOrDefault("uploadId", "");
    if (!id.isEmpty() && !uploads.containsKey(id)) {
      error(call, new Refusal(404, "NoSuchUpload", "The specified upload does not exist."));
      return;
    }
    if (writeOnce
        && objects.containsKey(key)
        && !Set.of("GET", "HEAD").contains(call.getRequestMethod())) {
      error(call, new Refusal(403, "RetentionPolicyNotMet", "The object is under retention."));
      return;
    }
    switch (call.getRequestMethod()) {
      case "PUT" -> {
        if (id.isEmpty()) {
          store(key, body);
        } else {
          Objects.requireNonNull(uploads.get(id))
              .put(Integer.valueOf(query.get("partNumber")), body);
        }
        call.getResponseHeaders().add("ETag", "\"%d\"".formatted(Arrays.hashCode(body)));
        send(call, 200, "");
      }
      case "POST" -> post(call, key, id);
      case "DELETE" -> {
        // As Google does, and unlike Amazon, it answers 404 for an object that is gone.
        Object removed = id.isEmpty() ? objects.remove(key) : uploads.remove(id);
        send(call, removed == null ? 404 : 204, "");
      }
      default -> read(call, key, query);
    }
  }

  private void store(String key, byte[] content) {
    written.put(key, Instant.now());
    objects.put(key, content);
  }

  private void post(HttpExchange call, String key, String id) throws IOException {
    if (id.isEmpty()) {
      String next = "upload-" + drawn.incrementAndGet();
      uploadKeys.put(next, key);
      uploads.put(next, new TreeMap<>());
      send(
          call,
          200,
          "<InitiateMultipartUploadResult><UploadId>%s</UploadId></InitiateMultipartUploadResult>"
              .formatted(next));
      return;
    }
    var whole = new ByteArrayOutputStream();
    requireNonNull(uploads.remove(id)).values().forEach(whole::writeBytes);
    store(key, whole.toByteArray());
    send(call, 200, "<CompleteMultipartUploadResult/>");
  }

  private void read(HttpExchange call, String key, Map<String, String> query) throws IOException {
    if (query.containsKey("uploads")) {
      String found =
          uploads.keySet().stream()
              .map(id ->
                  "<Upload><Key>%s</Key><UploadId>%s</UploadId><Initiated>%s</Initiated></Upload>"
                      .formatted(uploadKeys.get(id), id, uploadsBegan))
              .collect(Collectors.joining());
      send(
          call,
          200,
          "<ListMultipartUploadsResult>%s</ListMultipartUploadsResult>".formatted(found));
    } else if (query.containsKey("delimiter")) {
      String prefix = query.getOrDefault("prefix", "");
      String folders =
          objects.keySet().stream()
              .filter(it -> it.startsWith(prefix) && it.indexOf('/', prefix.length()) > 0)
              .map(it -> it.substring(0, it.indexOf('/', prefix.length()) + 1))
              .distinct()
              .map("<CommonPrefixes><Prefix>%s</Prefix></CommonPrefixes>"::formatted)
              .collect(Collectors.joining());
      send(call, 200, "<ListBucketResult>%s</ListBucketResult>".formatted(folders));
    } else if (key.isEmpty()) {
      String keys =
          objects.entrySet().stream()
              .filter(it -> it.getKey().startsWith(query.getOrDefault("prefix", "")))
              .map(it ->
                  "<Contents><Key>%s</Key><Size>%d</Size><LastModified>%s</LastModified></Contents>"
                      .formatted(
                          it.getKey().replace("&", "&amp;"),
                          it.getValue().length,
                          written.get(it.getKey())))
              .collect(Collectors.joining());
      send(call, 200, "<ListBucketResult>%s</ListBucketResult>".formatted(keys));
    } else if (!objects.containsKey(key)) {
      error(
          call,
          hidesMissing
              ? new Refusal(403, "AccessDenied", "Access denied.")
              : new Refusal(404, "NoSuchKey", "The specified key does not exist."));
    } else if (cold.contains(key) && call.getRequestMethod().equals("GET")) {
      error(call, new Refusal(403, "InvalidObjectState", "The object is archived."));
    } else {
      send(call, objects.get(key));
    }
  }

  private void send(HttpExchange call, byte[] object) throws IOException {
    if (unanswered.remove(call)) {
      call.close();
      return;
    }
    if (call.getRequestMethod().equals("HEAD")) {
      call.getResponseHeaders().add("Content-Length", String.valueOf(object.length));
      call.sendResponseHeaders(200, -1);
      call.close();
      return;
    }
    String[] range = call.getRequestHeaders().getFirst("Range").substring(6).split("-", 2);
    byte[] part =
        Arrays.copyOfRange(
            object,
            Integer.parseInt(range[0]),
            Math.min(object.length, Integer.parseInt(range[1]) + 1));
    call.sendResponseHeaders(206, part.length);
    call.getResponseBody().write(part);
    call.close();
  }

  private void error(HttpExchange call, Refusal why) throws IOException {
    call.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
    boolean head = call.getRequestMethod().equals("HEAD");
    send(
        call,
        why.status(),
        head
            ? ""
            : "<Error><Code>%s</Code><Message>%s</Message></Error>"
                .formatted(why.code(), why.message()));
  }

  private void send(HttpExchange call, int status, String text) throws IOException {
    if (unanswered.remove(call)) {
      call.close();
      return;
    }
    byte[] bytes = text.getBytes(UTF_8);
    call.getResponseHeaders().add("Content-Type", "application/xml");
    call.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    if (bytes.length > 0) {
      call.getResponseBody().write(bytes);
    }
    call.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
