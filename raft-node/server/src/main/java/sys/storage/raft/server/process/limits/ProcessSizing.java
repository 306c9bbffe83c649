package sys.storage.raft.server.process.limits;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.server.process.host.Relaunch;

/** Applies {@link Sizing} to this process. Thread-safe. */
public final class ProcessSizing {

  /** Tests set the property, to give a process limits without the right to create a cgroup. */
  private static final Cgroup CGROUP =
      new Cgroup(Path.of(System.getProperty("raft.procSelf", "/proc/self")));

  private static final Supplier<Sizing> CURRENT =
      Suppliers.memoizeWithExpiration(ProcessSizing::read, Duration.ofSeconds(1));

  private static final int MANY_PROCESSORS = 4;
  private static final int MANY_TASKS = 1_024;

  private static final Logger log = LoggerFactory.getLogger(ProcessSizing.class);

  private ProcessSizing() {}

  /**
   * Starts the program again if this JVM has the wrong sizes. Call it before the program has any
   * effect.
   */
  public static void fit(Class<?> main, String[] arguments) {
    Sizing sizing = CURRENT.get();
    limitCarriers(sizing);
    // A command that only passes data on may rightly have a larger heap than a member.
    boolean subcommand = arguments.length > 0 && arguments[0].matches("[a-z].*");
    List<String> corrections = sizing.corrections();
    if (corrections.isEmpty() || (subcommand && sizing.requested().setsMemory())) {
      return;
    }
    try {
      Relaunch.with(corrections, main);
    } catch (IOException e) {
      log.warn(
          "cannot fit the JVM into its cgroup ({}): start java with {}",
          e.getMessage(),
          String.join(" ", corrections));
    }
  }

  /**
   * Starts the program again with the options that its variables ask for. The image needs that,
   * because it has no shell for {@code bin/raft-node}.
   *
   * @throws IllegalArgumentException when a variable is invalid
   */
  public static void applyVariables(Class<?> main) throws IOException {
    List<String> missing = JvmVariables.missingOptions(System.getenv(), CURRENT.get().options());
    if (!missing.isEmpty()) {
      Relaunch.with(missing, main);
    }
  }

  /**
   * By default, the JVM adds up to 256 carriers while virtual threads log or fsync, and fails those
   * calls if the system refuses one. Only a member with few processors needs such substitutes, and
   * it keeps them unless tasks are scarce.
   */
  private static void limitCarriers(Sizing sizing) {
    String scheduler = "jdk.virtualThreadScheduler.";
    int processors = sizing.visibleProcessors();
    if (processors >= MANY_PROCESSORS || sizing.limits().tasks().orElse(MANY_TASKS) < MANY_TASKS) {
      String carriers = Integer.toString(Math.max(MANY_PROCESSORS, processors));
      System.getProperties().putIfAbsent(scheduler + "parallelism", carriers);
      System.getProperties()
          .putIfAbsent(
              scheduler + "maxPoolSize", System.getProperty(scheduler + "parallelism", carriers));
    }
  }

  /** Logs the sizes if there are limits, and warns of those that do not fit. */
  public static void report() {
    Sizing sizing = CURRENT.get();
    if (!sizing.limits().equals(CgroupLimits.NONE)) {
      log.info(
          "within the limits of its cgroup and its machine, the member uses {} processors, {}",
          sizing.visibleProcessors(),
          Sizing.text(sizing.running()));
    }
    problem().ifPresent(problem -> log.warn("{}", problem));
  }

  /** Returns what does not fit the limits, as they were at most a second ago, and what to do. */
  public static Optional<String> problem() {
    Sizing sizing = CURRENT.get();
    boolean byMachine =
        CGROUP.machineMemory().isPresent()
            && CGROUP.machineMemory().equals(sizing.limits().memory());
    String origin =
        byMachine
            ? ". The memory limit is the machine's memory, less %d MiB for the system"
                .formatted(Cgroup.SYSTEM_MEMORY)
            : "";
    return sizing.problem().map(problem -> problem + origin);
  }

  public static ThreadBudget threads() {
    return ThreadBudget.of(CURRENT.get().limits());
  }

  private static Sizing read() {
    return new Sizing(
        CGROUP.limits(),
        ManagementFactory.getRuntimeMXBean().getInputArguments(),
        Runtime.getRuntime().availableProcessors());
  }
}
