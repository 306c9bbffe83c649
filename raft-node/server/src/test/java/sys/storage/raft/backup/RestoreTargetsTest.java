package sys.storage.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.backup.encryption.KeyFile;
import sys.storage.raft.backup.encryption.TestKey;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.KeyedStore;
import sys.storage.raft.backup.store.MemoryBucket;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/**
 * Writes at random into a cluster with an encrypted archive. Then reads its past by every kind of
 * target, under odd spellings of the place, and compares that with the writer's record.
 */
class RestoreTargetsTest {

  private static final String FOLDER = "demo-11111111";
  private static final int WRITES = 12;

  private final SplittableRandom random = new SplittableRandom(Long.getLong("test.seed", 1));
  private final MemoryBucket bucket = new MemoryBucket();
  private final Path keyFile;
  private final TestCluster cluster;
  private final BackupStore store;
  private final RunningArchive archive;

  /** A write, and a time at which it was the last one. */
  private record Write(String value, long etcdRevision, Instant time) {}

  RestoreTargetsTest(@TempDir Path directory) throws IOException {
    keyFile =
        Files.writeString(
            directory.resolve("key.txt"), "AGE-SECRET-KEY-PQ-1QQQQ\n" + TestKey.generate().text());
    cluster = TestCluster.of(directory.resolve("old"), 1);
    store = new KeyedStore(bucket.open(), new KeyFile(keyFile.toString(), List.of())::current);
    archive =
        new RunningArchive(
            store, List.of(cluster.leader().adminUri()), Owner.NONE, AdminSecrets.NONE);
    bucket.hideMissing();
  }

  @AfterEach
  void close() throws IOException {
    archive.close();
    cluster.close();
    bucket.close();
  }

  private Write write(String value) throws Exception {
    assertThat(Http.put(cluster.leader().api().resolve("/kv/k"), value).statusCode())
        .isEqualTo(200);
    Instant time = Instant.now().plusMillis(10);
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() -> Instant.now().isAfter(time.plusMillis(10)));
    return new Write(value, EtcdRevisions.toEtcd(cluster.status().revision()), time);
  }

  private void backUp(String name) throws Exception {
    run(
        0,
        "backup",
        "--cluster=demo",
        "--name=" + name,
        "--member=" + cluster.leader().adminUri(),
        "--key-file=" + keyFile);
  }

  private void catchUp() {
    long committed = cluster.status().commitIndex();
    await()
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> archive.catchUp() >= committed);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String run(int expected, String command, String... arguments) throws Exception {
    String place = "--store=s3://backups/" + any(List.of("raft", "raft/", "/raft", "/raft//"));
    ProcessBuilder builder =
        BackupProgram.process(command, place, "--s3-endpoint=" + bucket.endpoint());
    builder.command().addAll(List.of(arguments));
    builder
        .environment()
        .putAll(Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "secret"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor())
        .as("%s %s: %s", place, List.of(arguments), output)
        .isEqualTo(expected);
    return output;
  }

  private String read(int expected, String... target) throws Exception {
    String[] arguments =
        Stream.concat(Stream.of(target), Stream.of("--key-file=" + keyFile, "k"))
            .toArray(String[]::new);
    return run(expected, "read-backup", arguments).lines().toList().getLast();
  }

  @Test
  @Tag("long")
  void eachKindOfTargetGivesWhatTheWriterRecorded() throws Exception {
    catchUp();
    var writes = new ArrayList<Write>();
    int saved = random.nextInt(WRITES - 1);
    for (int i = 0; i < WRITES; i++) {
      writes.add(write("value " + i));
      if (i == saved) {
        backUp("monday");
      }
      if (random.nextInt(3) == 0) {
        catchUp();
      }
    }
    catchUp();
    List<String> latest =
        List.of("--backup=demo", "--backup=" + FOLDER, "--backup=" + FOLDER + "/");
    String backup = "--backup=" + FOLDER + "/monday";
    Write past = any(writes);

    assertThat(read(0, any(latest))).isEqualTo(writes.getLast().value());
    assertThat(read(0, backup)).isEqualTo(writes.get(saved).value());
    assertThat(read(0, any(latest), "--time=" + past.time())).isEqualTo(past.value());
    assertThat(read(0, backup, "--etcd-revision=" + past.etcdRevision())).isEqualTo(past.value());
    assertThat(read(1, any(latest), "--time=" + write("not archived").time()))
        .contains(
            "cannot reach", "s3://backups/raft", "revision " + writes.getLast().etcdRevision());

    JsonNode listed =
        new ObjectMapper().readTree(run(0, "backups", "--json").lines().toList().getLast());
    assertThat(listed.at("/backups/1/etcdRevision").asLong())
        .isEqualTo(writes.get(saved).etcdRevision());
    assertThat(listed.path("restorable")).hasSize(1);
    assertThat(read(0, any(latest), "--time=" + listed.at("/restorable/0/until").asText()))
        .isEqualTo(writes.getLast().value());
  }

  @Test
  void aDroppedKeyIsReportedAndTheArchiveBeginsAnew() throws Exception {
    catchUp();
    String dropped = store.keys().label().orElseThrow();
    Files.writeString(keyFile, TestKey.generate().text());
    write("after the change");
    catchUp();
    catchUp();
    assertThat(cluster.status().archive().orElseThrow().missingKey()).contains(dropped);
    assertThat(read(0, "--backup=demo")).isEqualTo("after the change");
  }

  @Test
  void aNameThatTwoClustersHadIsNotGuessed() throws Exception {
    catchUp();
    store.write("demo-22222222/begun.snapshot", new byte[1]);
    assertThatThrownBy(
            () -> RestoreTarget.of(store, "demo", new PointInTimeOptions(), Optional.empty()))
        .hasMessageContainingAll(FOLDER + " (until ", "demo-22222222");
    assertThat(
            RestoreTarget.of(
                    store,
                    "demo",
                    new PointInTimeOptions(),
                    Optional.of(new UUID(0x22222222L << 32, 0)))
                .name())
        .isEqualTo(FOLDER);
  }
}
