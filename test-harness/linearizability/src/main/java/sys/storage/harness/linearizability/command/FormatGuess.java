package sys.storage.harness.linearizability.command;

import java.util.Optional;
import java.util.regex.Pattern;

/** Guesses the right {@code --format} for a file that could not be parsed in the given one. */
final class FormatGuess {

  private static final Pattern JSON = Pattern.compile("\\{\\s*\"");
  private static final Pattern EDN = Pattern.compile("[\\[(\\s]*(#\\S+\\s*)?\\{\\s*:");
  private static final Pattern LOG =
      Pattern.compile("(?m)\\bjepsen\\.\\w|^\\S+\\s+:(invoke|info)\\s");

  private FormatGuess() {}

  static Optional<String> of(String text) {
    String start = text.substring(0, Math.min(2000, text.length())).strip();
    if (JSON.matcher(start).lookingAt()) {
      return Optional.of("jsonl");
    }
    if (EDN.matcher(start).lookingAt()) {
      return Optional.of(start.contains(":key ") ? "porcupine" : "jepsen-edn");
    }
    return LOG.matcher(start).find() ? Optional.of("jepsen") : Optional.empty();
  }
}
