package sys.storage.raft.backup;

import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.sas.BlobContainerSasPermission;
import com.azure.storage.blob.sas.BlobServiceSasSignatureValues;
import com.azure.storage.common.StorageSharedKeyCredential;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import sys.storage.raft.backup.store.AzureStore;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.BucketStore;
import sys.storage.raft.backup.store.PatientStore;
import sys.storage.raft.backup.store.TestStores;

/**
 * Another project's object store, on loopback.
 *
 * @param flags name the store in a command
 * @param environment holds the credentials
 */
record StoreServer(
    Process process, URI endpoint, List<String> flags, Map<String, String> environment)
    implements AutoCloseable {

  private static final String NAME = "backups";
  private static final String ACCOUNT = "raft";
  private static final String SECRET = "c2VjcmV0LW9mLXRoZS10ZXN0";
  private static final Duration SILENCE = Duration.ofMinutes(1);

  /** Starts MinIO with a bucket that locks each version for a day, in compliance mode. */
  static StoreServer lockedMinio(Path directory) throws IOException {
    int port = freePort();
    var command =
        new ProcessBuilder(
            "minio",
            "server",
            "--address=127.0.0.1:" + port,
            directory.resolve("minio").toString());
    command
        .environment()
        .putAll(
            Map.of(
                "MINIO_ROOT_USER",
                ACCOUNT,
                "MINIO_ROOT_PASSWORD",
                SECRET,
                "MINIO_BROWSER",
                "off",
                "MINIO_UPDATE",
                "off"));
    URI endpoint = URI.create("http://127.0.0.1:" + port);
    var server =
        new StoreServer(
            start(command, directory),
            endpoint,
            List.of("--store=s3://backups/raft", "--s3-endpoint=" + endpoint),
            Map.of("AWS_ACCESS_KEY_ID", ACCOUNT, "AWS_SECRET_ACCESS_KEY", SECRET));
    try (S3Client s3 =
        S3Client.builder()
            .endpointOverride(endpoint)
            .forcePathStyle(true)
            .region(Region.US_EAST_1)
            .credentialsProvider(credentials())
            .build()) {
      server.prepare(() -> s3.createBucket(it -> it.bucket(NAME).objectLockEnabledForBucket(true)));
      s3.putObjectLockConfiguration(it ->
          it.bucket(NAME)
              .objectLockConfiguration(lock ->
                  lock.objectLockEnabled(ObjectLockEnabled.ENABLED)
                      .rule(rule ->
                          rule.defaultRetention(
                              kept -> kept.mode(ObjectLockRetentionMode.COMPLIANCE).days(1)))));
    }
    return server;
  }

  static StoreServer azurite(Path directory) throws IOException {
    int port = freePort();
    var command =
        new ProcessBuilder(
            "azurite-blob",
            "--inMemoryPersistence",
            "--disableTelemetry",
            "--blobHost=127.0.0.1",
            "--blobPort=" + port);
    command.environment().put("AZURITE_ACCOUNTS", ACCOUNT + ":" + SECRET);
    URI endpoint = URI.create("http://127.0.0.1:%d/%s".formatted(port, ACCOUNT));
    var server =
        new StoreServer(
            start(command, directory),
            endpoint,
            List.of("--store=azure://raft/backups/raft", "--azure-endpoint=" + endpoint),
            Map.of("AZURE_STORAGE_KEY", SECRET));
    server.prepare(() -> server.container().create());
    return server;
  }

  private static Process start(ProcessBuilder command, Path directory) throws IOException {
    return command
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("server.log").toFile())
        .start();
  }

  private void prepare(Runnable firstCall) {
    try {
      await().atMost(PATIENCE).ignoreExceptions().untilAsserted(firstCall::run);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static StaticCredentialsProvider credentials() {
    return StaticCredentialsProvider.create(AwsBasicCredentials.create(ACCOUNT, SECRET));
  }

  /** The administrator's client of Azurite. */
  BlobContainerClient container() {
    return new BlobContainerClientBuilder()
        .endpoint(endpoint.toString())
        .containerName(NAME)
        .credential(new StorageSharedKeyCredential(ACCOUNT, SECRET))
        .httpClient(TestStores.azureClient())
        .buildClient();
  }

  /** The same Azurite, reached with a SAS token. */
  StoreServer withToken(String permissions, OffsetDateTime expiry) {
    String token =
        container()
            .generateSas(
                new BlobServiceSasSignatureValues(
                    expiry, BlobContainerSasPermission.parse(permissions)));
    return with(Map.of("AZURE_STORAGE_SAS_TOKEN", "?" + token + "\n"));
  }

  StoreServer with(Map<String, String> credentials) {
    return new StoreServer(process, endpoint, flags, credentials);
  }

  BackupStore open() throws IOException {
    return new PatientStore(
        environment.containsKey("AWS_ACCESS_KEY_ID")
            ? TestStores.bucket(
                new BucketStore.Options(
                    NAME, "raft", Optional.of(endpoint), "us-east-1", Optional.empty(), false),
                credentials())
            : new AzureStore(
                new AzureStore.Options(
                    ACCOUNT, NAME, "raft", Optional.of(endpoint), Optional.empty()),
                environment,
                SILENCE),
        SILENCE);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
