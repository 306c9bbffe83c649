package sys.storage.raftcluster.operator.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmMemoryBudgetTest {

  @ParameterizedTest
  @CsvSource({
    "256Mi, 64m, 64m",
    "512Mi, 192m, 192m",
    "1Gi, 384m, 512m",
    "1024M, 366m, 482m",
    "4Gi, 1024m, 2560m",
    "60Mi, 64m, 64m"
  })
  void aLimitIsDividedAmongHeapDataAndTheJvmItself(String limit, String heap, String data) {
    assertThat(environment(limited(limit), List.of()))
        .containsEntry("RAFT_HEAP", heap)
        .containsEntry("RAFT_DIRECT_MEMORY", data)
        .containsEntry(
            "JDK_JAVA_OPTIONS",
            "@/app/jvm.options -Xmx$(RAFT_HEAP) -XX:MaxDirectMemorySize=$(RAFT_DIRECT_MEMORY)");
  }

  @Test
  void withoutALimitThePodSaysNothing() {
    assertThat(environment(new ResourceRequirements(), List.of())).isEmpty();
  }

  /** The API server refuses the pods in words that name the field. */
  @Test
  void aLimitThatIsNoQuantityIsLeftToTheApiServer() {
    assertThat(environment(limited("512MB"), List.of())).isEmpty();
  }

  @Test
  void theUsersOptionsReachTheJvmOfTheImage() {
    assertThat(environment(new ResourceRequirements(), List.of(variable("RAFT_HEAP", "300m"))))
        .containsExactlyInAnyOrderEntriesOf(
            Map.of("RAFT_HEAP", "300m", "JDK_JAVA_OPTIONS", "@/app/jvm.options -Xmx$(RAFT_HEAP)"));
  }

  @ParameterizedTest
  @CsvSource({
    "2Gi, 2097152k",
    "2GB, 2097152k",
    "1.5g, 1572864k",
    "512 MiB, 524288k",
    "2G, $(RAFT_HEAP)"
  })
  void aUsualSpellingOfASizeIsTranslatedForTheJvm(String given, String passed) {
    assertThat(environment(new ResourceRequirements(), List.of(variable("RAFT_HEAP", given))))
        .containsEntry("JDK_JAVA_OPTIONS", "@/app/jvm.options -Xmx" + passed);
  }

  @Test
  void aSizeThatOnlyTheMemberCanReadIsLeftToIt() {
    EnvVar fromConfigMap =
        new EnvVarBuilder()
            .withName("RAFT_HEAP")
            .withNewValueFrom()
            .withNewConfigMapKeyRef("heap", "sizes", false)
            .endValueFrom()
            .build();
    assertThat(
            JvmMemoryBudget.jvmOptions(
                List.of(fromConfigMap, variable("RAFT_DIRECT_MEMORY", "134217728b"))))
        .extracting(EnvVar::getValue)
        .containsExactly("@/app/jvm.options -XX:MaxDirectMemorySize=131072k");
  }

  @Test
  void aUsersSettingAppearsOnce() {
    List<EnvVar> users =
        List.of(variable("RAFT_HEAP", "300m"), variable("JDK_JAVA_OPTIONS", "-Xmx1g"));
    assertThat(environment(limited("1Gi"), users))
        .containsEntry("RAFT_HEAP", "300m")
        .containsEntry("RAFT_DIRECT_MEMORY", "512m")
        .containsEntry("JDK_JAVA_OPTIONS", "-Xmx1g");
  }

  /** Fails for a name that is there twice, as the API server would. */
  private static Map<String, String> environment(
      ResourceRequirements resources, List<EnvVar> users) {
    var environment = new ArrayList<>(JvmMemoryBudget.environment(resources, users));
    environment.addAll(users);
    environment.addAll(JvmMemoryBudget.jvmOptions(environment));
    return environment.stream().collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
  }

  private static ResourceRequirements limited(String memory) {
    return new ResourceRequirementsBuilder().addToLimits("memory", new Quantity(memory)).build();
  }

  private static EnvVar variable(String name, String value) {
    return new EnvVarBuilder().withName(name).withValue(value).build();
  }
}
