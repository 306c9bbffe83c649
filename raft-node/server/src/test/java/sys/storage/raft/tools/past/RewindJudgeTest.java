package sys.storage.raft.tools.past;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
import sys.storage.raft.backup.Owner;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;

/**
 * Follows the advice that {@code rewind} prints, beside a clone of the cluster, under a quota, with
 * writers that go on, and after a rollback. A map of keys says what the store must then hold.
 */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class RewindJudgeTest {
  private static final Pattern MOMENT =
      Pattern.compile("name the moment with (--\\w+) (\\S+)\\.\\n");
  private static final Pattern UNDO = Pattern.compile("run rewind with (--undo) (\\S+)");
  private static final Owner OWN = Owner.of("production");
  private static final int KEYS = 400;

  private final Random random = new Random();
  private @TempDir Path root = Path.of("");

  static LongStream seeds() {
    return IntStream.range(0, Integer.getInteger("inspection.seeds", 3))
        .mapToLong(TestSeed::ofCase);
  }

  private InspectedStore open(String name, Owner owner) throws IOException {
    return new InspectedStore(root.resolve(name), 1, root.resolve("store"), owner);
  }

  private void copy(String from, String to) throws IOException {
    try (Stream<Path> files = Files.walk(root.resolve(from))) {
      for (Path file : files.toList()) {
        Files.copy(file, root.resolve(to).resolve(root.resolve(from).relativize(file)));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theAdviceLosesNoWriteOfAnotherClient(long seed) throws Exception {
    random.setSeed(seed);
    try (var store = open("first", OWN)) {
      write(store, "orders", 300);
    }
    copy("first", "clone");
    copy("first", "rolled-back");
    Instant moment;
    Map<String, String> then;
    try (var store = open("first", OWN)) {
      write(store, "orders", 50);
      store.archiveAll();
      try (var clone = open("clone", Owner.of("clone"))) {
        write(clone, "orders", 50);
        then = keys(store);
        moment = quietMoment();
        write(clone, "orders", 1);
        clone.archiveAll();
      }
      rewindAndUndo(store, moment, then);
      undoOneUser(store);
      store.archiveAll();
    }
    try (var store = open("rolled-back", OWN)) {
      write(store, "billing", 100);
      store.archiveAll();
      String flags = "rewind /k/ --overwrite" + store.archiveFlags();
      InspectedStore.Output preview = store.run(flags + " --time=" + moment);
      assertThat(preview.err()).contains("rolled back");
      succeed(store.run(flags + " --apply " + advice(MOMENT, preview)));
      assertThat(keys(store)).as("the keys of the history that was lost").isEqualTo(then);
    }
  }

  private void rewindAndUndo(InspectedStore store, Instant moment, Map<String, String> then)
      throws IOException {
    store.delete("orders", "/k/" + random.nextInt(3));
    store.fill("/k/runaway/", 3);
    write(store, "orders", 100);
    if (random.nextInt(3) > 0) {
      store.compact(store.put("/other", ""));
    }
    store.archiveAll();
    Map<String, String> damaged = keys(store);
    String flags = "rewind /k/ --overwrite" + store.archiveFlags();
    succeed(store.run("quota /k/ --keys=" + (then.size() - 1)));
    InspectedStore.Output refused = store.run(flags + " --apply --time=" + moment);
    assertThat(refused.err()).contains("would exceed its quota");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(keys(store)).isEqualTo(damaged);

    succeed(store.run("quota /k/ --keys=" + then.size()));
    String contested =
        then.keySet().stream().filter(damaged::containsKey).findFirst().orElseThrow();
    var writesAfterTheComparison =
        new StringWriter() {
          @Override
          public void write(String text, int offset, int length) {
            super.write(text, offset, length);
            if (text.contains("If this is interrupted")) {
              store.put(contested, "meanwhile");
            }
          }
        };
    String advised = advice(MOMENT, store.run(flags + " --time=" + moment));
    InspectedStore.Output applied =
        store.run(flags + " --apply " + advised, writesAfterTheComparison);
    var expected = new TreeMap<>(then);
    expected.put(contested, "meanwhile");
    assertThat(keys(store)).as(applied.err()).isEqualTo(expected);

    succeed(store.run("quota /k/ --remove"));
    var undone = new TreeMap<>(damaged);
    undone.put(contested, "meanwhile");
    write(store, "billing", 60).forEach(change -> change.applyTo(undone));
    if (random.nextBoolean()) {
      store.compact(store.put("/other", ""));
      store.archiveAll();
    }
    succeed(store.run("rewind --apply " + advice(UNDO, applied) + store.archiveFlags()));
    assertThat(keys(store)).as("the keys after the undo").isEqualTo(undone);
  }

  private void undoOneUser(InspectedStore store) throws IOException {
    long start = store.put("/other", "");
    Map<String, String> present = keys(store);
    var beforeOrders = new HashMap<String, Optional<String>>();
    var kept = new HashSet<String>();
    for (int i = 0; i < 200; i++) {
      String user = random.nextBoolean() ? "orders" : "billing";
      for (Change change : write(store, user, 1)) {
        if (user.equals("orders")) {
          beforeOrders.putIfAbsent(change.key(), Optional.ofNullable(present.get(change.key())));
        } else if (beforeOrders.containsKey(change.key())) {
          kept.add(change.key());
        }
        change.applyTo(present);
      }
    }
    beforeOrders.keySet().removeAll(kept);
    beforeOrders.forEach((key, value) -> new Change(key, value).applyTo(present));
    store.archiveAll();
    String all =
        store.run("changes /k/ --json --after-revision=" + start + store.archiveFlags()).out();
    Path list =
        Files.write(
            root.resolve("changes"),
            all.lines().filter(it -> it.contains("\"user\":\"orders\"")).toList());
    for (int repetition = 0; repetition < 2; repetition++) {
      succeed(store.run("rewind --apply --changes=" + list));
      assertThat(keys(store)).as("the keys without the changes of one user").isEqualTo(present);
    }
  }

  @Test
  void theArchiveOfACloneIsUsedOnlyIfItIsNamed() throws Exception {
    open("first", OWN).close();
    copy("first", "clone");
    Path foreign = root.resolve("foreign");
    long revision;
    try (var clone = new InspectedStore(root.resolve("clone"), 1, foreign, Owner.of("clone"))) {
      revision = clone.put("/k/a", "copy");
      clone.archiveAll();
    }
    try (var store = open("first", OWN)) {
      store.put("/k/a", "production");
      store.compact(store.delete("orders", "/k/"));
      String line = "rewind /k/ --apply --revision=%d --store=%s ".formatted(revision, foreign);
      InspectedStore.Output refused = store.run(line + "--backup=demo-11111111");
      assertThat(refused.err()).contains("writes that the running cluster does not have");
      assertThat(store.run("changes /k/ --backup=demo-11111111 --store=" + foreign).exitCode())
          .isEqualTo(1);
      assertThat(keys(store)).isEmpty();

      assertThat(store.run(line + advice(Pattern.compile("(--backup) (\\S+)"), refused)).err())
          .contains("Warning");
      assertThat(keys(store)).isEqualTo(Map.of("/k/a", "copy"));
    }
  }

  @Test
  void thePreviewShowsNeighboursAndTyposAndOneKeyCanBeNamed() throws Exception {
    try (var store = open("first", OWN)) {
      store.fill("/k/tenant-1/", 1);
      store.put("/k/tenant-10/a", "old");
      long revision = store.put("/k/team", "old");
      store.delete("orders", "/k/tenant-1/");
      Stream.of("/k/tenant-10/a", "/k/team", "/k/team-c").forEach(key -> store.put(key, "new"));
      String rewind = "rewind --overwrite --revision=" + revision;

      assertThat(store.run(rewind + " /k/tenant-1 /k/team k/* --exact=/k/te").err())
          .contains(
              " 100  /k/tenant-1/",
              " 1  /k/tenant-10/",
              " 1  /k/team-c",
              "No key began with k/*",
              "/k/te existed at neither")
          .doesNotContain("began with /k/");
      succeed(store.run(rewind + " --apply /k/tenant-1/ --exact=/k/team --exact=/k/tenant-1/5"));
      assertThat(keys(store))
          .hasSize(103)
          .containsAllEntriesOf(
              Map.of("/k/team", "old", "/k/team-c", "new", "/k/tenant-10/a", "new"));

      for (String list : List.of("", "deleted /k/team", "{\"revision\":2,\"key\":\"/k/team\"}")) {
        Path file = Files.writeString(root.resolve("changes"), list);
        assertThat(store.run("rewind --apply --changes=" + file).exitCode()).as(list).isPositive();
      }
      assertThat(List.of("--undo=5-3", "--undo=x", "--undo=3 --overwrite", "--undo=3 /k/", "/k/"))
          .allMatch(flags -> store.run("rewind " + flags).exitCode() == 2);
    }
  }

  private record Change(String key, Optional<String> value) {
    void applyTo(Map<String, String> keys) {
      keys.compute(key, (_, _) -> value.orElse(null));
    }
  }

  /** Returns the writes that have changed something. */
  private List<Change> write(InspectedStore store, String user, int count) {
    var changes = new ArrayList<Change>();
    for (int i = 0; i < count; i++) {
      String key = "/k/" + random.nextInt(KEYS);
      if (random.nextInt(4) > 0) {
        String value = Long.toString(random.nextLong() >>> random.nextInt(40));
        store
            .keys(user)
            .put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build());
        changes.add(new Change(key, Optional.of(value)));
      } else if (store
              .keys(user)
              .deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key)).build())
              .getDeleted()
          > 0) {
        changes.add(new Change(key, Optional.empty()));
      }
    }
    return changes;
  }

  private static Map<String, String> keys(InspectedStore store) {
    var keys = new TreeMap<String, String>();
    store
        .get(bytes("/k/"))
        .getKvsList()
        .forEach(it -> keys.put(it.getKey().toStringUtf8(), it.getValue().toStringUtf8()));
    return keys;
  }

  /** The archive knows the time of a write only roughly, so no write may be near the moment. */
  private static Instant quietMoment() {
    Instant moment = Instant.now().plusMillis(300);
    await().until(() -> Instant.now().isAfter(moment.plusMillis(300)));
    return moment;
  }

  private static String advice(Pattern pattern, InspectedStore.Output output) {
    Matcher found = pattern.matcher(output.err());
    assertThat(found.find()).as(output.err()).isTrue();
    return found.group(1) + "=" + found.group(2);
  }

  private static void succeed(InspectedStore.Output output) {
    assertThat(output.exitCode()).as(output.err()).isZero();
  }
}
