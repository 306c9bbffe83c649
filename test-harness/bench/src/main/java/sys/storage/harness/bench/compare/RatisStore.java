package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sys.storage.harness.patience.FreePorts;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.laboratory.Launcher;
import sys.storage.harness.testbed.laboratory.Waiting;

/**
 * An Apache Ratis cluster that runs Ratis's counter example. {@code make suite NAME=bench-ratis}
 * builds the programs.
 */
final class RatisStore implements Store {

  private static final int MEMBERS = 3;
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Pattern VERSION = Pattern.compile("ratis-examples-([0-9.]+)\\.jar");

  private record Member(BackgroundProcess process, URI metrics) {}

  private final String classPath;
  private final LabHome home;
  private final Launcher launcher;
  private final Metrics metrics = new Metrics();
  private final List<Member> members = new ArrayList<>();
  private final String addresses;
  private final RatisLoad load;

  /**
   * Prepares the cluster without starting it.
   *
   * @param classPath the class path of the programs in {@code test-harness/ratis}
   */
  RatisStore(String classPath, LabHome home) {
    this.classPath = classPath;
    this.home = home;
    this.launcher = new Launcher(home);
    this.addresses =
        IntStream.range(0, MEMBERS)
            .mapToObj(_ -> "127.0.0.1:" + FreePorts.next())
            .collect(Collectors.joining(","));
    this.load =
        new RatisLoad(
            program("Load", List.of("-XX:TieredStopAtLevel=1"), List.of(addresses)),
            home.directory());
  }

  private List<String> program(String name, List<String> options, List<String> arguments) {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(List.of("-Xmx1g", "-cp", classPath, "sys.storage.harness.ratis." + name));
    command.addAll(arguments);
    return command;
  }

  /** Starts the members, and returns once a leader is elected. */
  void start() throws IOException {
    home.create();
    for (int number = 0; number < MEMBERS; number++) {
      int port = FreePorts.next();
      List<String> arguments =
          List.of(
              "" + number, addresses, home.directory().resolve(name(number)).toString(), "" + port);
      members.add(
          new Member(
              launcher.start(name(number), program("Member", List.of(), arguments), Map.of()),
              URI.create("http://127.0.0.1:" + port)));
    }
    Waiting.until(
        "member of Ratis", members.getFirst().process(), LIMIT, () -> total("ratis_is_leader") > 0);
  }

  /** Returns the sum of a metric over all members, or 0 if a member does not respond yet. */
  private long total(String metric) {
    try {
      return members.stream().mapToLong(member -> metrics.read(member.metrics(), metric)).sum();
    } catch (UncheckedIOException e) {
      return 0;
    }
  }

  /** Returns the only load generator that works with Ratis, which has its own protocol. */
  Generator load() {
    return load;
  }

  @Override
  public String name() {
    Matcher version = VERSION.matcher(classPath);
    if (!version.find()) {
      throw new LaboratoryException("RATIS_CLASS_PATH has no ratis-examples: " + classPath);
    }
    return "Apache Ratis " + version.group(1);
  }

  @Override
  public Usage usage() {
    return new Usage(
        members.stream()
            .mapToLong(member -> metrics.read(member.metrics(), "ratis_applied_index"))
            .max()
            .orElseThrow(),
        total("ratis_log_flushes"),
        members.stream().mapToLong(member -> Metrics.processorNanos(member.process())).sum());
  }

  @Override
  public void close() {
    launcher.close();
    load.close();
    for (int number = 0; number < MEMBERS; number++) {
      BackgroundProcess.find(home.directory(), name(number)).ifPresent(BackgroundProcess::kill);
    }
    metrics.close();
    home.remove();
  }

  private static String name(int number) {
    return "ratis-" + number;
  }
}
