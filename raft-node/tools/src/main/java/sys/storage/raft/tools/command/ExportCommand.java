package sys.storage.raft.tools.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import sys.storage.raft.disk.DiskTrouble;
import sys.storage.raft.engine.etcdfile.EtcdExport;

/** Converts a backup or snapshot into etcd's snapshot format. */
@Command(
    name = "export",
    mixinStandardHelpOptions = true,
    description = {
      "Converts SOURCE, a backup or a file from etcdctl snapshot save, into FILE, a snapshot that"
          + " etcd 3.4 or later can restore. No member has to run.",
      "etcd gets all keys, revisions, leases, users, passwords and roles. It skips the revisions that clients may have seen since SOURCE was saved, and cancels their watches as compacted.",
      "The memory does not grow with the data. The directory of FILE needs free space of about"
          + " three times the size of SOURCE, or four times if that is encrypted."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:FILE is complete", "1:the export failed", "2:invalid arguments"})
public final class ExportCommand implements Callable<Integer> {

  private static final int CANNOT_EXPORT = 1;
  private static final long GIB = 1L << 30;

  @Spec private CommandSpec spec;
  @Mixin private KeyFileOption key;
  @Mixin private HashCheckOption hash = new HashCheckOption();

  @Option(
      names = "--writers-stopped",
      description =
          "State that the cluster made no revision after SOURCE, not even by the end of a lease. etcd then continues its revisions, and watches resume within the history that SOURCE holds.")
  private boolean writersStopped;

  @Parameters(
      index = "0",
      paramLabel = "SOURCE",
      description = "Any file that raft-node restore accepts.")
  private Path source;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "The new file. It must not exist yet, and only its owner can read it.")
  private Path file;

  /** Sets placeholder values, which picocli replaces. */
  private ExportCommand() {
    spec = CommandSpec.create();
    key = new KeyFileOption();
    source = Path.of("");
    file = source;
  }

  @Override
  public Integer call() {
    PrintWriter errors = spec.commandLine().getErr();
    try {
      export(spec.commandLine().getOut(), errors);
      return 0;
    } catch (IOException e) {
      errors.println("cannot export: " + explain(e));
      return CANNOT_EXPORT;
    }
  }

  private void export(PrintWriter out, PrintWriter errors) throws IOException {
    if (Files.exists(source) && !Files.isRegularFile(source)) {
      throw new IOException(
          source
              + " is not a regular file: name the .snapshot file of a backup, or save one with"
              + " etcdctl snapshot save");
    }
    var progress = new ProgressPrinter(errors, System::nanoTime);
    Path directory = Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
    try (SourceFile given =
        key.open(source, () -> Files.createTempFile(directory, "decrypted-", ".part"), progress)) {
      if (given.isOfEtcd()) {
        hash.check(given);
        EtcdExport.copy(given.file(), file, progress);
        out.printf(
            "%s is in etcd's format already, so %s is a copy of it. If clients have seen later revisions, restore it with --mark-compacted --bump-revision=1000000000.%n",
            source, file);
      } else {
        describe(
            EtcdExport.convert(
                given.file(),
                file,
                writersStopped ? Optional.empty() : Optional.of(Instant.now()),
                progress),
            out);
        given.warnIfUnconfirmed(errors);
      }
    }
    out.printf(
        "Restore this file for each member of etcd: etcdutl snapshot restore %s --data-dir=DIR ...%n",
        file);
    quotaWarning(Files.size(file)).ifPresent(errors::println);
  }

  private void describe(EtcdExport.Contents contents, PrintWriter out) {
    out.printf(
        """
        %s now contains revision %d: %d keys, %d leases, %d users, %d roles.
        Authentication is %s. Watches can resume from revision %d on.
        """,
        file,
        contents.sourceRevision(),
        contents.keys(),
        contents.leases(),
        contents.accounts().users().size(),
        contents.accounts().roles().size(),
        contents.accounts().enabled() ? "enabled" : "disabled",
        contents.firstWatched());
    if (contents.droppedQuotas() > 0) {
      out.printf(
          "etcd has no quotas for prefixes, so the file lacks the %d of the snapshot.%n",
          contents.droppedQuotas());
    }
    if (contents.revision() != contents.sourceRevision()) {
      out.printf(
          "etcd starts at revision %d, which changes no key, %s.%n",
          contents.revision(),
          writersStopped
              ? "because the history cannot be continued"
              : "so that no revision is used twice");
    }
  }

  /** Warns from half of etcd's default quota on, because etcd's history needs room too. */
  static Optional<String> quotaWarning(long bytes) {
    return bytes <= GIB
        ? Optional.empty()
        : Optional.of(
            "warning: the file has %d MiB, and by default etcd refuses writes at 2048 MiB: start it with --quota-backend-bytes=%d or more"
                .formatted(bytes >> 20, Math.ceilDiv(2 * bytes, GIB) * GIB));
  }

  private String explain(IOException failure) {
    return DiskTrouble.isNoSpace(failure)
        ? "the volume of %s is full, and the export needs about %d MiB: make room, or name a file elsewhere"
            .formatted(file, Math.ceilDiv(3 * source.toFile().length(), 1 << 20))
        : DiskTrouble.of(failure);
  }
}
