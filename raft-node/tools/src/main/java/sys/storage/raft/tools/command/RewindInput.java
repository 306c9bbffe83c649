package sys.storage.raft.tools.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import sys.storage.raft.client.settings.UserText;
import sys.storage.raft.tools.past.ChosenChanges;

/** What {@code rewind} reads: a list of changes, and the answer to its question. */
final class RewindInput {

  private static final Path TERMINAL = Path.of("/dev/tty");

  @Option(
      names = "--changes",
      paramLabel = "FILE",
      description =
          "Undo the changes in a file, or in standard input for -, as changes --json prints them. A key stays if any other change came later.")
  private Optional<String> file = Optional.empty();

  @Option(names = "--yes", description = "Do not ask at a terminal before overwriting or deleting.")
  private boolean yes;

  /**
   * The plugin has a terminal, but this command's pod has none. Standard input then has the
   * password's line, the changes up to an empty line, and the answer.
   */
  @Option(
      names = "--ask",
      description = "Ask even without a terminal, and read the answer from standard input.")
  private boolean ask;

  /** Is replaced for piped changes. Looking for a byte-order mark would block on a short answer. */
  private BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));

  boolean hasChanges() {
    return file.isPresent();
  }

  boolean needsStandardInput() {
    return ask || isPiped();
  }

  private boolean isPiped() {
    return file.equals(Optional.of("-"));
  }

  ChosenChanges changes() {
    try {
      if (isPiped()) {
        in = new BufferedReader(UserText.reader(System.in, UTF_8));
        return ChosenChanges.read(in.lines().takeWhile(line -> !(ask && line.isEmpty())));
      }
      try (var lines =
          new BufferedReader(
              UserText.reader(Files.newInputStream(Path.of(file.orElseThrow())), UTF_8))) {
        return ChosenChanges.read(lines.lines());
      }
    } catch (IOException | UncheckedIOException e) {
      throw new IllegalArgumentException("cannot read %s: %s".formatted(file.orElseThrow(), e), e);
    }
  }

  /** Returns true without asking unless a person is watching. */
  boolean confirms(String question, Listing listing) throws IOException {
    boolean atConsole =
        Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    boolean endsPipeline = !ask && isPiped() && printsToTerminal();
    if (yes || !(ask || atConsole || endsPipeline)) {
      return true;
    }
    listing.working("");
    listing.note(question + " Type yes to go on.");
    if (!endsPipeline) {
      return isYes(in);
    }
    try (BufferedReader terminal = Files.newBufferedReader(TERMINAL)) {
      return isYes(terminal);
    }
  }

  private static boolean isYes(BufferedReader answers) throws IOException {
    return String.valueOf(answers.readLine()).strip().matches("(?i)y(es)?");
  }

  /** Java has a console only if standard input is a terminal too. */
  private static boolean printsToTerminal() {
    try {
      return Path.of("/dev/stdout").toRealPath().toString().matches("/dev/(pts/|tty).*");
    } catch (IOException _) {
      return false; // A pipe has no path.
    }
  }
}
