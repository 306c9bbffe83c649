package sys.storage.raft.server.process.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.client.settings.MemorySplit;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.engine.state.settings.MemoryLimit;

class SizingTest {

  private final List<String> defaults;

  SizingTest() throws IOException {
    defaults =
        Files.readAllLines(
            Path.of(
                System.getProperty("project.root"), "raft-node/server/src/main/image/jvm.options"));
  }

  @ParameterizedTest
  @CsvSource({"384, 144, 112", "384, 144, 900", "1024, 900, 512", "1024, 96, 900", "200, 64, 64"})
  void theOperatorPredictsWhenAMemberIsFull(long limit, long heap, long data) {
    String options = "-Xmx%dm -XX:MaxDirectMemorySize=%dm".formatted(heap, data);
    MemorySplit running = corrected(sizing(memory(limit, false), options, 2)).running();
    var process = new ProcessLimits(running.heap() << 20, running.data() << 20, 0, 0);
    assertThat(new MemorySplit(heap, data).loweredTo(limit).capacity())
        .isEqualTo(MemoryLimit.fullAt(process.stateBytes()) >> 20);
  }

  @ParameterizedTest
  @CsvSource({
    "384, false, '', 144, 112, false",
    "4096, false, '', 1024, 2560, false",
    "384, true, '', 144, 112, false",
    "65536, true, '', 256, 1024, false",
    "220, false, '', 64, 28, true",
    "1024, false, -Xmx256m, 256, 640, false",
    "1024, false, -XX:MaxDirectMemorySize=700m, 196, 700, false",
    "384, false, -Xmx1G, 144, 112, true",
    "384, false, -XX:MaxDirectMemorySize=1g, 144, 112, true",
    "256, false, -Xmx192m -XX:MaxDirectMemorySize=192m, 64, 64, true",
    "1024, false, -Xmx1g -XX:MaxDirectMemorySize=102400k, 796, 100, true",
    "4096, false, -Xmx96m -XX:MaxDirectMemorySize=20m, 96, 20, false"
  })
  void theMemoryFollowsTheLimit(
      long limit, boolean shared, String explicit, long heap, long data, boolean warns) {
    Sizing sizing = corrected(sizing(memory(limit, shared), explicit, 2));
    assertThat(sizing.running()).isEqualTo(new MemorySplit(heap, data));
    assertThat(sizing.problem().isPresent()).isEqualTo(warns);
    assertThat(sizing.corrections()).isEmpty();
  }

  @Test
  void theMemberAndTheOperatorAgreeOnEveryLimit() {
    for (long limit = 256; limit < 20_000; limit += 37) {
      MemorySplit split = MemorySplit.of(limit);
      String options = "-Xmx%dm -XX:MaxDirectMemorySize=%dm".formatted(split.heap(), split.data());
      Sizing told = sizing(memory(limit, false), options, 2);
      assertThat(told.corrections()).isEmpty();
      assertThat(told.problem()).isEmpty();
      assertThat(corrected(sizing(memory(limit, false), "", 2)).running()).isEqualTo(split);
    }
  }

  @Test
  void moreDirectMemoryAloneAddsNoRoomSoTheRemedyNamesTheLimit() {
    Sizing raised = sizing(memory(1024, false), "-Xmx384m -XX:MaxDirectMemorySize=700m", 2);
    assertThat(corrected(raised).running()).isEqualTo(MemorySplit.of(1024));
    assertThat(Remedy.MORE_MEMORY.text()).contains("RAFT_DIRECT_MEMORY", "memory limit");
  }

  @Test
  void withoutALimitNothingChanges() {
    Sizing sizing = sizing(CgroupLimits.NONE, "", 512);
    assertThat(sizing.corrections()).isEmpty();
    assertThat(sizing.problem()).isEmpty();
  }

  @Test
  void theInitialHeapShrinksWithTheMaximum() {
    assertThat(sizing(memory(384, false), "-Xms1g -Xmx1g", 2).corrections()).contains("-Xms144m");
  }

  @Test
  void tasksAndMemoryLimitTheProcessors() {
    assertThat(sizing(tasks(150), "", 64).corrections()).contains("-XX:ActiveProcessorCount=4");
    assertThat(sizing(memory(512, false), "", 128).corrections())
        .contains("-XX:ActiveProcessorCount=5");
  }

  @Test
  void tooFewTasksAreAProblem() {
    assertThat(sizing(tasks(150), "", 64).problem()).isEmpty();
    assertThat(sizing(tasks(80), "", 2).problem().orElseThrow()).contains("80", "at least 100");
    assertThat(sizing(tasks(150), "-XX:ActiveProcessorCount=64", 64).problem().orElseThrow())
        .contains("=64 does not fit");
  }

  private Sizing sizing(CgroupLimits limits, String explicit, int processors) {
    var options = new ArrayList<>(defaults);
    options.addAll(List.of(explicit.split(" ", -1)));
    return new Sizing(limits, options, processors);
  }

  private static Sizing corrected(Sizing first) {
    var options = new ArrayList<>(first.options());
    options.addAll(first.corrections());
    return new Sizing(first.limits(), options, first.visibleProcessors());
  }

  private static CgroupLimits memory(long limit, boolean shared) {
    return new CgroupLimits(
        OptionalLong.of(limit), shared, OptionalLong.empty(), OptionalLong.empty());
  }

  private static CgroupLimits tasks(long limit) {
    return new CgroupLimits(
        OptionalLong.empty(), false, OptionalLong.of(limit), OptionalLong.empty());
  }
}
