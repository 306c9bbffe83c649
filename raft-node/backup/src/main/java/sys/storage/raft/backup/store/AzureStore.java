package sys.storage.raft.backup.store;

import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobRange;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.DeleteSnapshotsOptionType;
import com.azure.storage.blob.models.DownloadRetryOptions;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.options.BlockBlobStageBlockOptions;
import com.azure.storage.blob.specialized.BlockBlobClient;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import com.google.common.base.Throwables;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Stores backups in a container of Azure Blob Storage, under a prefix. Each part is sent with its
 * MD5. Azure itself drops the blocks of an unfinished upload after a week.
 */
public final class AzureStore implements BackupStore {

  private static final String KEY = "AZURE_STORAGE_KEY";
  private static final String TOKEN = "AZURE_STORAGE_SAS_TOKEN";

  private final SdkHttpClient connections;
  private final BlobContainerClient container;
  private final String description;
  private final String prefix;

  /**
   * The location of the backups.
   *
   * @param prefix the prefix of the blob names, without a leading or trailing slash; may be empty
   * @param endpoint the URL of the account, unless it is in Azure's public cloud
   * @param authority a PEM file with the CA certificates to trust instead of the public ones
   */
  public record Options(
      String account,
      String container,
      String prefix,
      Optional<URI> endpoint,
      Optional<Path> authority) {}

  /**
   * Opens a container with the credentials that the environment holds.
   *
   * @param silence how long the store may send no data before a request fails
   */
  public AzureStore(Options options, Map<String, String> environment, Duration silence)
      throws StoreException {
    this.description =
        "azure://%s/%s/%s"
            .formatted(options.account(), options.container(), options.prefix())
            .replaceFirst("/$", "");
    this.prefix = options.prefix().isEmpty() ? "" : options.prefix() + "/";
    this.connections = BucketConnections.of(options.authority(), silence, environment);
    var builder =
        new BlobContainerClientBuilder()
            .endpoint(
                options
                    .endpoint()
                    .map(URI::toString)
                    .orElse("https://%s.blob.core.windows.net".formatted(options.account())))
            .containerName(options.container())
            // The library's default is its newest version, which services outside the public cloud
            // refuse.
            .serviceVersion(BlobServiceVersion.V2019_07_07)
            .httpClient(new AzureConnections(connections))
            .retryOptions(
                new RequestRetryOptions(
                    RetryPolicyType.FIXED, 1, (Duration) null, null, null, null));
    logIn(builder, options.account(), environment);
    this.container = builder.buildClient();
  }

  private static void logIn(
      BlobContainerClientBuilder builder, String account, Map<String, String> environment)
      throws StoreException {
    String key = Credentials.secret(environment, KEY);
    String token = Credentials.secret(environment, TOKEN);
    if (key.isEmpty() == token.isEmpty()) {
      throw new StoreException(
          "Azure needs exactly one of %s and %s, for example from a Secret".formatted(KEY, TOKEN),
          new NoSuchElementException(KEY));
    }
    if (!key.matches("[A-Za-z0-9+/]*={0,2}") || key.length() % 4 != 0) {
      throw new StoreException(
          KEY + " must be the account's key alone, and no connection string",
          new IllegalArgumentException(KEY));
    }
    if (!token.isEmpty() && !token.matches("\\??([\\w-]+=[^&\\s]*&)*sig=\\S+")) {
      throw new StoreException(
          TOKEN + " must be the part of a SAS URL after the question mark",
          new IllegalArgumentException(TOKEN));
    }
    if (key.isEmpty()) {
      builder.sasToken(token);
    } else {
      builder.credential(new StorageSharedKeyCredential(account, key));
    }
  }

  /** Quotes only Azure's error code, because its messages repeat parts of the signed request. */
  private <T> T told(Supplier<T> call) throws StoreException {
    try {
      return call.get();
    } catch (BlobStorageException e) {
      String code = Objects.toString(e.getErrorCode(), "HTTP " + e.getStatusCode());
      throw meaning(code, e.getStatusCode()).toException(description, code, e);
    } catch (RuntimeException e) {
      if (Throwables.getCausalChain(e).stream()
          .anyMatch(it -> it instanceof IOException || it instanceof SdkException)) {
        throw BucketConnections.unanswered(description, e);
      }
      throw new StoreException(
          "%s gave an answer that is not Azure's (%s). Check the endpoint"
              .formatted(description, e.getClass().getSimpleName()),
          e);
    }
  }

  private static Refusal meaning(String code, int status) {
    return switch (code) {
      case "AuthenticationFailed", "AuthorizationFailure", "InvalidAuthenticationInfo" ->
          Refusal.ofAllCalls(
              "Check the account's name and firewall, %s or the expiry of %s, and this machine's clock"
                  .formatted(KEY, TOKEN));
      case "ContainerNotFound", "InvalidResourceName" ->
          Refusal.ofAllCalls("Create the container, or check its name");
      case "InvalidUri", "InvalidOperation", "ResourceNotFound" ->
          Refusal.ofAllCalls("Check the account's name and the endpoint");
      case "AuthorizationPermissionMismatch" ->
          Refusal.ofOneFile("The SAS token must allow read, write, delete and list");
      case "BlobArchived", "BlobBeingRehydrated" -> Refusal.COLD;
      case "Md5Mismatch" -> Refusal.BUSY;
      default -> Refusal.byStatus(status);
    };
  }

  private BlockBlobClient blob(String name) {
    return container.getBlobClient(prefix + name).getBlockBlobClient();
  }

  @Override
  public Upload create(String name) {
    return new BlobUpload(blob(name));
  }

  @Override
  public OptionalLong size(String name) throws StoreException {
    try {
      return OptionalLong.of(told(() -> blob(name).getProperties().getBlobSize()));
    } catch (StoreException e) {
      if (e.kind() == StoreException.Kind.UNANSWERED || e.kind() == StoreException.Kind.BUSY) {
        throw e;
      }
      // Not every answer to a HEAD has an error code. A listing names a wrong key or container.
      var _ = files(name);
      if (e.kind() == StoreException.Kind.MISSING) {
        return OptionalLong.empty();
      }
      throw e;
    }
  }

  @Override
  public byte[] read(String name, long offset, int length) throws StoreException {
    var content = new ByteArrayOutputStream(length);
    var range = new BlobRange(offset, (long) length);
    var once = new DownloadRetryOptions().setMaxRetryRequests(0);
    var _ =
        told(() ->
            blob(name)
                .downloadStreamWithResponse(content, range, once, null, false, null, Context.NONE));
    return content.toByteArray();
  }

  @Override
  public SortedMap<String, Listed> files(String directory) throws StoreException {
    var below = new ListBlobsOptions().setPrefix(prefix + directory + "/");
    return told(() -> {
      var found = new TreeMap<String, Listed>();
      for (BlobItem blob : container.listBlobs(below, null)) {
        found.put(
            blob.getName().substring(prefix.length()),
            new Listed(
                blob.getProperties().getContentLength(),
                blob.getProperties().getLastModified().toInstant()));
      }
      return found;
    });
  }

  @Override
  public SortedSet<String> folders() throws StoreException {
    return told(() ->
        container.listBlobsByHierarchy(prefix).stream()
            .filter(it -> Boolean.TRUE.equals(it.isPrefix()))
            .map(it -> it.getName().substring(prefix.length(), it.getName().length() - 1))
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  @Override
  public void delete(String name) throws StoreException {
    var _ =
        told(() ->
            blob(name)
                .deleteIfExistsWithResponse(
                    DeleteSnapshotsOptionType.INCLUDE, null, null, Context.NONE));
  }

  @Override
  public String describe() {
    return description;
  }

  @Override
  public String adviceIfMissing() {
    return ". If it was deleted, look among the container's deleted blobs and versions";
  }

  @Override
  public void close() {
    connections.close();
  }

  /** Uploads a single part with one request, and several parts as blocks. */
  private final class BlobUpload implements Upload {

    private final BlockBlobClient blob;

    /** Two uploads of one name share their blocks, unless these have different IDs. */
    private final UUID id = UUID.randomUUID();

    private final List<String> blocks = new ArrayList<>();
    private Optional<byte[]> first = Optional.empty();

    private BlobUpload(BlockBlobClient blob) {
      this.blob = blob;
    }

    @Override
    public void write(byte[] bytes) throws StoreException {
      if (blocks.isEmpty() && first.isEmpty()) {
        first = Optional.of(bytes.clone());
        return;
      }
      if (first.isPresent()) {
        stage(first.get());
        first = Optional.empty();
      }
      stage(bytes);
    }

    private void stage(byte[] bytes) throws StoreException {
      byte[] name = "%s-%05d".formatted(id, blocks.size()).getBytes(StandardCharsets.US_ASCII);
      String block = Base64.getEncoder().encodeToString(name);
      var request =
          new BlockBlobStageBlockOptions(block, BinaryData.fromBytes(bytes))
              .setContentMd5(Md5Utils.computeMD5Hash(bytes));
      var _ = told(() -> blob.stageBlockWithResponse(request, null, Context.NONE));
      blocks.add(block);
    }

    @Override
    public void finish() throws StoreException {
      if (blocks.isEmpty()) {
        byte[] all = first.orElse(new byte[0]);
        var request =
            new BlockBlobSimpleUploadOptions(BinaryData.fromBytes(all))
                .setContentMd5(Md5Utils.computeMD5Hash(all));
        var _ = told(() -> blob.uploadWithResponse(request, null, Context.NONE));
      } else {
        var _ = told(() -> blob.commitBlockList(blocks, /* overwrite= */ true));
      }
    }

    @Override
    public void close() {}
  }
}
