package sys.storage.raft.server;

import io.javalin.util.JavalinBindException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import sys.storage.raft.backup.ArchiveFlags;
import sys.storage.raft.backup.BackupCommands;
import sys.storage.raft.client.tls.UnusableFileException;
import sys.storage.raft.core.InvariantViolation;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.disk.DiskTrouble;
import sys.storage.raft.engine.admin.problem.Printable;
import sys.storage.raft.engine.admin.remedy.Remedy;
import sys.storage.raft.engine.member.FatalErrorHandler;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.resources.fallback.ThreadFallback;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.engine.state.read.LongReads;
import sys.storage.raft.engine.storage.directory.PeerHosts;
import sys.storage.raft.server.process.HostTemplatePeerAddresses;
import sys.storage.raft.server.process.ImageDefaults;
import sys.storage.raft.server.process.NodeProcess;
import sys.storage.raft.server.process.OpenFileLimitCheck;
import sys.storage.raft.server.process.SigtermHandler;
import sys.storage.raft.server.process.SingleMember;
import sys.storage.raft.server.process.host.HealthCommand;
import sys.storage.raft.server.process.host.StandardStreams;
import sys.storage.raft.server.process.host.SystemdNotifier;
import sys.storage.raft.server.process.limits.OldGeneration;
import sys.storage.raft.server.process.limits.ProcessSizing;
import sys.storage.raft.server.process.rehearsal.Rehearsal;
import sys.storage.raft.server.process.settings.EnvironmentVariables;
import sys.storage.raft.server.process.settings.Exposure;
import sys.storage.raft.server.process.settings.NodeSettings;
import sys.storage.raft.server.process.settings.PathArguments;
import sys.storage.raft.server.process.telemetry.LogSetup;
import sys.storage.raft.tls.NodeTls;
import sys.storage.raft.tools.command.EtcdMoveCommand;
import sys.storage.raft.tools.command.ExportCommand;
import sys.storage.raft.tools.command.InspectionCommand;
import sys.storage.raft.tools.command.RecoverCommand;
import sys.storage.raft.tools.command.RestoreCommand;
import sys.storage.raft.tools.command.VotersCommand;

/** The {@code raft-node} command, which runs one member. */
@Command(
    name = "raft-node",
    mixinStandardHelpOptions = true,
    version = "raft-node 0.7.0",
    description = "A member of a replicated key-value store.",
    sortOptions = false,
    footer = {
      "",
      "Backup commands: backup, backups, archive, send-backup, try-backup, read-backup.",
      "To see what fills the store, who changed it, and to undo that: usage, changes, rewind.",
      "To limit what a prefix may store: quota.",
      "To move in from a running etcd, use the command etcd.",
      "Each command accepts --help.",
      "RAFT_HEAP (256m) and RAFT_DIRECT_MEMORY (1g, for keys and values) set the memory.",
      "In a cgroup with a memory limit, the defaults follow that limit."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:clean shutdown after SIGTERM or SIGINT",
      "1:could not start: the data directory, the TLS files, the address or a port cannot be used",
      "2:invalid flag or environment variable, a reachable member without protection, or Java 25 is missing",
      "3:out of memory, or storage failed, is corrupt or was reverted: see the log; the"
          + " member may have to be replaced",
      "4:internal error (an inconsistent state, or a thread died): restarting is safe; please"
          + " report the error"
    })
public final class Main implements Callable<Integer> {

  static {
    // A recreated pod keeps its name but gets a new address, and by default the JVM caches the old
    // address for 30 s. The properties are set in a static block because the JVM reads them at the
    // first name lookup, which happens as early as the creation of NodeSettings.
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /** The entry point of the image sets this property. */
  private static final boolean IN_IMAGE = Boolean.getBoolean("raft.image");

  private static final int CANNOT_START = 1;
  private static final int STORAGE_FAILED = 3;
  private static final int INVARIANT_VIOLATED = 4;

  /** The exit code of the JVM's own {@code ExitOnOutOfMemoryError}. */
  private static final int OUT_OF_MEMORY = 3;

  private static final Logger log = LoggerFactory.getLogger(Main.class);

  /** Matches an argument that names a subcommand, asks for their list, or names a file of more. */
  static final Pattern NEEDS_SUBCOMMANDS =
      Pattern.compile(
          "restore|export|voters|recover|health|etcd|usage|changes|rewind|quota|--help.*|-V*h.*|@.*");

  @Spec private CommandSpec spec;

  /** Has no variable, because a service that kept it would turn a lost disk into a new cluster. */
  @Option(
      names = "--single",
      description =
          "Run a store of one member, and create it if the data directory is empty. Changes the"
              + " defaults to --name=localhost, --bind-address=127.0.0.1 and --data-dir=raft-data"
              + " (in the image, /data).")
  private boolean single;

  @Mixin private NodeSettings settings;

  /** Sets placeholder values, which picocli replaces. */
  private Main() {
    spec = CommandSpec.create();
    settings = new NodeSettings();
  }

  /** Runs until a signal stops the process. */
  public static void main(String[] args) {
    if (IN_IMAGE) {
      applyVariables();
    }
    ProcessSizing.fit(Main.class, args);
    LongReads.reserveCarrier();
    // Configure logging now, because the subcommands do not. By default, Logback prints the debug
    // lines of every library, and those lines can contain secrets.
    LogSetup.configure("info", "text");
    // Reading the annotations of the subcommands would delay each start of a member.
    CommandLine program =
        Stream.of(args).anyMatch(NEEDS_SUBCOMMANDS.asMatchPredicate())
            ? commandLine(args)
            : configured(new CommandLine(new Main()));
    BackupCommands.addTo(program, args);
    PrintWriter out = StandardStreams.out();
    int exitCode =
        program.setOut(out).setErr(StandardStreams.err()).execute(StandardStreams.arguments(args));
    LogSetup.flush();
    System.exit(StandardStreams.exitCode(exitCode, out));
  }

  private static void applyVariables() {
    try {
      ProcessSizing.applyVariables(Main.class);
    } catch (IllegalArgumentException e) {
      System.err.println(Printable.of(String.valueOf(e.getMessage())));
      System.exit(CommandLine.ExitCode.USAGE);
    } catch (IOException e) {
      log.warn(
          "RAFT_HEAP, RAFT_DIRECT_MEMORY and JAVA_OPTS have no effect ({}): use JDK_JAVA_OPTIONS",
          e.getMessage());
    }
  }

  private static void halt(int exitCode) {
    try {
      LogSetup.flush();
    } finally {
      Runtime.getRuntime().halt(exitCode);
    }
  }

  /**
   * Returns the program with its subcommands. It has the large ones only if an argument names them.
   */
  public static CommandLine commandLine(String... arguments) {
    var commandLine = new CommandLine(new Main());
    commandLine
        .addSubcommand(RestoreCommand.class)
        .addSubcommand(ExportCommand.class)
        .addSubcommand(VotersCommand.class)
        .addSubcommand(RecoverCommand.class)
        .addSubcommand(HealthCommand.class);
    if (List.of(arguments).contains("etcd")) {
      commandLine.addSubcommand(EtcdMoveCommand.class);
    }
    InspectionCommand.addTo(commandLine, ArchiveFlags::new, arguments);
    return configured(commandLine);
  }

  private static CommandLine configured(CommandLine commandLine) {
    new EnvironmentVariables(System.getenv()).ignoreServices(commandLine);
    commandLine.setExecutionStrategy(parsed -> {
      PathArguments.check(parsed);
      return new CommandLine.RunLast().execute(parsed);
    });
    commandLine.setParameterExceptionHandler((wrong, _) -> {
      CommandSpec failed = wrong.getCommandLine().getCommandSpec();
      String variables =
          failed.userObject() instanceof InspectionCommand
              ? ""
              : "; the value of a flag such as --a-b can also come from the variable RAFT_A_B";
      commandLine
          .getErr()
          .println(
              Printable.of(String.valueOf(wrong.getMessage()))
                  + variables
                  + "; see %s --help".formatted(failed.qualifiedName()));
      return commandLine.getCommandSpec().exitCodeOnInvalidInput();
    });
    return commandLine;
  }

  @Override
  public Integer call() throws InterruptedException {
    try {
      if (single) {
        SingleMember.adjust(settings, this::isGiven);
        if (IN_IMAGE) {
          ImageDefaults.adjustSingleMember(settings, this::isGiven);
        }
      }
      new EnvironmentVariables(System.getenv()).checkNames();
      settings.inImage = IN_IMAGE;
      settings.check();
      settings.readRootPassword(System.getenv());
      NodeSettings.checkMemory(ProcessLimits.ofThisProcess());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    }
    LogSetup.configure(settings.logLevel, settings.logFormat);
    LogSetup.writeInBackground();
    warnOfSettings();
    OpenFileLimitCheck.check();
    ProcessSizing.report();
    var end = new EndProcess();
    Thread.setDefaultUncaughtExceptionHandler(end::threadDied);
    var started = new AtomicReference<@Nullable NodeProcess>();
    var departing = new AtomicBoolean();
    // Register before any port opens: SIGTERM may arrive as soon as the member responds.
    SigtermHandler.handle(() -> {
      NodeProcess process = started.get();
      if (process == null) {
        log.info("stopped before start-up had completed");
        LogSetup.flush();
      } else if (departing.compareAndSet(false, true)) { // A second SIGTERM skips the drain.
        log.info("shutting down: serving requests until the clients have left");
        process.depart();
      }
      System.exit(0);
    });
    try {
      requireLocalAddress(settings.bindAddress);
      Optional<String> exposed = new Exposure(settings).objection(requiresClientCertificates());
      if (exposed.isPresent()) {
        log.error("cannot start: {}", exposed.get());
        return CommandLine.ExitCode.USAGE;
      }
      Rehearsal rehearsal = Rehearsal.start();
      NodeProcess process =
          NodeProcess.start(
              settings,
              MemberOptions.of(
                      settings.electionTimeoutMillis,
                      settings.snapshotInterval,
                      settings.historyRevisions)
                  .withSafetyMode(settings.safetyMode),
              new HostTemplatePeerAddresses(
                  PeerHosts.parse(settings.peerHost),
                  settings.clientPort,
                  settings.peerPort,
                  settings.adminPort,
                  settings.etcdPort),
              end,
              rehearsal::isRunning);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process, end), "stop"));
      started.set(process);
      log.info(
          "{} listens on {}: clients {}, etcd API {}, peers {}, admin {}",
          process.node().self(),
          settings.bindAddress,
          process.clientPort(),
          process.etcdPort().stream().mapToObj(String::valueOf).findFirst().orElse("none"),
          process.peerPort(),
          process.adminPort());
      if (single) {
        SingleMember.createIfBlank(process.node());
        ThreadFallback.PROCESS.start("announce", () -> SingleMember.announce(process, settings));
      }
      OldGeneration.collectPeriodically();
      SystemdNotifier.run(System.getenv(), process::health);
      new CountDownLatch(1).await();
      return 0;
    } catch (CorruptionException e) {
      logDamage(e);
      return STORAGE_FAILED;
    } catch (InvariantViolation e) {
      return report(e);
    } catch (JavalinBindException e) {
      log.error("cannot listen on {}: {}", settings.bindAddress, e.getMessage());
      return CANNOT_START;
    } catch (UnusableFileException e) {
      log.error("cannot start with --tls-dir: {}", e.getMessage());
      return CANNOT_START;
    } catch (IOException e) {
      log.error("cannot start: {}", DiskTrouble.of(e));
      return CANNOT_START;
    }
  }

  private boolean requiresClientCertificates() throws UnusableFileException {
    Optional<Path> directory = settings.tlsDir();
    return directory.isPresent() && NodeTls.requiresClientCertificates(directory.get());
  }

  private boolean isGiven(String flag) {
    return spec.commandLine().getParseResult().hasMatchedOption(flag)
        || new EnvironmentVariables(System.getenv()).sets(spec.findOption(flag));
  }

  private void warnOfSettings() {
    var variables = new EnvironmentVariables(System.getenv());
    // Loading the subcommands would slow down every start, so they are consulted last.
    if (!variables.warnings(spec).isEmpty()) {
      CommandLine program = commandLine();
      BackupCommands.addTo(program, "backup");
      variables.warnings(program.getCommandSpec()).forEach(warning -> log.warn("{}", warning));
    }
    PeerHosts.parse(settings.peerHost).warning().ifPresent(warning -> log.warn("{}", warning));
    if (IN_IMAGE) {
      ImageDefaults.warning(settings).ifPresent(warning -> log.warn("{}", warning));
    }
  }

  /**
   * Javalin reports a missing address as a port in use. The failure does not count as an invalid
   * setting, because a machine may get its address late, and a restart then succeeds.
   */
  private static void requireLocalAddress(String address) throws IOException {
    try (var socket = new Socket()) {
      socket.bind(new InetSocketAddress(address, 0));
    } catch (SocketException e) {
      throw new IOException(
          "--bind-address %s is not an address of this machine (%s): use one of its addresses, or 0.0.0.0 for all"
              .formatted(address, e.getMessage()),
          e);
    }
  }

  /** Logs why the member's state is impossible, and returns the exit code. */
  private static int report(Throwable cause) {
    if (cause instanceof InvariantViolation violation && violation.hasLostEntries()) {
      log.error("the data directory may have been reverted to an earlier copy or VM snapshot");
      logDamage(violation);
      return STORAGE_FAILED;
    }
    log.error("internal error: inconsistent state, the member is stopping", cause);
    return INVARIANT_VIOLATED;
  }

  private static void logDamage(Exception damage) {
    log.error(
        "{}. This member may have acknowledged that data, so it must be replaced. {}."
            + " If the other voters are no majority, keep the directory, and see docs/repair/lost-majority.md",
        damage.getMessage(),
        Remedy.REPLACE_MEMBER.text());
  }

  /**
   * The shutdown hook. After SIGTERM it runs once the requests are drained; otherwise it runs
   * immediately. If a step hangs, the kubelet kills the process at the end of its grace period.
   */
  private static void stop(NodeProcess process, EndProcess end) {
    log.info("stopping");
    end.stopping = true;
    process.handOver();
    try {
      process.close();
    } catch (IOException e) {
      log.error("some resources could not be closed: {}", e.toString());
      halt(STORAGE_FAILED);
    }
    log.info("stopped");
    halt(0);
  }

  /**
   * Ends the process. After a failure it halts the JVM at once, so that the threads that are still
   * running cannot acknowledge anything. When the member restarts to form a new cluster, the
   * shutdown is orderly instead, which is safe because the member has already stopped.
   */
  private static final class EndProcess implements FatalErrorHandler {

    /** Set during shutdown, when threads may fail in any way because their resources are closed. */
    private volatile boolean stopping;

    @Override
    public void storageFailed(Throwable cause) {
      log.error(
          "storage failed, the member is stopping: {}. Check the volume. Acknowledged writes are"
              + " available after a restart, or on the other members",
          cause.toString());
      log.debug("at", cause);
      halt(STORAGE_FAILED);
    }

    @Override
    public void restartAs(String role) {
      log.warn("this member is leaving its cluster and restarting as {}", role);
      // Shut down in order, as on a signal, so that the caller still gets its response.
      ThreadFallback.PROCESS.start("restart", () -> System.exit(0));
    }

    @Override
    public void threadDied(Thread thread, Throwable cause) {
      if (stopping) {
        log.debug("thread {} ended", thread.getName(), cause);
        return;
      }
      try {
        log.error("thread {} died, the member is stopping", thread.getName(), cause);
      } finally { // After an OutOfMemoryError, logging may fail too.
        halt(cause instanceof OutOfMemoryError ? OUT_OF_MEMORY : INVARIANT_VIOLATED);
      }
    }

    @Override
    public void invariantViolated(Throwable cause) {
      halt(report(cause));
    }
  }
}
