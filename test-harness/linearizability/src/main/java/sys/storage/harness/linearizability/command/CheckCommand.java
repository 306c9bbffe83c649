package sys.storage.harness.linearizability.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import sys.storage.harness.linearizability.Checker;
import sys.storage.harness.linearizability.CheckerOptions;
import sys.storage.harness.linearizability.format.DataType;
import sys.storage.harness.linearizability.format.FailedCas;
import sys.storage.harness.linearizability.format.FormatException;
import sys.storage.harness.linearizability.format.HistoryText;
import sys.storage.harness.linearizability.format.JepsenEdn;
import sys.storage.harness.linearizability.format.JepsenRegisters;
import sys.storage.harness.linearizability.format.JepsenText;
import sys.storage.harness.linearizability.format.PorcupineKv;
import sys.storage.harness.linearizability.format.Recording;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.model.KeyValue;
import sys.storage.harness.linearizability.model.Lock;
import sys.storage.harness.linearizability.model.Model;
import sys.storage.harness.linearizability.model.Register;
import sys.storage.harness.linearizability.picture.Annotation;
import sys.storage.harness.linearizability.picture.CounterexampleSvg;
import sys.storage.harness.linearizability.picture.HistoryPage;
import sys.storage.harness.linearizability.verdict.Verdict;

/**
 * The command {@code check --model MODEL --format FORMAT [--html OUT] FILE…}. Prints one line
 * {@code FILE verdict} per file. The exit code is 0 if all histories are linearizable, and 1 if any
 * has a violation. Otherwise it is 2: a verdict is unknown, or a file cannot be read.
 */
public final class CheckCommand {

  private static final Path STANDARD_INPUT = Path.of("-");
  private static final int LEGAL = 0;
  private static final int VIOLATED = 1;
  private static final int UNDECIDED = 2;

  private final CheckArguments arguments;
  private final PrintStream out;
  private final PrintStream errors;
  private final UnaryOperator<byte[]> toUtf8;
  private boolean pictured;

  private CheckCommand(
      CheckArguments arguments, PrintStream out, PrintStream errors, UnaryOperator<byte[]> toUtf8) {
    this.toUtf8 = toUtf8;
    this.arguments = arguments;
    this.out = out;
    this.errors = errors;
  }

  public static void main(String[] arguments) {
    System.exit(run(List.of(arguments), System.out, System.err));
  }

  /** Runs the command and returns its exit code. */
  public static int run(List<String> arguments, PrintStream out, PrintStream errors) {
    return run(arguments, out, errors, UnaryOperator.identity());
  }

  /**
   * Runs the command and returns its exit code.
   *
   * @param toUtf8 converts a file. The checker has no library that knows other encodings
   */
  public static int run(
      List<String> arguments, PrintStream out, PrintStream errors, UnaryOperator<byte[]> toUtf8) {
    CheckArguments parsed;
    try {
      parsed = new CheckArguments(arguments);
    } catch (IllegalArgumentException e) {
      errors.println("check: " + e.getMessage());
      errors.print(CheckArguments.USAGE);
      return UNDECIDED;
    }
    if (parsed.help) {
      out.print(CheckArguments.USAGE);
      return LEGAL;
    }
    return new CheckCommand(parsed, out, errors, toUtf8).checkAll();
  }

  private int checkAll() {
    int worst = LEGAL;
    for (Path file : arguments.files) {
      int code;
      try {
        code = check(file);
      } catch (NoSuchFileException unused) {
        code = unread(file, "there is no such file");
      } catch (IOException | FormatException e) {
        code = unread(file, String.valueOf(e.getMessage()));
      } catch (OutOfMemoryError unused) {
        code =
            unread(
                file,
                "it needs more memory than the %d MB that Java may use"
                    .formatted(Runtime.getRuntime().maxMemory() >> 20));
      } catch (RuntimeException e) {
        // An uncaught exception would exit with code 1, which means a violation.
        code = unread(file, "this is a bug in the checker, please report it");
        e.printStackTrace(errors);
      }
      // A violation takes precedence over an unknown verdict.
      worst = worst == VIOLATED || code == VIOLATED ? VIOLATED : Math.max(worst, code);
    }
    return worst;
  }

  private void verdict(Path file, String verdict) {
    out.println(Printable.text(file) + " " + verdict);
  }

  /** Returns the checker's options. Skips minimizing if no counterexample will be shown. */
  private CheckerOptions options() {
    boolean shown = !arguments.quiet || arguments.html.isPresent() || arguments.svg.isPresent();
    return shown ? arguments.options : arguments.options.withMinimizeMillis(0);
  }

  private int unread(Path file, String why) {
    verdict(file, "unknown");
    errors.println("check: cannot read %s: %s".formatted(Printable.text(file), why));
    return UNDECIDED;
  }

  private int check(Path file) throws IOException {
    String text =
        HistoryText.decode(
            toUtf8.apply(
                file.equals(STANDARD_INPUT) ? System.in.readAllBytes() : Files.readAllBytes(file)));
    try {
      return check(file, text);
    } catch (FormatException e) {
      String other =
          FormatGuess.of(text)
              .filter(guess -> !guess.equals(arguments.format))
              .map("; it looks like --format %s"::formatted)
              .orElse("");
      throw new FormatException(e.getMessage() + other, e);
    }
  }

  private int check(Path file, String text) throws IOException {
    if (arguments.model.equals("lock") && arguments.format.startsWith("jepsen")) {
      return check(
          file,
          new Lock(),
          arguments.format.equals("jepsen") ? JepsenText.lock(text) : JepsenEdn.lock(text),
          List.of());
    }
    return switch (arguments.format) {
      case "jepsen" -> check(file, JepsenText.registers(text, arguments.failedCas));
      case "jepsen-edn" ->
          check(file, JepsenEdn.registers(text, arguments.failedCas.orElse(FailedCas.NO_EFFECT)));
      case "porcupine" ->
          check(
              file,
              KeyValue.startingWith(arguments.initial.orElse("")),
              PorcupineKv.read(text),
              List.of());
      default ->
          check(
              file,
              arguments
                  .initial
                  .flatMap(value -> DataType.startingWith(arguments.model, value))
                  .or(() -> DataType.named(arguments.model))
                  .orElseThrow(),
              text);
    };
  }

  private <S, I, O> int check(Path file, DataType<S, I, O> type, String text) throws IOException {
    Recording<I, O> recording = type.read(text);
    return check(file, type.model(), recording.history(), recording.annotations());
  }

  private int check(Path file, JepsenRegisters all) throws IOException {
    JepsenRegisters registers = arguments.nilFitsAll ? all.withoutReadsOfNil() : all;
    return registers.isOne()
        ? check(file, new Register(arguments.initial), registers.one(), List.of())
        : check(
            file,
            arguments.initial.map(KeyValue::startingWith).orElseGet(KeyValue::new),
            registers.byKey(),
            List.of());
  }

  private <S, I, O> int check(
      Path file, Model<S, I, O> model, History<I, O> history, List<Annotation> annotations)
      throws IOException {
    if (history.size() == 0) {
      throw new FormatException(
          "it contains no operation in the format %s, so there is nothing to check"
              .formatted(arguments.format));
    }
    if (history.operations().stream().noneMatch(Operation::isOk)) {
      errors.println(
          "check: %s: none of its %d operations was answered, so the history proves nothing"
              .formatted(Printable.text(file), history.size()));
    }
    Verdict<I, O> verdict =
        new Checker<>(model, options())
            .check(
                history,
                () -> {
                  verdict(file, "violation");
                  out.flush();
                });
    int code =
        switch (verdict) {
          case Verdict.Linearizable<I, O> unused -> {
            verdict(file, "linearizable");
            yield LEGAL;
          }
          case Verdict.Violation<I, O> violation -> {
            if (!arguments.quiet) {
              errors.print(Story.of(model, violation));
              Hints.of(model, history, violation, arguments)
                  .forEach(hint -> errors.println("  " + hint));
            }
            yield VIOLATED;
          }
          case Verdict.Unknown<I, O>(var partition, var reason, var progress, var unused) -> {
            verdict(file, "unknown");
            errors.println(
                "check: %s, partition %s: stopped by %s after %s"
                    .formatted(Printable.text(file), Printable.text(partition), reason, progress));
            yield UNDECIDED;
          }
        };
    for (Verdict.Finding finding : verdict.findings()) {
      errors.println(
          "check: %s, partition %s: the order of the revisions is not a linearization: %s"
              .formatted(
                  Printable.text(file),
                  Printable.text(finding.partition()),
                  Printable.text(finding.fault())));
    }
    boolean drawn = true;
    if (verdict instanceof Verdict.Violation<I, O> violation) {
      drawn = written(arguments.svg, () -> CounterexampleSvg.of(model, violation));
    }
    if (code == VIOLATED || !pictured) {
      drawn &=
          written(
              arguments.html,
              () -> HistoryPage.of(file.toString(), model, history, verdict, annotations));
      pictured = code == VIOLATED;
    }
    return drawn || code == VIOLATED ? code : UNDECIDED;
  }

  /** Writes the picture if a file was requested. Returns false only if writing fails. */
  private boolean written(Optional<Path> file, Supplier<String> picture) {
    if (file.isEmpty()) {
      return true;
    }
    try {
      Files.writeString(file.get(), picture.get());
      return true;
    } catch (IOException e) {
      errors.println("check: cannot write %s: %s".formatted(file.get(), e));
      return false;
    }
  }
}
