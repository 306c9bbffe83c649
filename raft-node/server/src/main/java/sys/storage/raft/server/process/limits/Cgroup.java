package sys.storage.raft.server.process.limits;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads the limits of this process from cgroup v1 or v2. A file that is missing or unreadable sets
 * no limit. A container usually cannot see its parents; only v1 then still tells their memory
 * limit. Thread-safe.
 */
final class Cgroup {

  /** Version 1 writes "no limit" as a number near 2^63, which depends on the page size. */
  private static final long UNLIMITED = 1L << 60;

  /** The MiB of a machine that stay free for its kernel and its services. */
  static final long SYSTEM_MEMORY = 128;

  // Each list has the process's own directory first, and then those of its parents.
  private final List<Path> memory;
  private final List<Path> pids;
  private final List<Path> cpu;

  private final OptionalLong machine;

  /**
   * @param process the directory {@code /proc/self}
   */
  Cgroup(Path process) {
    List<String> groups = read(process.resolve("cgroup")).lines().toList();
    List<String> mounts = read(process.resolve("mountinfo")).lines().toList();
    memory = directories("memory", groups, mounts);
    pids = directories("pids", groups, mounts);
    cpu = directories("cpu", groups, mounts);
    machine =
        read(process.resolveSibling("meminfo"))
            .lines()
            .filter(line -> line.startsWith("MemTotal:"))
            .flatMapToLong(line -> limit(line.replaceAll("\\D", "")))
            .map(kibibytes -> Math.max(1, (kibibytes >> 10) - SYSTEM_MEMORY))
            .findFirst();
  }

  /** Returns the MiB that the machine leaves to its programs. They count like a parent's limit. */
  OptionalLong machineMemory() {
    return machine;
  }

  /** Reads the limits, which may change while the process runs. */
  CgroupLimits limits() {
    LongStream ofGroups =
        LongStream.concat(
                memory.stream().flatMapToLong(Cgroup::memoryLimit),
                memory.stream().limit(1).flatMapToLong(Cgroup::inheritedMemoryLimit))
            .map(bytes -> bytes >> 20);
    OptionalLong lowest = LongStream.concat(ofGroups, machine.stream()).min();
    return new CgroupLimits(
        lowest,
        lowest.isPresent()
            && memory.stream().limit(1).flatMapToLong(Cgroup::memoryLimit).findAny().isEmpty(),
        pids.stream().flatMapToLong(group -> limit(read(group.resolve("pids.max")))).min(),
        cpu.stream().flatMapToLong(Cgroup::processors).min());
  }

  private static LongStream memoryLimit(Path group) {
    // Above memory.high, the kernel throttles a process so much that it no longer answers.
    return Stream.of("memory.max", "memory.high", "memory.limit_in_bytes")
        .flatMapToLong(name -> limit(read(group.resolve(name))));
  }

  private static LongStream inheritedMemoryLimit(Path group) {
    String key = "hierarchical_memory_limit ";
    return read(group.resolve("memory.stat"))
        .lines()
        .filter(line -> line.startsWith(key))
        .flatMapToLong(line -> limit(line.substring(key.length())));
  }

  private static LongStream processors(Path group) {
    String[] max = read(group.resolve("cpu.max")).split(" ", -1);
    String quota = max.length == 2 ? max[0] : read(group.resolve("cpu.cfs_quota_us"));
    String period = max.length == 2 ? max[1] : read(group.resolve("cpu.cfs_period_us"));
    return limit(quota).flatMap(time -> limit(period).map(each -> Math.ceilDiv(time, each)));
  }

  private static LongStream limit(String text) {
    try {
      return LongStream.of(Long.parseLong(text)).filter(it -> it > 0 && it < UNLIMITED);
    } catch (NumberFormatException _) {
      return LongStream.empty(); // Such as "max".
    }
  }

  /** A machine may use both versions. A controller belongs to v2 unless v1 has it. */
  private static List<Path> directories(
      String controller, List<String> groups, List<String> mounts) {
    Optional<String> v1 = group(controller, groups);
    Optional<String> group = v1.or(() -> group("", groups));
    List<Path> longest = List.of();
    for (String mount : mounts) {
      // ID PARENT DEVICE ROOT MOUNT_POINT OPTIONS... - TYPE SOURCE OPTIONS
      List<String> fields = List.of(mount.split(" ", -1));
      boolean matches =
          v1.isPresent()
              ? mount.contains(" - cgroup ") && lists(fields.getLast(), controller)
              : mount.contains(" - cgroup2 ");
      if (matches && group.isPresent()) {
        List<Path> found = lineage(group.get(), unescape(fields.get(3)), unescape(fields.get(4)));
        longest = found.size() > longest.size() ? found : longest;
      }
    }
    return longest;
  }

  private static Optional<String> group(String controller, List<String> groups) {
    return groups.stream()
        .map(line -> line.split(":", 3))
        .filter(fields -> fields.length == 3 && lists(fields[1], controller))
        .map(fields -> fields[2])
        .findFirst();
  }

  /** A mount shows only the groups below its root, which may be the container's own group. */
  private static List<Path> lineage(String group, String mountRoot, String mountPoint) {
    try {
      Path own = Path.of(group);
      Path root = Path.of(mountRoot);
      var directories = new ArrayList<>(List.of(Path.of(mountPoint)));
      if (own.startsWith(root)) {
        for (int i = root.getNameCount(); i < own.getNameCount(); i++) {
          directories.addFirst(directories.getFirst().resolve(own.getName(i)));
        }
      }
      return directories;
    } catch (InvalidPathException _) {
      return List.of(); // The locale cannot encode the name.
    }
  }

  private static boolean lists(String names, String name) {
    return ("," + names + ",").contains("," + name + ",");
  }

  private static String unescape(String path) {
    return path.replace("\\040", " ").replace("\\134", "\\");
  }

  private static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8).strip();
    } catch (IOException _) {
      return "";
    }
  }
}
