package sys.storage.harness.lab.live;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Programs;

/** The operator and the members of the checkout that {@link Programs#EARLIER_RELEASE} names. */
final class EarlierRelease {

  private final Path checkout = Path.of(System.getProperty(Programs.EARLIER_RELEASE));
  private final Laboratory laboratory;
  private final Clusters clusters;
  private final Process operator;

  /** Replaces the laboratory's operator and definitions with those of the earlier release. */
  EarlierRelease(Laboratory laboratory, Clusters clusters) throws IOException {
    this.laboratory = laboratory;
    this.clusters = clusters;
    laboratory.stopOperator();
    applyDefinitions(checkout);
    var builder =
        new ProcessBuilder(
                checkout.resolve("bin/raft-operator").toString(),
                "--health-port=0",
                "--leader-election=false")
            .redirectErrorStream(true)
            .redirectOutput(laboratory.home().directory().resolve("earlier-operator.log").toFile());
    builder.environment().put("KUBECONFIG", laboratory.home().kubeconfig().toString());
    builder.environment().put("RAFT_JAVA_HOME", System.getProperty("java.home"));
    operator = builder.start();
    clusters.afterwards(operator::destroyForcibly);
  }

  /** Creates a cluster with the earlier image, and waits until it is ready. */
  TestCluster create(String name, int replicas, String moreSpec) {
    var test = new TestCluster(laboratory, name);
    clusters.afterwards(test::close);
    test.cluster().create(laboratory.parse(definition(name, replicas) + moreSpec));
    test.awaitReady(replicas);
    return test;
  }

  static String definition(String name, int replicas) {
    return Definition.of(name, replicas, Definition.NO_TLS)
        .replaceAll("image: \\S+", "image: " + Programs.EARLIER_IMAGE);
  }

  /** Whether the release has the resource with this plural name. */
  boolean defines(String resource) {
    return Files.exists(checkout.resolve("manifests/crd/" + resource + ".storage.sys.yaml"));
  }

  /** Ends the operator as Kubernetes does. */
  void stopOperator() {
    operator.destroy();
    operator.onExit().join();
  }

  void killOperator() {
    operator.destroyForcibly().onExit().join();
  }

  void upgradeDefinitions() throws IOException {
    applyDefinitions(Path.of(System.getProperty("project.root", "../..")));
  }

  private void applyDefinitions(Path root) throws IOException {
    try (Stream<Path> files = Files.list(root.resolve("manifests/crd"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".storage.sys.yaml")).toList()) {
        try (var text = Files.newInputStream(file)) {
          laboratory.kubernetes().load(text).forceConflicts().serverSideApply();
        }
      }
    }
  }
}
