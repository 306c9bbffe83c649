package sys.storage.harness.testbed.laboratory;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sys.storage.harness.patience.Patience;

/** Installs the CRDs in {@code manifests/crd}. */
public final class ResourceDefinition {

  private static final List<Path> FILES =
      List.of(
          Path.of("manifests/crd/raftclusters.storage.sys.yaml"),
          Path.of("manifests/crd/raftbackups.storage.sys.yaml"),
          Path.of("manifests/crd/raftusers.storage.sys.yaml"));
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final String FIELD_MANAGER = "raftcluster-lab";

  private final Path projectRoot;

  ResourceDefinition(Path projectRoot) {
    this.projectRoot = projectRoot;
  }

  /** Applies the CRDs like {@code kubectl apply --server-side}, and waits until they are served. */
  void install(KubernetesClient kubernetes) {
    FILES.forEach(file -> install(kubernetes, projectRoot.resolve(file)));
  }

  private static void install(KubernetesClient kubernetes, Path file) {
    try (var input = Files.newInputStream(file)) {
      Resource<CustomResourceDefinition> definition =
          kubernetes.apiextensions().v1().customResourceDefinitions().load(input);
      definition.fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply();
      definition.waitUntilCondition(
          ResourceDefinition::isEstablished,
          Patience.stretched(LIMIT).toMillis(),
          TimeUnit.MILLISECONDS);
    } catch (IOException e) {
      throw new LaboratoryException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns whether the API server serves the resource type.
   *
   * @param definition null if the CRD does not exist; a new CRD has a status whose conditions are
   *     null
   */
  public static boolean isEstablished(@Nullable CustomResourceDefinition definition) {
    return Optional.ofNullable(definition)
        .map(CustomResourceDefinition::getStatus)
        .map(CustomResourceDefinitionStatus::getConditions)
        .stream()
        .flatMap(List::stream)
        .anyMatch(condition ->
            condition.getType().equals("Established") && condition.getStatus().equals("True"));
  }
}
