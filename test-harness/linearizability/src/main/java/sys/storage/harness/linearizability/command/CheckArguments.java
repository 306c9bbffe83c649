package sys.storage.harness.linearizability.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.linearizability.CheckerOptions;
import sys.storage.harness.linearizability.format.DataType;
import sys.storage.harness.linearizability.format.FailedCas;

/** The parsed command line of {@link CheckCommand}. */
final class CheckArguments {

  static final String USAGE =
      """
      usage: check [--model kv|register|queue|set|lock|list] [--format jepsen|jepsen-edn|porcupine|jsonl] [--failed-cas unequal|no-effect]
                   [--initial VALUE] [--read-nil nothing|anything] [--html OUT] [--svg OUT] [--millis N] [--workers N]
                   [--unpartitioned] [--quiet] FILE...
        FILE             a history; - reads the standard input
        --model          the data type that the operations act on. jsonl supports every model (default: kv); porcupine
                         supports kv; jepsen and jepsen-edn support registers with compare-and-set, and lock
        --format         jepsen: jepsen.log or history.txt; jepsen-edn: history.edn; porcupine: EDN maps; jsonl: test-harness/linearizability/README.md
        --failed-cas     what :fail means for a :cas. unequal: the values differed, so a history in which they must have been equal
                         is a violation. no-effect: the operation had no effect, for any reason; this always applies if an error
                         is given. Default: unequal for logs with "jepsen.util - ", such as the public etcd logs; no-effect for
                         current logs with "jepsen.util: ", for history.edn and for history.txt
        --initial VALUE  the initial value of each register or key; Jepsen's registers often start at 0. Default: no value,
                         or "" for porcupine
        --read-nil       what ":ok :read nil" means. nothing: the register is empty. anything: the read matches every state, as in
                         Jepsen's own checker. Default: nothing
        --html OUT       write a page that shows the last violation, or the last history if there is no violation
        --svg OUT        write a drawing of only the last violation, for use in a document
        --millis N       time limit for each file. Default: 60000
        --workers N      number of partitions checked in parallel. Default: the number of CPUs
        --unpartitioned  check all keys as one partition (no effect on list)
        --quiet          print only the verdicts, without the explanation of a violation
      Prints FILE linearizable|violation|unknown, and explains violations on the standard error. Exit codes: 0: all files are
      linearizable; 1: a violation; 2: a result is unknown, or a file is unreadable or contains no operations
      """;

  private static final int MOST_WORKERS = 1024;

  final List<Path> files = new ArrayList<>();
  String format = "jsonl";
  Optional<FailedCas> failedCas = Optional.empty();
  Optional<String> initial = Optional.empty();
  boolean nilFitsAll;
  Optional<Path> html = Optional.empty();
  Optional<Path> svg = Optional.empty();
  CheckerOptions options = CheckerOptions.standard();
  boolean quiet;
  boolean help;
  String model = "";

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException if the arguments are invalid
   */
  CheckArguments(List<String> arguments) {
    parse(arguments);
  }

  private void parse(List<String> arguments) {
    Optional<String> readNil = Optional.empty();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      switch (argument) {
        case "--help", "-h" -> {
          help = true;
          return;
        }
        case "--quiet" -> quiet = true;
        case "--unpartitioned" -> options = options.unpartitioned();
        case "--model" -> model = valueOf(arguments, ++i);
        case "--format" -> format = valueOf(arguments, ++i);
        case "--failed-cas" -> failedCas = Optional.of(failedCas(valueOf(arguments, ++i)));
        case "--initial" -> initial = Optional.of(valueOf(arguments, ++i));
        case "--read-nil" -> readNil = Optional.of(valueOf(arguments, ++i));
        case "--html" -> html = Optional.of(Path.of(valueOf(arguments, ++i)));
        case "--svg" -> svg = Optional.of(Path.of(valueOf(arguments, ++i)));
        case "--millis" ->
            options =
                options.withLimits(
                    options.limits().withMillis(numberOf(arguments, ++i, Integer.MAX_VALUE)));
        case "--workers" ->
            options = options.withWorkers((int) numberOf(arguments, ++i, MOST_WORKERS));
        default -> {
          if (argument.startsWith("--")) {
            throw new IllegalArgumentException("unknown option " + argument);
          }
          files.add(Path.of(argument));
        }
      }
    }
    if (files.isEmpty()) {
      throw new IllegalArgumentException("no history file given");
    }
    boolean registers = format.equals("jepsen") || format.equals("jepsen-edn");
    if (!registers && !format.equals("porcupine") && !format.equals("jsonl")) {
      throw new IllegalArgumentException("unknown format " + format);
    }
    if (failedCas.isPresent() && !registers) {
      throw new IllegalArgumentException("--failed-cas is for the formats jepsen and jepsen-edn");
    }
    if (readNil.isPresent()) {
      if (!registers) {
        throw new IllegalArgumentException("--read-nil is for the formats jepsen and jepsen-edn");
      }
      nilFitsAll = nilFitsAll(readNil.get());
    }
    String usual = registers ? "register" : "kv";
    if (model.isEmpty() || (registers && model.equals("cas-register"))) {
      model = usual;
    }
    if (DataType.named(model).isEmpty()) {
      throw new IllegalArgumentException(
          "unknown model %s; the models are %s"
              .formatted(model, String.join(", ", DataType.names())));
    }
    if (initial.isPresent() && DataType.startingWith(model, initial.get()).isEmpty()) {
      throw new IllegalArgumentException(
          "--initial is for the models kv and register, not for " + model);
    }
    if (!model.equals(usual) && !format.equals("jsonl") && !(registers && model.equals("lock"))) {
      throw new IllegalArgumentException(
          "format %s contains operations of the model %s, not of %s"
              .formatted(format, usual, model));
    }
  }

  private static boolean nilFitsAll(String name) {
    return switch (name) {
      case "anything" -> true;
      case "nothing" -> false;
      default ->
          throw new IllegalArgumentException(
              "--read-nil is %s, but must be 'nothing' or 'anything'".formatted(name));
    };
  }

  private static FailedCas failedCas(String name) {
    return switch (name) {
      case "unequal" -> FailedCas.UNEQUAL;
      case "no-effect" -> FailedCas.NO_EFFECT;
      default ->
          throw new IllegalArgumentException(
              "--failed-cas is %s, but must be 'unequal' or 'no-effect'".formatted(name));
    };
  }

  private static String valueOf(List<String> arguments, int at) {
    if (at == arguments.size()) {
      throw new IllegalArgumentException("%s needs a value".formatted(arguments.get(at - 1)));
    }
    return arguments.get(at);
  }

  private static long numberOf(List<String> arguments, int at, int most) {
    String text = valueOf(arguments, at);
    try {
      long number = Long.parseLong(text);
      if (number >= 1 && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below, together with the valid range.
    }
    throw new IllegalArgumentException(
        "%s %s is not a whole number in 1..%d".formatted(arguments.get(at - 1), text, most));
  }
}
