package sys.storage.raft.server.process.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CgroupTest {

  private static final String V1_UNLIMITED = "9223372036854771712";
  private static final CgroupLimits LIMITED =
      new CgroupLimits(OptionalLong.of(384), false, OptionalLong.of(150), OptionalLong.of(2));

  private final CgroupFiles files;

  CgroupTest(@TempDir Path directory) {
    files = new CgroupFiles(directory.resolve("with space"));
  }

  @Test
  void theLowestLimitOfAGroupAndItsParentsCounts() throws IOException {
    files
        .v2("/a/b:c")
        .write("v2/a/b:c/memory.max", 512 << 20)
        .write("v2/a/memory.max", 384 << 20)
        .write("v2/a/b:c/pids.max", 150)
        .write("v2/a/pids.max", "max")
        .write("v2/a/b:c/cpu.max", "max 100000")
        .write("v2/cpu.max", "150000 100000");
    assertThat(files.limits()).isEqualTo(LIMITED);
  }

  @Test
  void aContainerOfVersion1FindsItsGroupAtTheMountPoint() throws IOException {
    files
        .v1("/kubepods/pod/c", "/kubepods/pod/c")
        .write("memory/memory.limit_in_bytes", 384 << 20)
        .write("pids/pids.max", 150)
        .write("cpu,cpuacct/cpu.cfs_quota_us", 200_000)
        .write("cpu,cpuacct/cpu.cfs_period_us", 100_000);
    assertThat(files.limits()).isEqualTo(LIMITED);
  }

  @Test
  void version1TellsTheMemoryLimitOfAHiddenParent() throws IOException {
    files
        .v1("/pod/c", "/pod/c")
        .write("memory/memory.limit_in_bytes", V1_UNLIMITED)
        .write("memory/memory.stat", "rss 1\nhierarchical_memory_limit " + (384 << 20));
    assertThat(files.limits().memory()).hasValue(384);
    assertThat(files.limits().memoryIsShared()).isTrue();
  }

  @Test
  void missingFilesAndUnlimitedValuesSetNoLimit() throws IOException {
    assertThat(files.limits()).isEqualTo(CgroupLimits.NONE);
    files
        .v1("/a", "/")
        .write("memory/a/memory.limit_in_bytes", V1_UNLIMITED)
        .write("pids/a/pids.max", "max")
        .write("cpu,cpuacct/a/cpu.cfs_quota_us", -1)
        .write("cpu,cpuacct/a/cpu.cfs_period_us", 100_000);
    assertThat(files.limits()).isEqualTo(CgroupLimits.NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"v2/a/memory.high", "v2/memory.high", "v2/a/memory.max"})
  void theLowestOfAllMemoryLimitsCounts(String lowest) throws IOException {
    files
        .v2("/a")
        .write("../meminfo", "MemTotal:  1048576 kB")
        .write("v2/a/memory.max", 600 << 20)
        .write(lowest, 300 << 20);
    assertThat(files.limits().memory()).hasValue(300);
    assertThat(files.limits().memoryIsShared()).isFalse();
  }

  @Test
  void theMachinesMemoryIsASharedLimit() throws IOException {
    files.write("cgroup", "").write("../meminfo", "MemTotal:     733184 kB\nMemFree: 1 kB");
    assertThat(files.limits().memory()).hasValue(716 - 128);
    assertThat(files.limits().memoryIsShared()).isTrue();
  }
}
