package sys.storage.raft.server.process.limits;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sys.storage.raft.client.settings.MemorySplit;
import sys.storage.raft.client.settings.Sizes;

/** Translates variables into JVM options, as {@code bin/raft-node} does outside the image. */
public final class JvmVariables {
  private static final String APPLIED = "-Draft.variablesApplied=true";
  private static final long MOST_KIBIBYTES = 4L << 30;

  private JvmVariables() {}

  /**
   * Returns the options that a JVM still lacks. A size in its options wins over a variable, so a
   * pod of the operator, which has both, starts only once.
   *
   * @throws IllegalArgumentException when a variable is invalid; the message is for the user
   */
  public static List<String> missingOptions(Map<String, String> variables, List<String> options) {
    if (options.contains(APPLIED)) {
      return List.of();
    }
    JvmSizes given = JvmSizes.of(options);
    var missing = new ArrayList<String>();
    if (given.heap().isEmpty()) {
      size(variables, "RAFT_HEAP", MemorySplit.SMALLEST_HEAP)
          .ifPresent(size -> missing.add(JvmSizes.HEAP + size));
    }
    if (given.data().isEmpty()) {
      size(variables, "RAFT_DIRECT_MEMORY", MemorySplit.LEAST_DATA)
          .ifPresent(size -> missing.add(JvmSizes.DATA + size));
    }
    Splitter.onPattern("\\s")
        .omitEmptyStrings()
        .split(variables.getOrDefault("JAVA_OPTS", ""))
        .forEach(missing::add);
    if (!missing.isEmpty()) {
      missing.add(APPLIED);
    }
    return missing;
  }

  private static Optional<String> size(
      Map<String, String> variables, String name, long leastMebibytes) {
    String text = variables.getOrDefault(name, "");
    if (text.isEmpty()) {
      return Optional.empty();
    }
    long kibibytes = Math.round(Sizes.ofMemory(text).orElse(0) / 1024.0);
    if (kibibytes >= leastMebibytes << 10 && kibibytes <= MOST_KIBIBYTES) {
      return Optional.of(kibibytes + "k");
    }
    throw new IllegalArgumentException(
        "%s '%s' is not a size from %dm to 4t, such as 512m, 2Gi or 2GB"
            .formatted(name, text, leastMebibytes));
  }
}
