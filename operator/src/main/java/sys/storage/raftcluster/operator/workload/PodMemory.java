package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import sys.storage.raft.client.settings.MemorySplit;
import sys.storage.raft.client.settings.Sizes;

/**
 * The memory that a container's settings give a member. Requests do not count, because a member
 * sizes itself by its limit. All sizes are in MiB.
 *
 * @param asked the sizes before the member fits them to the limit
 */
record PodMemory(OptionalLong limit, MemorySplit asked) {

  /** Stands for a size that the operator cannot read, such as one from a ConfigMap. */
  private static final long UNBOUNDED = Integer.MAX_VALUE;

  static PodMemory of(PodTemplateSpec template) {
    Container container =
        template.getSpec().getContainers().stream()
            .filter(it -> it.getName().equals(Names.CONTAINER))
            .findFirst()
            .orElseGet(Container::new);
    return of(
        Objects.requireNonNullElseGet(container.getResources(), ResourceRequirements::new),
        container.getEnv());
  }

  static PodMemory of(ResourceRequirements resources, List<EnvVar> environment) {
    OptionalLong limit = JvmMemoryBudget.limit(resources).stream().map(it -> it >> 20).findAny();
    MemorySplit usual =
        limit.isPresent() ? MemorySplit.of(limit.getAsLong()) : MemorySplit.DEFAULTS;
    return new PodMemory(
        limit,
        new MemorySplit(
            size(environment, JvmMemoryBudget.HEAP, "-Xmx").orElse(usual.heap()),
            directMemory(environment).orElse(usual.data())));
  }

  /** Returns the direct memory that the variables set. */
  static Optional<Long> directMemory(List<EnvVar> environment) {
    return size(environment, JvmMemoryBudget.DATA, "-XX:MaxDirectMemorySize=");
  }

  /** Returns the size of the data at which the member is full. */
  long capacity() {
    return (limit.isPresent() ? asked.loweredTo(limit.getAsLong()) : asked).capacity();
  }

  /** Whether the data is larger than that of a member that has filled up with these settings. */
  boolean isFarTooSmallFor(long data) {
    return data > capacity() + capacity() / 16 + 16;
  }

  private static Optional<Long> size(List<EnvVar> environment, String variable, String option) {
    return value(environment, JvmMemoryBudget.JVM)
        .flatMap(options ->
            Pattern.compile(option + "(\\d\\w*)")
                .matcher(options)
                .results()
                .map(found -> found.group(1))
                .reduce((_, later) -> later))
        .or(() -> value(environment, variable))
        .map(text -> Math.min(UNBOUNDED, Sizes.ofMemory(text).orElse(Long.MAX_VALUE) >> 20));
  }

  private static Optional<String> value(List<EnvVar> environment, String name) {
    return environment.reversed().stream()
        .filter(variable -> name.equals(variable.getName()))
        .findFirst()
        .map(variable -> Objects.requireNonNullElse(variable.getValue(), ""));
  }
}
