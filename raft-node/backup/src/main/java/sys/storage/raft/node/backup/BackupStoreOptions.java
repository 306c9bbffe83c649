package sys.storage.raft.node.backup;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.backup.store.BucketStore;
import sys.storage.raft.node.backup.store.ProbedStore;
import sys.storage.raft.node.backup.store.StoreException;
import sys.storage.raft.node.backup.store.VolumeStore;

/** Options that say where backups are kept. */
final class BackupStoreOptions {

  private static final String BUCKET = "s3://";

  @Option(
      names = "--store",
      paramLabel = "PLACE",
      required = true,
      description =
          "Where backups are kept: a directory, or s3://BUCKET/PREFIX. Credentials for a bucket are"
              + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the pod's workload identity.")
  private String store = "";

  @Option(
      names = "--s3-endpoint",
      paramLabel = "URL",
      description = "URL of an S3-compatible store other than AWS S3.")
  private Optional<URI> endpoint = Optional.empty();

  @Option(
      names = "--s3-region",
      paramLabel = "NAME",
      defaultValue = "us-east-1",
      description = "Region of the bucket. Default: ${DEFAULT-VALUE}")
  private String region = "";

  @Option(
      names = "--s3-ca",
      paramLabel = "FILE",
      defaultValue = "${env:RAFT_S3_CA:-}",
      description =
          "PEM file with the CA certificates to trust for the bucket. If the file does not exist, the usual public CAs are trusted. Environment variable: RAFT_S3_CA.")
  private String authority = "";

  /** Only the operator sets this port; see {@link ProbedStore}. */
  @Option(names = "--probe-port", hidden = true, defaultValue = "${env:RAFT_BACKUP_PROBE:-0}")
  private int probePort;

  BackupStore open() throws StoreException {
    BackupStore opened = open(Duration.ofSeconds(60));
    return probePort == 0 ? opened : ProbedStore.of(opened, probePort);
  }

  /**
   * Opens the store. The S3 classes are loaded only here, and only for a bucket.
   *
   * @param silence how long a bucket may send no data before a request is retried
   */
  BackupStore open(Duration silence) throws StoreException {
    if (!store.startsWith(BUCKET)) {
      return new VolumeStore(Path.of(store));
    }
    String[] parts = store.substring(BUCKET.length()).split("/", 2);
    String prefix = parts.length < 2 ? "" : parts[1].replaceAll("^/+|/+$", "");
    return BucketStore.open(
        new BucketStore.Options(
            parts[0],
            prefix,
            endpoint,
            region,
            Optional.of(authority).filter(it -> !it.isEmpty()).map(Path::of).filter(Files::exists)),
        silence);
  }
}
