package sys.storage.raft.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** Ordinary writing fills the memory or the volume, whatever is written; deletions heal both. */
@Tag("long")
class FillingTest {

  private static final long SMALL = 24 << 20;
  private static final long AMPLE = 1L << 30;

  /** What the batches of a user hold; number {@code n} is the n-th batch. */
  enum Way {
    MANY_SMALL_KEYS(900, 10, 60),
    LARGE_VALUES(2, 10, 700_000),
    LONG_KEYS(200, 4_000, 10),
    /** Eight batches of keys are written again and again. */
    VALUES_THAT_GROW(100, 10, 0) {
      @Override
      String key(int batch, int operation) {
        return super.key(batch % 8, operation);
      }

      @Override
      int valueLength(int batch) {
        return 4_000 * (batch / 8 + 1);
      }
    },
    /** Keys are deleted between others that stay, so that the memory has gaps. */
    KEYS_OF_WHICH_HALF_GOES(100, 100, 5_000) {
      @Override
      String operations(int batch) {
        return batch == 0
            ? super.operations(batch)
            : super.operations(batch) + "," + halfOf(batch - 1);
      }

      private String halfOf(int batch) {
        return IntStream.range(0, size / 2)
            .mapToObj(operation -> delete(key(batch, 2 * operation)))
            .collect(Collectors.joining(","));
      }
    };

    final int size;
    private final int keyLength;
    private final int valueLength;

    Way(int size, int keyLength, int valueLength) {
      this.size = size;
      this.keyLength = keyLength;
      this.valueLength = valueLength;
    }

    String key(int batch, int operation) {
      String name = "%d-%d".formatted(batch, operation);
      return name + "k".repeat(Math.max(0, keyLength - name.length()));
    }

    int valueLength(int batch) {
      return valueLength;
    }

    String operations(int batch) {
      String value = "v".repeat(valueLength(batch));
      return IntStream.range(0, size)
          .mapToObj(operation ->
              "{\"action\":\"put\",\"key\":\"%s\",\"value\":\"%s\"}"
                  .formatted(key(batch, operation), value))
          .collect(Collectors.joining(","));
    }

    String deletions(int batch) {
      return IntStream.range(0, size)
          .mapToObj(operation -> delete(key(batch, operation)))
          .collect(Collectors.joining(","));
    }

    static String delete(String key) {
      return "{\"action\":\"delete\",\"key\":\"%s\"}".formatted(key);
    }
  }

  @ParameterizedTest
  @EnumSource
  void memoryThatIsFullHealsAfterDeletions(Way way) throws Exception {
    try (TestNode node = start(TestNode.options(SMALL), AMPLE)) {
      fillAndHeal(node, way, "memory");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aVolumeThatIsFullHealsAfterDeletions(Way way) throws Exception {
    try (TestNode node = start(TestNode.options(AMPLE), SMALL)) {
      fillAndHeal(node, way, "volume");
    }
  }

  /** The volume is empty, so no snapshot can make room, and a retry can never succeed. */
  @Test
  void aWriteThatCanNeverFitIsRefusedAsFullWhileSmallerOnesAreAccepted() throws Exception {
    try (TestNode node = start(TestNode.options(AMPLE), 2 << 20)) {
      await("the volume is measured")
          .atMost(PATIENCE)
          .until(
              () -> node.process().node().member().filter(it -> it.volumeRoom() > 0).isPresent());

      HttpResponse<String> refused =
          await("a final answer")
              .atMost(PATIENCE)
              .until(
                  () -> write(node, Way.LARGE_VALUES.operations(0)),
                  response -> response.statusCode() != 503);

      assertThat(refused.statusCode()).as(refused.body()).isEqualTo(507);
      assertThat(refused.body()).contains("volume", "elete keys");
      await("a small write is accepted")
          .atMost(PATIENCE)
          .until(() -> write(node, Way.MANY_SMALL_KEYS.operations(0)).statusCode() == 200);
    }
  }

  private static TestNode start(MemberOptions options, long volumeBytes) throws Exception {
    var disk = new MemoryDisk();
    disk.setUsableBytes(volumeBytes);
    TestNode node =
        TestNode.start(
            DataDirectory.open(disk, Path.of("/data"), "n0"),
            options,
            new TestNode.Addresses(),
            new TestNode.FailTest());
    ok(node.admin().bootstrap(new AdminRequest.Bootstrap(TestCluster.ID, 1, Member.of(node.id()))));
    return node;
  }

  private static void fillAndHeal(TestNode node, Way way, String full) throws Exception {
    int stored = 0;
    HttpResponse<String> last = write(node, way.operations(0));
    while (last.statusCode() != 507) {
      // 503 asks to wait until a snapshot has made room.
      assertThat(last.statusCode()).as(last.body()).isIn(200, 503);
      stored += last.statusCode() == 200 ? 1 : 0;
      last = write(node, way.operations(stored));
    }
    assertThat(last.body()).contains(full, "elete keys");
    assertThat(stored).as("batches that were stored").isPositive();
    assertThat(Http.get(node.api().resolve("/kv?limit=1")).statusCode()).isEqualTo(200);

    for (int batch = 0; batch < stored; batch++) {
      HttpResponse<String> deleted = write(node, way.deletions(batch));
      assertThat(deleted.statusCode()).as(deleted.body()).isEqualTo(200);
    }

    await().atMost(PATIENCE).until(() -> write(node, way.operations(0)).statusCode() == 200);
  }

  /** Repeats a batch that timed out on a busy machine. All batches here are idempotent. */
  private static HttpResponse<String> write(TestNode node, String operations) {
    String batch = "{\"operations\":[" + operations + "]}";
    return await("a batch that does not time out")
        .atMost(PATIENCE)
        .until(
            () -> Http.postJson(node.api().resolve("/kv"), batch),
            response -> response.statusCode() != 504);
  }
}
