package sys.storage.harness.simulation.script;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reserved words, which cannot be used as names of machines or clients. */
final class Vocabulary {

  /** The words that begin a fact, except for the names of measures. */
  static final Set<String> FACTS =
      Set.of(
          "not",
          "leader",
          "somebody",
          "role",
          "vote",
          "configuration",
          "entry",
          "value",
          "same-state",
          "process",
          "lease",
          "caught-up",
          "held",
          "converged",
          "settled",
          "served",
          "clients-idle",
          "violated");

  private static final Set<String> RESERVED =
      Stream.of(
              FACTS.stream(),
              Stream.of(Fact.Measure.values()).map(Line::word),
              Stream.of(
                  "voters",
                  "outgoing",
                  "learners",
                  "removing",
                  "committed",
                  "losing",
                  "keeping",
                  "for",
                  "at",
                  "by",
                  "in",
                  "to",
                  "through",
                  "expecting",
                  "epoch",
                  "within",
                  "nobody",
                  "writes",
                  "reads",
                  "retries",
                  AdminStep.ADMIN,
                  Traffic.ANYONE))
          .flatMap(words -> words)
          .collect(Collectors.toUnmodifiableSet());

  private Vocabulary() {}

  static boolean isReserved(String word) {
    return RESERVED.contains(word);
  }
}
