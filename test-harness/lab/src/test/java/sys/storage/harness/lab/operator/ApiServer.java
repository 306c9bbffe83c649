package sys.storage.harness.lab.operator;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import sys.storage.harness.kubernetes.LocalKubernetes;
import sys.storage.harness.kubernetes.kubelet.ImageCatalog;
import sys.storage.harness.patience.Eventually;
import sys.storage.harness.testbed.laboratory.NodeImages;
import sys.storage.harness.testbed.laboratory.Programs;
import sys.storage.harness.testbed.laboratory.ResourceDefinition;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.clients.KubeClients;

/** A Kubernetes API under test, with the RaftCluster resource installed. */
record ApiServer(String name, KubernetesClient client) {

  /** The image of a shell, which ends at once; the real server may have it or not. */
  static final String SHELL_IMAGE = "local/busybox:1";

  /** The image of the node; only the embedded server has it. */
  static final String NODE_IMAGE = "local/raft-node:latest";

  /**
   * A real server on a busy machine refuses and repeats for a while; kubectl would be called again.
   */
  private static final Duration ESTABLISHED_WITHIN = Duration.ofMinutes(2);

  private static final String NO_FINALIZERS = "{\"metadata\":{\"finalizers\":null}}";

  private static final String OF_THIS_RUN = "storage.sys/test-run";
  private static final String RUN = UUID.randomUUID().toString();

  /** The embedded one, and the real one where there is one. */
  static Stream<ApiServer> all() {
    return Stream.concat(Stream.of(Embedded.SERVER), Real.SERVER.stream());
  }

  static ApiServer embedded() {
    return Embedded.SERVER;
  }

  boolean hasImage(String image) {
    return equals(Embedded.SERVER)
        || client.nodes().list().getItems().stream().anyMatch(node -> NodeImages.has(node, image));
  }

  /** A namespace of its own for one test; all go at the end. */
  String newNamespace(String prefix) {
    return client
        .namespaces()
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withGenerateName(prefix + "-")
                .addToLabels(OF_THIS_RUN, RUN)
                .endMetadata()
                .build())
        .create()
        .getMetadata()
        .getName();
  }

  /** An operator that is installed later would bring up the clusters that tests have left. */
  private void deleteNamespaces() {
    for (Namespace namespace : client.namespaces().withLabel(OF_THIS_RUN, RUN).list().getItems()) {
      var clusters =
          client.resources(RaftCluster.class).inNamespace(namespace.getMetadata().getName());
      for (RaftCluster cluster : clusters.list().getItems()) {
        clusters.resource(cluster).delete();
        // Their operator ends, and without it the finalizer would hold the namespace for ever.
        clusters.resource(cluster).patch(PatchContext.of(PatchType.JSON_MERGE), NO_FINALIZERS);
      }
      client.resource(namespace).delete();
    }
  }

  @Override
  public String toString() {
    return name;
  }

  private static ApiServer open(String name, Path kubeconfig) {
    try {
      var server = new ApiServer(name, KubeClients.fromKubeconfig(Files.readString(kubeconfig)));
      Eventually.await("the definition is accepted by the " + name + " server")
          .atMost(ESTABLISHED_WITHIN)
          .pollInterval(Duration.ofMillis(500))
          .ignoreExceptionsInstanceOf(KubernetesClientException.class)
          .until(server::install);
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether the definition, sent once more, is in force. */
  boolean install() throws IOException {
    Path root = Path.of(System.getProperty("project.root"));
    try (var yaml =
        Files.newInputStream(root.resolve("manifests/crd/raftclusters.storage.sys.yaml"))) {
      client.load(yaml).forceConflicts().serverSideApply();
    }
    return isEstablished();
  }

  boolean isEstablished() {
    return ResourceDefinition.isEstablished(
        client
            .apiextensions()
            .v1()
            .customResourceDefinitions()
            .withName("raftclusters.storage.sys")
            .get());
  }

  /** Started by the first test that needs it. */
  private static final class Embedded {
    private static final ImageCatalog IMAGES =
        ImageCatalog.EMPTY
            .with(SHELL_IMAGE, List.of("/bin/sh"))
            .with(
                NODE_IMAGE,
                new Programs(Path.of(System.getProperty("project.root", "../.."))).node());

    static final ApiServer SERVER = start();

    private static ApiServer start() {
      try {
        Path directory = Files.createTempDirectory("operator-api");
        LocalKubernetes kubernetes =
            LocalKubernetes.start(new LocalKubernetes.Options(0, directory, IMAGES));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> close(kubernetes)));
        return open("embedded", kubernetes.kubeconfig());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private static void close(LocalKubernetes kubernetes) {
      try {
        kubernetes.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static final class Real {
    static final Optional<ApiServer> SERVER =
        Optional.ofNullable(System.getenv("E2E_KUBECONFIG"))
            .filter(path -> !path.isEmpty())
            .map(path -> open("real", Path.of(path)));

    static {
      SERVER.ifPresent(
          server -> Runtime.getRuntime().addShutdownHook(new Thread(server::deleteNamespaces)));
    }
  }
}
