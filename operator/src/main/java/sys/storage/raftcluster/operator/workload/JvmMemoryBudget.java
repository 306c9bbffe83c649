package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.client.settings.MemorySplit;
import sys.storage.raft.client.settings.Sizes;

/**
 * Passes the {@link MemorySplit} of the spec's memory limit to a container. Members notice by it if
 * their real limit is lower. Without a limit, the pod sets no variables.
 */
final class JvmMemoryBudget {

  static final String HEAP = "RAFT_HEAP";
  static final String DATA = "RAFT_DIRECT_MEMORY";

  /**
   * The variable that passes the memory sizes to an image that starts {@code java} directly. It
   * saves a second start of the JVM.
   */
  static final String JVM = "JDK_JAVA_OPTIONS";

  private static final long MEBI = 1 << 20;

  private JvmMemoryBudget() {}

  /**
   * Returns the variables that pass the limit to the member. The user's variables take priority.
   */
  static List<EnvVar> environment(ResourceRequirements resources, List<EnvVar> users) {
    var environment = new ArrayList<EnvVar>();
    OptionalLong limit = limit(resources);
    if (limit.isPresent()) {
      MemorySplit split = MemorySplit.of(limit.getAsLong() / MEBI);
      add(environment, users, HEAP, split.heap() + "m");
      add(environment, users, DATA, split.data() + "m");
    }
    return environment;
  }

  /**
   * Returns the memory limit in bytes; empty if it is unset or not a valid quantity. The API server
   * rejects pods with an invalid limit and reports the reason.
   */
  static OptionalLong limit(ResourceRequirements resources) {
    Quantity limit = resources.getLimits() == null ? null : resources.getLimits().get("memory");
    try {
      return limit == null
          ? OptionalLong.empty()
          : OptionalLong.of(Quantity.getAmountInBytes(limit).longValue());
    } catch (IllegalArgumentException e) {
      return OptionalLong.empty();
    }
  }

  /**
   * Returns the options for the image's JVM if {@link #HEAP} or {@link #DATA} is set.
   *
   * @param environment the container's variables so far
   */
  static List<EnvVar> jvmOptions(List<EnvVar> environment) {
    var options = new StringBuilder("@/app/jvm.options");
    size(environment, HEAP).ifPresent(it -> options.append(" -Xmx").append(it));
    size(environment, DATA).ifPresent(it -> options.append(" -XX:MaxDirectMemorySize=").append(it));
    var added = new ArrayList<EnvVar>();
    if (isSet(environment, HEAP) || isSet(environment, DATA)) {
      add(added, environment, JVM, options.toString());
    }
    return added;
  }

  /**
   * Returns the size for the JVM, or empty if only the member can read it, as one from a ConfigMap.
   * The member then starts a second JVM with that size.
   */
  private static Optional<String> size(List<EnvVar> environment, String name) {
    return environment.stream()
        .filter(variable -> variable.getName().equals(name))
        .findFirst()
        .map(EnvVar::getValue)
        .flatMap(value ->
            value.matches("(?i)\\d+[kmgt]?")
                ? Optional.of("$(" + name + ")")
                : Sizes.ofMemory(value).stream()
                    .mapToObj(bytes -> Math.round(bytes / 1024.0) + "k")
                    .findAny());
  }

  private static void add(List<EnvVar> to, List<EnvVar> users, String name, String value) {
    if (!isSet(users, name)) {
      to.add(new EnvVarBuilder().withName(name).withValue(value).build());
    }
  }

  private static boolean isSet(List<EnvVar> environment, String name) {
    return environment.stream().anyMatch(variable -> variable.getName().equals(name));
  }
}
