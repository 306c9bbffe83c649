package sys.storage.raft.backup;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import sys.storage.raft.backup.encryption.KeyFile;
import sys.storage.raft.backup.store.AzureStore;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.BucketStore;
import sys.storage.raft.backup.store.KeyedStore;
import sys.storage.raft.backup.store.PatientStore;
import sys.storage.raft.backup.store.ProbedStore;
import sys.storage.raft.backup.store.VolumeStore;

/** Options that say where backups are kept, and how they are encrypted. */
final class BackupStoreOptions {

  private static final String BUCKET = "s3://";
  private static final String AZURE = "azure://";

  @Option(
      names = "--store",
      paramLabel = "PLACE",
      required = true,
      description =
          "Where backups are kept: a directory, s3://BUCKET/PREFIX or azure://ACCOUNT/CONTAINER/PREFIX. S3 needs"
              + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the pod's workload identity. Azure needs"
              + " AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN.")
  private String store = "";

  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description =
          "File with age keys, from age-keygen -pq=false. The first key encrypts new files, and all keys open older ones.")
  private Optional<String> keyFile = Optional.empty();

  @Option(
      names = "--recipient",
      paramLabel = "PUBLIC_KEY",
      description = "A further age key for which new files are encrypted. Can be repeated.")
  private List<String> recipients = List.of();

  @Option(
      names = "--s3-endpoint",
      paramLabel = "URL",
      converter = EndpointConverter.class,
      description = "URL of an S3-compatible store other than AWS S3.")
  private Optional<URI> endpoint = Optional.empty();

  @Option(
      names = "--azure-endpoint",
      paramLabel = "URL",
      converter = EndpointConverter.class,
      description = "URL of a blob service outside Azure's public cloud.")
  private Optional<URI> azureEndpoint = Optional.empty();

  @Option(
      names = "--s3-virtual-hosted",
      description =
          "Puts the bucket's name in front of the endpoint's host name, and not into the path.")
  private boolean virtualHosted;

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
          "PEM file with the CA certificates to trust for the bucket, also on Azure. If the file does not exist, the usual public CAs are trusted. Environment variable: RAFT_S3_CA.")
  private String authority = "";

  /** Only the operator sets this port; see {@link ProbedStore}. */
  @Option(names = "--probe-port", hidden = true, defaultValue = "${env:RAFT_BACKUP_PROBE:-0}")
  private int probePort;

  BackupStore open() throws IOException {
    BackupStore opened = open(Duration.ofSeconds(60));
    return probePort == 0 ? opened : ProbedStore.of(opened, probePort);
  }

  /**
   * Opens the store.
   *
   * @param silence how long a bucket may send no data, and how long failed calls are then repeated
   */
  BackupStore open(Duration silence) throws IOException {
    if (keyFile.isEmpty()) {
      if (!recipients.isEmpty()) {
        throw new IOException("--recipient needs --key-file, because the files are read again");
      }
      return place(silence);
    }
    var keys = new KeyFile(keyFile.get(), recipients);
    var _ = keys.current();
    return new KeyedStore(place(silence), keys::current);
  }

  /** The library of a cloud is loaded only here, and only for a bucket in that cloud. */
  private BackupStore place(Duration silence) throws IOException {
    Optional<Path> trusted =
        Optional.of(authority).filter(it -> !it.isEmpty()).map(Path::of).filter(Files::exists);
    if (store.startsWith(BUCKET)) {
      String[] parts = store.substring(BUCKET.length()).split("/", 2);
      var options =
          new BucketStore.Options(
              parts[0], prefix(parts, 1), endpoint, region, trusted, virtualHosted);
      return new PatientStore(BucketStore.open(options, silence), silence);
    }
    if (store.startsWith(AZURE)) {
      String[] parts = store.substring(AZURE.length()).split("/", 3);
      if (parts.length < 2 || !parts[0].matches("[a-z0-9]+") || !parts[1].matches("[a-z0-9-]+")) {
        throw new IOException(
            "--store must be azure://ACCOUNT/CONTAINER/PREFIX, with both names in lower case");
      }
      var options =
          new AzureStore.Options(parts[0], parts[1], prefix(parts, 2), azureEndpoint, trusted);
      return new PatientStore(new AzureStore(options, System.getenv(), silence), silence);
    }
    return new VolumeStore(Path.of(store));
  }

  private static String prefix(String[] parts, int index) {
    return parts.length <= index ? "" : parts[index].replaceAll("^/+|/+$", "");
  }

  /** The text is not quoted, because someone may have pasted a URL with its SAS token. */
  private static final class EndpointConverter implements ITypeConverter<URI> {
    @Override
    public URI convert(String text) {
      try {
        var url = new URI(text);
        if (url.getHost() != null && url.getQuery() == null && text.matches("(?i)https?://.*")) {
          return url;
        }
      } catch (URISyntaxException _) {
        // The message below covers this too.
      }
      throw new TypeConversionException(
          "the endpoint must be a URL without a query, such as https://store.example:9000");
    }
  }
}
