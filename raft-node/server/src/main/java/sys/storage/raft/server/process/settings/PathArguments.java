package sys.storage.raft.server.process.settings;

import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Refuses a path that a shell would have changed. An environment file passes quotes, a tilde and a
 * carriage return on, and the member would found an empty store under that name.
 */
public final class PathArguments {

  private static final Set<String> LABELS = Set.of("DIR", "FILE", "SOURCE", "PLACE");

  private record Mistake(Pattern pattern, String advice) {
    private Mistake(String pattern, String advice) {
      this(Pattern.compile(pattern), advice);
    }
  }

  private static final List<Mistake> MISTAKES =
      List.of(
          new Mistake(
              "[\\p{Cc}\\p{Cf}]",
              "has an invisible character, such as a carriage return or a byte-order mark: save its file as UTF-8 with Unix line ends"),
          new Mistake(
              "^[\"'\\p{Pi}]|[\"'\\p{Pf}]$",
              "has quotes, which an environment file keeps: remove them"),
          new Mistake(
              "^[~$]", "begins with ~ or $, which only a shell expands: write the whole path"),
          new Mistake(
              "^\\h|\\h$|\\h#", "has a space at its end or start, or a comment: remove that"));

  private PathArguments() {}

  /**
   * Checks the paths of a command and its subcommands, whether a flag or a variable gave them. A
   * path that exists is meant as it is.
   *
   * @throws ParameterException for the first mistake
   */
  public static void check(ParseResult parsed) {
    for (CommandLine command : parsed.asCommandLineList()) {
      for (ArgSpec argument : command.getCommandSpec().args()) {
        if (LABELS.contains(argument.paramLabel())) {
          path(argument).ifPresent(path -> check(command, argument, path));
        }
      }
    }
  }

  private static Optional<String> path(ArgSpec argument) {
    Object value = argument.getValue();
    return (value instanceof Optional<?> optional ? optional : Optional.ofNullable(value))
        .map(Object::toString)
        // Some flags take a certificate in place of its file, and no message may show a key.
        .filter(text -> !text.contains("-----BEGIN") && !text.contains("AGE-SECRET-KEY-"));
  }

  private static void check(CommandLine command, ArgSpec argument, String path) {
    for (Mistake mistake : MISTAKES) {
      if (mistake.pattern().matcher(path).find() && !new File(path).exists()) {
        throw new ParameterException(
            command,
            "%s %s %s"
                .formatted(
                    argument instanceof OptionSpec flag
                        ? flag.longestName()
                        : argument.paramLabel(),
                    path,
                    mistake.advice()));
      }
    }
  }
}
