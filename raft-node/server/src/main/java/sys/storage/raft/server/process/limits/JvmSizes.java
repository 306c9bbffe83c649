package sys.storage.raft.server.process.limits;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import sys.storage.raft.client.settings.MemorySplit;
import sys.storage.raft.client.settings.Sizes;

/**
 * The sizes that a JVM's options set explicitly. The defaults in {@code jvm.options} do not count.
 *
 * @param heap in MiB
 * @param data the direct memory in MiB
 */
record JvmSizes(OptionalLong heap, OptionalLong data, OptionalLong processors) {

  static final String HEAP = "-Xmx";
  static final String DATA = "-XX:MaxDirectMemorySize=";
  static final String PROCESSORS = "-XX:ActiveProcessorCount=";

  private static final Pattern HEXADECIMAL = Pattern.compile("^0x\\p{XDigit}+");

  /** Parses the options, because the JVM reports a rounded heap, which may seem not to fit. */
  static JvmSizes of(List<String> options) {
    return new JvmSizes(
        explicit(values(options, HEAP, "-XX:MaxHeapSize="), MemorySplit.DEFAULTS.heap()),
        explicit(values(options, DATA), MemorySplit.DEFAULTS.data()),
        values(options, PROCESSORS).reversed().stream()
            .limit(1)
            .mapToLong(Long::longValue)
            .filter(count -> count > 0)
            .findFirst());
  }

  /** Whether the JVM would refuse these options together with a maximum heap of so many MiB. */
  static boolean startsWithMoreHeap(List<String> options, long heap) {
    return values(options, "-Xms", "-XX:InitialHeapSize=", "-XX:MinHeapSize=").stream()
        .anyMatch(bytes -> bytes > heap << 20);
  }

  MemorySplit memory() {
    return new MemorySplit(
        heap.orElse(MemorySplit.DEFAULTS.heap()), data.orElse(MemorySplit.DEFAULTS.data()));
  }

  boolean setsMemory() {
    return heap.isPresent() || data.isPresent();
  }

  private static OptionalLong explicit(List<Long> bytes, long byDefault) {
    return bytes.isEmpty() || bytes.equals(List.of(byDefault << 20)) || bytes.getLast() == 0
        ? OptionalLong.empty()
        : OptionalLong.of(bytes.getLast() >> 20);
  }

  private static List<Long> values(List<String> options, String... names) {
    return options.stream()
        .<Long>mapMulti((option, found) -> {
          for (String name : names) {
            if (option.startsWith(name)) {
              found.accept(number(option.substring(name.length()).toLowerCase(Locale.ROOT)));
            }
          }
        })
        .toList();
  }

  /** The JVM has already checked the syntax. */
  private static long number(String text) {
    return Sizes.ofMemory(
            HEXADECIMAL.matcher(text).replaceFirst(it -> Long.decode(it.group()).toString()))
        .orElse(0);
  }
}
