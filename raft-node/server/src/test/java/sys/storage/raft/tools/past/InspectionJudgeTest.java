package sys.storage.raft.tools.past;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raft.engine.admin.inspection.UsageReport;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.server.Main;

/**
 * Compares the three commands with reads and watches, after random writes, failovers and
 * compactions.
 */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class InspectionJudgeTest {
  private static final List<String> PREFIXES =
      List.of("/a/", "/a/x/", "/b:", "/registry/pods/", "/registry/example.com/widgets/");
  private static final ByteString ALL = bytes("/");

  private final NavigableMap<Long, List<KeyValue>> states = new TreeMap<>();
  private final Map<Long, String> authors = new HashMap<>();
  private final List<Long> leases = new ArrayList<>();
  private final List<Event> watched = new ArrayList<>();

  static LongStream seeds() {
    return IntStream.range(0, Integer.getInteger("inspection.seeds", 2))
        .mapToLong(TestSeed::ofCase);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theCommandsAgreeWithReadsAndWatches(long seed, @TempDir Path directory) throws Exception {
    var random = new Random(seed);
    try (var store = new InspectedStore(directory, 3)) {
      for (int round = 0; round < 3; round++) {
        long start = remember(store, "root");
        Queue<Event> events = InspectedStore.watch(store.as("root"), "/", start + 1);
        for (int i = 0; i < 60; i++) {
          write(store, random);
        }
        store.archiveAll();
        checkRewind(store, random, random.nextLong(1, start + 1));
        checkRewind(store, random, random.nextLong(start, states.lastKey()));
        long end = store.put("/end", "");
        await().until(() -> events.stream().anyMatch(it -> it.getKv().getModRevision() == end));
        watched.addAll(events);
        remember(store, "root");
        store.archiveAll();
        String stopped = store.failOver();
        checkUsage(store, "/", 1 + random.nextInt(8));
        checkUsage(store, pick(PREFIXES, random), 20);
        checkChanges(store, "/", start, end, false);
        store.compact(end);
        long after = random.nextLong(1, end);
        checkChanges(store, pick(PREFIXES, random), after, random.nextLong(after, end + 1), true);
        checkChanges(store, "/", 1, end, true);
        store.cluster.start(stopped);
      }
    }
  }

  private static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static ByteString key(Random random) {
    return bytes(pick(PREFIXES, random))
        .concat(ByteString.copyFrom(new byte[] {(byte) (23 * random.nextInt(10))}));
  }

  private PutRequest put(Random random) {
    byte[] value = new byte[random.nextInt(40)];
    random.nextBytes(value);
    return PutRequest.newBuilder()
        .setKey(key(random))
        .setValue(ByteString.copyFrom(value))
        .setLease(leases.isEmpty() || random.nextInt(4) > 0 ? 0 : pick(leases, random))
        .build();
  }

  private void write(InspectedStore store, Random random) {
    String user = pick(InspectedStore.USERS, random);
    var lessor = LeaseGrpc.newBlockingStub(store.as(user));
    switch (random.nextInt(12)) {
      case 0 -> store.delete(user, pick(PREFIXES, random));
      case 1, 2 -> {
        leases.add(lessor.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3_600).build()).getID());
        if (leases.size() > 2) {
          lessor.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(leases.removeFirst()).build());
        }
      }
      case 3, 4, 5 -> {
        var transaction = TxnRequest.newBuilder();
        transaction.addCompareBuilder().setKey(key(random)).setVersion(0);
        transaction.addSuccessBuilder().setRequestPut(put(random));
        transaction
            .addSuccessBuilder()
            .setRequestPut(put(random).toBuilder().setKey(bytes("/a/both")));
        transaction.addFailureBuilder().getRequestDeleteRangeBuilder().setKey(key(random));
        store.keys(user).txn(transaction.build());
      }
      default -> store.keys(user).put(put(random));
    }
    remember(store, user);
  }

  private long remember(InspectedStore store, String user) {
    RangeResponse all = store.get(ALL);
    long revision = all.getHeader().getRevision();
    states.put(revision, all.getKvsList());
    authors.putIfAbsent(revision, user);
    return revision;
  }

  private static void checkUsage(InspectedStore store, String prefix, int top) throws IOException {
    UsageReport report = store.usage(prefix + " --sample=0 --top=" + top);
    assertThat(report.notes()).anyMatch(it -> it.contains("does not answer"));
    assertThat(report.rows().stream().skip(top))
        .as("the further rows, which must stand out")
        .allMatch(it -> it.keys() >= 20 || it.watches() >= 20 || it.writesPerSecond() > 0);
    assertThat(report.rows())
        .isSortedAccordingTo(Comparator.comparingLong(it -> -(it.bytes() + it.historyBytes())));
    for (UsageReport.Row row :
        Stream.concat(report.rows().stream(), Stream.of(report.total())).toList()) {
      ByteString name = KeyText.parse(row.name());
      List<KeyValue> found =
          store.get(name).getKvsList().stream()
              .filter(it -> row.directory() || it.getKey().equals(name))
              .toList();
      assertThat(row.keys()).as(row.name()).isEqualTo(found.size());
      assertThat(row.bytes())
          .as(row.name())
          .isEqualTo(
              found.stream().mapToLong(it -> it.getKey().concat(it.getValue()).size()).sum());
    }
  }

  private void checkChanges(
      InspectedStore store, String prefix, long after, long until, boolean archived)
      throws IOException {
    var expected = new ArrayList<List<String>>();
    for (Event event : watched) {
      long revision = event.getKv().getModRevision();
      if (revision > after
          && revision <= until
          && event.getKv().getKey().startsWith(bytes(prefix))) {
        boolean deleted = event.getType() == Event.EventType.DELETE;
        String written = event.hasPrevKv() ? "updated" : "created";
        expected.add(
            List.of(
                Long.toString(revision),
                deleted ? "deleted" : written,
                KeyText.of(event.getKv().getKey()),
                KeyText.of((deleted ? event.getPrevKv() : event.getKv()).getValue()),
                archived ? Objects.requireNonNull(authors.get(revision)) : ""));
      }
    }
    List<JsonNode> listed =
        store
            .run(
                "changes %s --json --values --after-revision=%d --until-revision=%d%s"
                    .formatted(prefix, after, until, archived ? store.archiveFlags() : ""))
            .json();
    assertThat(
            listed.stream()
                .map(line ->
                    Stream.of("revision", "change", "key", "value", "user")
                        .map(field -> line.path(field).asText().replace("lease-ended", "deleted"))
                        .toList()))
        .containsExactlyElementsOf(expected);
  }

  private void checkRewind(InspectedStore store, Random random, long revision) throws IOException {
    String prefix = random.nextBoolean() ? "/" : pick(PREFIXES, random);
    boolean overwrite = random.nextInt(3) > 0;
    List<KeyValue> past = Objects.requireNonNull(states.get(revision));
    List<KeyValue> present = store.get(ALL).getKvsList();
    Set<ByteString> leased =
        Stream.concat(past.stream(), present.stream())
            .filter(it -> it.getLease() != 0)
            .map(KeyValue::getKey)
            .collect(Collectors.toSet());
    Predicate<ByteString> affected = key -> key.startsWith(bytes(prefix)) && !leased.contains(key);
    var expected = new HashMap<>(values(present));
    expected.keySet().removeIf(affected.and(_ -> overwrite));
    past.stream()
        .filter(it -> affected.test(it.getKey()))
        .forEach(it -> expected.putIfAbsent(it.getKey(), it.getValue()));

    String command = "rewind " + prefix + store.archiveFlags() + " --json --apply --revision=";
    long undo =
        store
            .run(command + revision + (overwrite ? " --overwrite" : ""))
            .json()
            .getLast()
            .path("undoRevision")
            .asLong();
    assertThat(values(store.get(ALL).getKvsList())).isEqualTo(expected);
    remember(store, "root");
    if (random.nextBoolean()) {
      assertThat(store.run(command + undo + " --overwrite").exitCode()).isZero();
      assertThat(values(store.get(ALL).getKvsList())).isEqualTo(values(present));
      remember(store, "root");
    }
  }

  private static Map<ByteString, ByteString> values(List<KeyValue> keys) {
    return keys.stream().collect(Collectors.toMap(KeyValue::getKey, KeyValue::getValue));
  }

  @Test
  void aRewindThatIsKilledCanBeRepeatedAndOutlastsAFailover(@TempDir Path directory)
      throws Exception {
    try (var store = new InspectedStore(directory, 3)) {
      String line =
          "rewind /k/ --apply --revision=" + store.fill("/k/", 400) + store.archiveFlags();
      Map<ByteString, ByteString> before = values(store.get(ALL).getKvsList());
      long deleted = store.delete("orders", "/k/");
      store.archiveAll();
      Queue<Event> events = InspectedStore.watch(store.as("root"), "/", deleted + 1);
      var words =
          new ArrayList<>(
              List.of(
                  ProcessHandle.current().info().command().orElseThrow(),
                  "-cp",
                  System.getProperty("java.class.path"),
                  Main.class.getName()));
      words.addAll(store.arguments(line));
      Process process = new ProcessBuilder(words).start();
      try {
        await().atMost(Duration.ofMinutes(3)).until(() -> !events.isEmpty());

      } finally {
        process.destroyForcibly().waitFor();
      }
      long restored = store.get(ALL).getCount();
      assertThat(restored).isLessThan(before.size());
      store.compact(deleted);

      var repeated = CompletableFuture.supplyAsync(() -> store.run(line));
      await()
          .atMost(Duration.ofMinutes(3))
          .until(() -> repeated.isDone() || events.size() > restored + 1_000);
      var _ = store.failOver();
      assertThat(repeated.join().exitCode()).as(repeated.join().err()).isZero();
      assertThat(values(store.get(ALL).getKvsList())).isEqualTo(before);
    }
  }
}
