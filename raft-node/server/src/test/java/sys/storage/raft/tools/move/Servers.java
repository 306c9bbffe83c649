package sys.storage.raft.tools.move;

import com.google.common.io.Closer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The three servers of one store, which keep their data when they are killed. */
abstract class Servers implements Closeable {
  final Site site;
  final String name;

  /** The port of the etcd API. */
  final int port;

  /** Flags that a test adds before it starts the servers. */
  final List<String> extraFlags = new ArrayList<>();

  private final Map<String, Process> processes = new ConcurrentHashMap<>();
  private final Map<String, Closeable> running = new HashMap<>();

  Servers(Site site, String name, int port) {
    this.site = site;
    this.name = name;
    this.port = port;
  }

  /** Starts a server, and returns what kills it. */
  abstract Closeable start(String host) throws IOException;

  /** Starts the servers that are not running. */
  final void startAll() throws IOException {
    for (String host : site.hosts) {
      if (!running.containsKey(host)) {
        site.journal.note("starting %s at %s:%d".formatted(name, host, port));
        running.put(host, start(host));
      }
    }
  }

  final void kill(String host) throws IOException {
    Closeable server = running.remove(host);
    if (server != null) {
      site.journal.note("killing %s at %s".formatted(name, host));
      server.close();
    }
  }

  /** Sends SIGTERM to a process, and waits for its end. */
  final void terminate(String host) throws IOException {
    Process process = Objects.requireNonNull(processes.remove(host));
    process.destroy();
    site.journal.waitFor("the end of " + host, () -> !process.isAlive());
    kill(host);
  }

  final void killAll() throws IOException {
    var all = Closer.create();
    for (String host : site.hosts) {
      all.register(() -> kill(host));
    }
    all.close();
  }

  /** Returns the CPU time of the running processes. */
  final Duration cpuTime() {
    return processes.values().stream()
        .flatMap(it -> it.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  final Path dataDirectory(String host) {
    return site.directory.resolve(name + "-" + host);
  }

  /** Starts a process that fails the run if it ends by itself. */
  final Closeable spawn(String host, Path program, List<String> flags) throws IOException {
    String log = name + "-" + host;
    Process process =
        site.launch(log, Stream.concat(Stream.of(program.toString()), flags.stream()).toList());
    processes.put(host, process);
    var exited = new AssertionError("a server has exited: see " + site.log(log));
    var report =
        process
            .onExit()
            .thenRun(() -> {
              if (processes.containsValue(process)) {
                site.journal.fail(exited);
              }
            });
    return () -> {
      report.cancel(false);
      process.destroyForcibly().onExit().join();
    };
  }

  @Override
  public void close() throws IOException {
    killAll();
  }
}
