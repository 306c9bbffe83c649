package sys.storage.raft.server.process.telemetry;

import com.sun.management.UnixOperatingSystemMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/** Exports the metrics of this process under Prometheus' standard names. */
final class ProcessMetrics {

  private static final Path STATUS = Path.of("/proc/self/status");
  private static final File DESCRIPTORS = new File("/proc/self/fd");
  private static final String RESIDENT = "VmRSS:";

  private ProcessMetrics() {}

  static void register(MeterRegistry registry) {
    Gauge.builder("process.resident.memory.bytes", ProcessMetrics::residentBytes)
        .description("Resident memory size in bytes")
        .register(registry);
    FunctionCounter.builder(
            "process.cpu.seconds", ProcessHandle.current(), ProcessMetrics::cpuSeconds)
        .description("CPU time that the process has used")
        .register(registry);
    Gauge.builder("process.open.fds", ProcessMetrics::openFiles)
        .description("Open files and connections")
        .register(registry);
    Gauge.builder("process.max.fds", ProcessMetrics::maxFiles)
        .description("Limit on open files and connections")
        .register(registry);
    Gauge.builder(
            "process.start.time.seconds",
            () -> ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3)
        .description("Start time of the process, in seconds since the Unix epoch")
        .register(registry);
  }

  private static double cpuSeconds(ProcessHandle process) {
    return process.info().totalCpuDuration().map(used -> used.toNanos() / 1e9).orElse(Double.NaN);
  }

  /** Returns NaN on systems other than Linux, and if no descriptor is left for the listing. */
  private static double openFiles() {
    String[] open = DESCRIPTORS.list();
    return open == null ? Double.NaN : open.length;
  }

  private static double maxFiles() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        ? (double) system.getMaxFileDescriptorCount()
        : Double.NaN;
  }

  /** Returns the resident set size, or NaN on systems other than Linux. */
  private static double residentBytes() {
    try {
      return Files.readAllLines(STATUS).stream()
          .filter(line -> line.startsWith(RESIDENT))
          .map(line -> line.substring(RESIDENT.length(), line.indexOf(" kB")).strip())
          .mapToDouble(kibibytes -> Long.parseLong(kibibytes) * 1024.0)
          .findFirst()
          .orElse(Double.NaN);
    } catch (IOException noSuchFile) {
      return Double.NaN;
    }
  }
}
