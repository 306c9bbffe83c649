package sys.storage.harness.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import sys.storage.harness.fixtures.EtcdFlags;
import sys.storage.harness.patience.FreePorts;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.laboratory.Launcher;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;
import sys.storage.harness.testbed.laboratory.Waiting;
import sys.storage.raft.client.tls.TlsFiles;

/** An etcd cluster with default settings, accessed through gRPC, which is its native protocol. */
final class EtcdStore implements HttpStore {

  private static final Duration LIMIT = Duration.ofSeconds(60);

  private record Member(BackgroundProcess process, URI client, List<String> command) {}

  private final List<String> program;
  private final LabHome home;
  private final Launcher launcher;
  private final Optional<LoopbackCertificate> certificate;
  private final HttpClient http;
  private final Metrics metrics = new Metrics();
  private final List<Member> members = new ArrayList<>();
  private final Map<String, String> peers = new ConcurrentHashMap<>();
  private final Map<String, String> addedIds = new HashMap<>();
  private Optional<Member> leader = Optional.empty();
  private String version = "";
  private final GrpcRequests requests = new GrpcRequests(() -> leader.orElseThrow().client());

  /** Prepares a cluster whose members start with the given program and flags. */
  EtcdStore(List<String> program, LabHome home, Optional<LoopbackCertificate> certificate) {
    this.certificate = certificate;
    this.http = LoopbackCertificate.httpClient(certificate);
    this.program = program;
    this.home = home;
    this.launcher = new Launcher(home);
  }

  @Override
  public void start(int size) throws IOException {
    home.create();
    IntStream.range(0, size).forEach(number -> peers.put(name(number), address(FreePorts.next())));
    for (int number = 0; number < size; number++) {
      members.add(start(number, "new"));
    }
    for (Member member : members) {
      Waiting.until("member of etcd", member.process(), LIMIT, () -> findLeader(member));
    }
  }

  private Member start(int number, String state) {
    String client = address(FreePorts.next());
    var command = new ArrayList<>(program);
    command.addAll(
        EtcdFlags.member(name(number), home.directory().resolve(name(number)), peers, client));
    command.add("--log-level=error");
    command.add("--initial-cluster-state=" + state);
    certificate.ifPresent(it -> command.addAll(tlsFlags(it.directory())));
    return new Member(launcher.start(name(number), command, Map.of()), URI.create(client), command);
  }

  @Override
  public BackgroundProcess restart(int position) {
    Member member = leaderFirst().get(position);
    int number = members.indexOf(member);
    member.process().kill();
    BackgroundProcess process = launcher.start(name(number), member.command(), Map.of());
    members.set(number, new Member(process, member.client(), member.command()));
    return process;
  }

  /**
   * etcd takes one learner at a time, and refuses a change until its members have been connected
   * for 5 s.
   */
  @Override
  public void resize(int voters, Duration limit) {
    while (members.size() < voters) {
      String name = name(members.size());
      peers.put(name, address(FreePorts.next()));
      addedIds.put(
          name,
          change(
                  "add",
                  "{\"peerURLs\":[\"%s\"],\"isLearner\":true}".formatted(peers.get(name)),
                  limit)
              .at("/member/ID")
              .asText());
      members.add(start(members.size(), "existing"));
      change("promote", "{\"ID\":\"%s\"}".formatted(addedIds.get(name)), limit);
    }
    while (members.size() > voters) {
      String name = name(members.size() - 1);
      change("remove", "{\"ID\":\"%s\"}".formatted(addedIds.remove(name)), limit);
      members.removeLast().process().kill();
      peers.remove(name);
    }
  }

  private JsonNode change(String call, String body, Duration limit) {
    Member first = leaderFirst().getFirst();
    var answers = new ArrayList<JsonNode>();
    Waiting.until(
        "member " + call + " of etcd",
        first.process(),
        limit,
        () -> {
          answers.add(post(first, "/v3/cluster/member/" + call, body));
          return answers.getLast().has("header");
        });
    return answers.getLast();
  }

  private List<Member> leaderFirst() {
    URI first = leader.orElse(members.getFirst()).client();
    return members.stream().sorted(Comparator.comparing(it -> !it.client().equals(first))).toList();
  }

  /** Members present certificates to each other, and clients need none, as in a RaftCluster. */
  private static List<String> tlsFlags(Path files) {
    return List.of(
        "--cert-file=" + files.resolve(TlsFiles.CERTIFICATE),
        "--key-file=" + files.resolve(TlsFiles.KEY),
        "--peer-cert-file=" + files.resolve(TlsFiles.CERTIFICATE),
        "--peer-key-file=" + files.resolve(TlsFiles.KEY),
        "--peer-trusted-ca-file=" + files.resolve(TlsFiles.AUTHORITY),
        "--peer-client-cert-auth");
  }

  /** Returns whether the member knows a leader. Records the member if it is the leader itself. */
  private boolean findLeader(Member member) {
    JsonNode status = post(member, "/v3/maintenance/status", "{}");
    String leading = status.path("leader").asText("0");
    if (leading.equals(status.at("/header/member_id").asText())) {
      leader = Optional.of(member);
      version = status.path("version").asText();
    }
    return !leading.equals("0");
  }

  private JsonNode post(Member member, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(member.client().resolve(path))
            .timeout(LIMIT)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    var json = new ObjectMapper();
    try {
      return json.readTree(http.send(request, BodyHandlers.ofString()).body());
    } catch (IOException e) {
      return json.missingNode(); // The member is not listening yet.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LaboratoryException("interrupted while waiting for etcd", e);
    }
  }

  @Override
  public EtcdMembers members() {
    List<Member> leaderFirst = leaderFirst();
    return new EtcdMembers(
        name(),
        leaderFirst.stream().map(Member::client).toList(),
        new HttpPut(
            "POST",
            leaderFirst.getFirst().client().resolve("/v3/kv/put"),
            "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(base64(KEY), base64(VALUE))),
        leaderFirst.stream().map(Member::process).toList());
  }

  @Override
  public String name() {
    return "etcd " + version;
  }

  @Override
  public byte[] body(Access access) {
    return requests.body(access);
  }

  @Override
  public List<String> request(Access access, Path body) {
    return requests.request(access, body);
  }

  @Override
  public Usage usage() {
    return new Usage(
        metrics.read(leader.orElseThrow().client(), "etcd_debugging_mvcc_current_revision"),
        members.stream()
            .mapToLong(member ->
                metrics.read(member.client(), "etcd_disk_wal_fsync_duration_seconds_count"))
            .sum(),
        members.stream().mapToLong(member -> Metrics.processorNanos(member.process())).sum());
  }

  @Override
  public void close() {
    launcher.close();
    for (String name : peers.keySet()) {
      BackgroundProcess.find(home.directory(), name).ifPresent(BackgroundProcess::kill);
    }
    metrics.close();
    http.shutdownNow();
    home.remove();
  }

  private static String name(int number) {
    return "etcd-" + number;
  }

  private String address(int port) {
    return (certificate.isPresent() ? "https" : "http") + "://127.0.0.1:" + port;
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
