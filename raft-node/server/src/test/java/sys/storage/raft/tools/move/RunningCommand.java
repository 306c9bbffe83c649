package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import picocli.CommandLine;
import sys.storage.raft.backup.BackupCommands;
import sys.storage.raft.server.Main;

/** A command line of {@code raft-node}, which runs on a thread to save the start of a JVM. */
final class RunningCommand implements AutoCloseable {
  private final Journal journal;
  private final String name;
  private final StringWriter output = new StringWriter();
  private final AtomicInteger exitCode = new AtomicInteger(-1);
  private final Thread thread;

  RunningCommand(Journal journal, List<String> words, List<String> arguments) {
    this.journal = journal;
    name = "raft-node " + String.join(" ", words);
    journal.note(name);
    String[] all = Stream.concat(words.stream(), arguments.stream()).toArray(String[]::new);
    var writer = new PrintWriter(output, true);
    CommandLine program = Main.commandLine(all);
    BackupCommands.addTo(program, all);
    program.setOut(writer).setErr(writer);
    program.setExecutionExceptionHandler((failure, _, _) -> {
      if (failure instanceof InterruptedException) {
        return 130;
      }
      throw failure;
    });
    thread = Thread.ofPlatform().daemon().start(() -> exitCode.set(program.execute(all)));
  }

  /** Runs the command to its successful end. */
  void complete() {
    try {
      awaitSuccess();
    } finally {
      close();
    }
  }

  void awaitSuccess() {
    var _ = awaitExit(0);
  }

  /** Returns the output of a command that must end with this code. */
  String awaitExit(int expected) {
    journal.waitFor("the end of " + name, () -> !thread.isAlive());
    assertThat(exitCode.get())
        .as("the exit code of %s, which said:%n%s", name, output)
        .isEqualTo(expected);
    return output();
  }

  String output() {
    return output.toString();
  }

  /** Waits for a text, and returns false if the command ends without it. */
  boolean says(String text) {
    journal.waitFor(
        "'%s' from %s".formatted(text, name), () -> !thread.isAlive() || output().contains(text));
    return output().contains(text);
  }

  void awaitOutput(String text) {
    assertThat(says(text)).as("whether %s says '%s' in:%n%s", name, text, output).isTrue();
    journal.note(name + " says: " + text);
  }

  /** Interrupts the command if it still runs, as Ctrl-C does. */
  @Override
  public void close() {
    thread.interrupt();
    await("the interruption of " + name).until(() -> !thread.isAlive());
    journal.note(
        "%s ended with %s%n%s".formatted(name, exitCode, output.toString().indent(15)).strip());
  }
}
