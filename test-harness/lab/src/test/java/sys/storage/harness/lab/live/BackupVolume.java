package sys.storage.harness.lab.live;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.NodeStatus;

/** A claim for backups, whose files a test can see on the embedded control plane. */
final class BackupVolume {

  private final Laboratory laboratory;
  private final PersistentVolumeClaim claim;

  BackupVolume(Laboratory laboratory, Clusters clusters, String name) {
    this.laboratory = laboratory;
    this.claim =
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withName(name)
            .withNamespace("default")
            .endMetadata()
            .withNewSpec()
            .withAccessModes("ReadWriteOnce")
            .withNewResources()
            .withRequests(Map.of("storage", new Quantity("1Gi")))
            .endResources()
            .endSpec()
            .build();
    laboratory.kubernetes().resource(claim).create();
    clusters.afterwards(() -> laboratory.kubernetes().resource(claim).delete());
  }

  /** The value of a {@code destination} field, as YAML. */
  String destination() {
    return "{persistentVolumeClaim: {claimName: %s}}".formatted(claim.getMetadata().getName());
  }

  Path directory() {
    String volume = laboratory.kubernetes().resource(claim).get().getSpec().getVolumeName();
    return Path.of(
        laboratory
            .kubernetes()
            .persistentVolumes()
            .withName(volume)
            .get()
            .getSpec()
            .getHostPath()
            .getPath());
  }

  /** The data files of all backups. */
  List<String> backups() {
    return files(".snapshot");
  }

  /** Waits until the archive has all that the cluster has committed now. */
  void awaitCopyOf(TestCluster test) {
    long committed =
        test.leader().node() instanceof Answer.Ok<NodeStatus>(NodeStatus status)
            ? status.commitIndex()
            : Long.MAX_VALUE;
    test.awaitThat(
        "entry %d is archived".formatted(committed),
        () -> files(".log").stream().anyMatch(name -> lastIndex(name) >= committed));
  }

  private static long lastIndex(String logFile) {
    return Long.parseLong(logFile.replaceAll("^[0-9]+-|\\..*", ""));
  }

  private List<String> files(String suffix) {
    try (Stream<Path> files = Files.walk(directory())) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(suffix))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
