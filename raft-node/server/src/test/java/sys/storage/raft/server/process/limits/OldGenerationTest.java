package sys.storage.raft.server.process.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs a JVM with the options of a member, because the behavior depends on its collector. */
@Tag("long")
class OldGenerationTest {

  /** If a later JDK fails this test, {@link OldGeneration} is no longer needed. */
  @Test
  void theJvmAloneLetsGarbageEnlargeTheHeap() throws Exception {
    Outcome outcome = run(new Load(20, 100, Integer.MAX_VALUE));
    assertThat(outcome.collections).isZero();
    assertThat(outcome.peakMebibytes).isGreaterThan(100);
  }

  @Test
  void aSteadyLoadStopsEnlargingTheHeap() throws Exception {
    Outcome outcome = run(new Load(20, 100, 1));
    assertThat(outcome.peakMebibytes).isLessThan(50);
    assertThat(outcome.collections).isBetween(1L, 12L);
  }

  @Test
  void theMemoryOfABurstIsGivenBack() throws Exception {
    Outcome outcome = run(new Load(20, 100, 100));
    assertThat(outcome.peakMebibytes).isGreaterThan(100);
    assertThat(outcome.finalMebibytes).isLessThan(50);
  }

  @Test
  void aSmallHeapIsNotCollected() throws Exception {
    assertThat(run(new Load(15, 10, 1)).collections).isZero();
  }

  @Test
  void aHeapWithManyLiveObjectsIsCollectedOnlyOnce() throws Exception {
    assertThat(run(new Load(60, 60, 1)).collections).isOne();
  }

  /** The sizes are in MiB. */
  private record Load(int live, int garbage, int garbagePerCheck) {}

  private record Outcome(long collections, long peakMebibytes, long finalMebibytes) {}

  private static Outcome run(Load load) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@src/main/image/jvm.options",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName(),
                Integer.toString(load.live),
                Integer.toString(load.garbage),
                Integer.toString(load.garbagePerCheck))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    List<Long> figures = process.inputReader().lines().map(Long::valueOf).toList();
    assertThat(process.waitFor()).isZero();
    return new Outcome(figures.get(0), figures.get(1), figures.get(2));
  }

  static final class Program {

    /** The compiler must not remove the allocations that cause young collections. */
    @SuppressWarnings("unused")
    private static volatile byte[] shortLived = {};

    private Program() {}

    public static void main(String[] arguments) {
      List<byte[]> live = promote(Integer.parseInt(arguments[0]));
      try {
        for (int garbage = 1; garbage <= Integer.parseInt(arguments[1]); garbage++) {
          var _ = promote(1);
          if (garbage % Integer.parseInt(arguments[2]) == 0) {
            OldGeneration.collectIfGrown();
          }
        }
      } finally {
        Reference.reachabilityFence(live);
      }
      MemoryPoolMXBean old =
          ManagementFactory.getMemoryPoolMXBeans().stream()
              .filter(pool -> pool.getName().equals(OldGeneration.POOL))
              .findFirst()
              .orElseThrow();
      System.out.println(collector("MarkSweepCompact").getCollectionCount());
      System.out.println(old.getPeakUsage().getCommitted() >> 20);
      System.out.println(old.getUsage().getCommitted() >> 20);
    }

    /** An object moves to the old generation after at most 16 young collections. */
    private static List<byte[]> promote(int mebibytes) {
      List<byte[]> objects = Stream.generate(() -> new byte[1024]).limit(mebibytes << 10).toList();
      GarbageCollectorMXBean young = collector("Copy");
      long end = young.getCollectionCount() + 16;
      while (young.getCollectionCount() < end) {
        shortLived = new byte[64 << 10];
      }
      return objects;
    }

    private static GarbageCollectorMXBean collector(String name) {
      return ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(collector -> collector.getName().equals(name))
          .findFirst()
          .orElseThrow();
    }
  }
}
