package sys.storage.raft.backup.store;

import com.google.common.base.Throwables;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Stores backups in a bucket, under a prefix. Each part is sent with its MD5, which every
 * S3-compatible store verifies. Unfinished uploads are invisible.
 */
public final class BucketStore implements BackupStore {

  private static final Logger log = LoggerFactory.getLogger(BucketStore.class);

  /** No backup takes this long, and Azure drops unfinished uploads after the same time. */
  private static final Duration ABANDONED_AFTER = Duration.ofDays(7);

  private final SdkHttpClient connections;
  private final S3Client s3;
  private final String bucket;
  private final String prefix;

  /**
   * The location of the backups.
   *
   * @param prefix the prefix of the object names, without a leading or trailing slash; may be empty
   * @param endpoint the URL of a store other than AWS S3
   * @param region the bucket's region; any name works for a store without regions
   * @param authority a PEM file with the CA certificates to trust instead of the public ones
   * @param virtualHosted whether the endpoint wants the bucket's name in the host name
   */
  public record Options(
      String bucket,
      String prefix,
      Optional<URI> endpoint,
      String region,
      Optional<Path> authority,
      boolean virtualHosted) {}

  /**
   * Opens a bucket with the credentials that the environment names.
   *
   * @throws StoreException when there are no credentials
   */
  public static BucketStore open(Options options, Duration silence) throws StoreException {
    return new BucketStore(
        options, Credentials.find(options.region(), silence, System.getenv()), silence);
  }

  /**
   * Opens a bucket with the given credentials.
   *
   * @param silence how long the store may send no data before a request fails
   */
  BucketStore(Options options, AwsCredentialsProvider credentials, Duration silence)
      throws StoreException {
    this.bucket = options.bucket();
    this.prefix = options.prefix().isEmpty() ? "" : options.prefix() + "/";
    this.connections = BucketConnections.of(options.authority(), silence, System.getenv());
    S3ClientBuilder builder =
        S3Client.builder()
            .region(Region.of(options.region()))
            .credentialsProvider(credentials)
            // Parts are sent without chunked encoding. Without TLS, each part is signed as a whole.
            .serviceConfiguration(it -> it.chunkedEncodingEnabled(false))
            // Many stores do not support the newer checksum algorithms.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .overrideConfiguration(it -> it.retryStrategy(AwsRetryStrategy.doNotRetry()))
            .httpClient(connections);
    options
        .endpoint()
        .ifPresent(it -> builder.endpointOverride(it).forcePathStyle(!options.virtualHosted()));
    this.s3 = builder.build();
  }

  /** Runs a call, and reports a failure with the store's own error code and message. */
  private <T> T told(Supplier<T> call) throws StoreException {
    try {
      return call.get();
    } catch (Credentials.UnavailableException e) {
      throw new StoreException(
          "%s gave no credentials for %s: %s. Check the role, the network policies, and HTTPS_PROXY if a proxy is needed"
              .formatted(e.getMessage(), describe(), Throwables.getRootCause(e)),
          e);
    } catch (S3Exception e) {
      throw S3Refusals.of(describe(), e);
    } catch (SdkException | UncheckedIOException e) {
      throw BucketConnections.unanswered(describe(), e);
    }
  }

  @Override
  public Upload create(String name) throws StoreException {
    return new ObjectUpload(prefix + name);
  }

  @Override
  public OptionalLong size(String name) throws StoreException {
    try {
      return OptionalLong.of(
          told(() -> s3.headObject(it -> it.bucket(bucket).key(prefix + name))).contentLength());
    } catch (StoreException e) {
      if (e.kind() == StoreException.Kind.UNANSWERED || e.kind() == StoreException.Kind.BUSY) {
        throw e;
      }
      // The answer to a HEAD has no body. A listing names a wrong key, region or bucket.
      // Ceph answers 403 for a missing object if listing is allowed only below a prefix.
      boolean exists =
          listing(() -> s3.listObjectsV2(it -> it.bucket(bucket).prefix(prefix + name).maxKeys(1)))
              .contents()
              .stream()
              .anyMatch(it -> it.key().equals(prefix + name));
      if (e.kind() == StoreException.Kind.MISSING
          || (e.kind() == StoreException.Kind.REFUSED && !exists)) {
        return OptionalLong.empty();
      }
      throw e;
    }
  }

  /** Without a listing nothing works, so its refusal is never that of one file. */
  private <T> T listing(Supplier<T> call) throws StoreException {
    try {
      return told(call);
    } catch (StoreException e) {
      throw switch (e.kind()) {
        case MISSING ->
            new StoreException(
                e.getMessage() + " (for a listing). The endpoint must not name the bucket", e);
        case REFUSED -> new StoreException(String.valueOf(e.getMessage()), e);
        default -> e;
      };
    }
  }

  @Override
  public byte[] read(String name, long offset, int length) throws StoreException {
    String range = "bytes=%d-%d".formatted(offset, offset + length - 1);
    return told(() ->
        s3.getObjectAsBytes(it -> it.bucket(bucket).key(prefix + name).range(range)).asByteArray());
  }

  @Override
  public SortedMap<String, Listed> files(String directory) throws StoreException {
    return listing(() ->
        s3
            .listObjectsV2Paginator(it -> it.bucket(bucket).prefix(prefix + directory + "/"))
            .contents()
            .stream()
            .collect(
                Collectors.toMap(
                    object -> object.key().substring(prefix.length()),
                    object ->
                        new Listed(
                            object.size(),
                            Objects.requireNonNullElse(object.lastModified(), Instant.EPOCH)),
                    (first, _) -> first,
                    TreeMap::new)));
  }

  @Override
  public SortedSet<String> folders() throws StoreException {
    return listing(() ->
        s3
            .listObjectsV2Paginator(it -> it.bucket(bucket).prefix(prefix).delimiter("/"))
            .commonPrefixes()
            .stream()
            .map(it -> it.prefix().substring(prefix.length(), it.prefix().length() - 1))
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  @Override
  public void delete(String name) throws StoreException {
    try {
      var _ = told(() -> s3.deleteObject(it -> it.bucket(bucket).key(prefix + name)));
    } catch (StoreException e) {
      // Google answers 404 where Amazon answers 204.
      if (e.kind() != StoreException.Kind.MISSING) {
        throw e;
      }
    }
  }

  @Override
  public void deleteAbandoned(String directory) {
    Instant before = Instant.now().minus(ABANDONED_AFTER);
    abortUploads(
        prefix + directory + "/", it -> it.initiated() != null && it.initiated().isBefore(before));
  }

  /** The parts that a killed process left behind incur storage costs, but harm no backup. */
  private void abortUploads(String start, Predicate<MultipartUpload> isAbandoned) {
    try {
      for (MultipartUpload one :
          told(() -> s3.listMultipartUploads(it -> it.bucket(bucket).prefix(start)).uploads())) {
        if (isAbandoned.test(one)) {
          abort(one.key(), one.uploadId());
        }
      }
    } catch (StoreException e) {
      log.warn("cannot look for unfinished uploads: {}", e.getMessage());
    }
  }

  private void abort(String key, String id) {
    try {
      var _ = told(() -> s3.abortMultipartUpload(it -> it.bucket(bucket).key(key).uploadId(id)));
    } catch (StoreException e) {
      if (e.kind() != StoreException.Kind.MISSING) {
        log.warn("cannot delete the parts of an unfinished upload: {}", e.getMessage());
      }
    }
  }

  @Override
  public String adviceIfMissing() {
    return ". If it was deleted from a bucket with versions or Object Lock, remove its delete markers";
  }

  @Override
  public String describe() {
    return ("s3://" + bucket + "/" + prefix).replaceFirst("/$", "");
  }

  @Override
  public void close() {
    s3.close();
    connections.close();
  }

  /** Uploads a single part with one request, and several parts as a multipart upload. */
  private final class ObjectUpload implements Upload {

    private final String key;
    private final List<CompletedPart> parts = new ArrayList<>();
    private Optional<byte[]> first = Optional.empty();
    private Optional<String> upload = Optional.empty();

    private ObjectUpload(String key) {
      this.key = key;
    }

    @Override
    public void write(byte[] bytes) throws StoreException {
      if (upload.isEmpty() && first.isEmpty()) {
        first = Optional.of(bytes.clone());
        return;
      }
      if (upload.isEmpty()) {
        abortUploads(key, it -> it.key().equals(key));
        upload =
            Optional.of(
                told(() -> s3.createMultipartUpload(it -> it.bucket(bucket).key(key)).uploadId()));
      }
      if (first.isPresent()) {
        send(first.get());
        first = Optional.empty();
      }
      send(bytes);
    }

    private void send(byte[] bytes) throws StoreException {
      int number = parts.size() + 1;
      String tag =
          told(() ->
              s3.uploadPart(
                      it ->
                          it.bucket(bucket)
                              .key(key)
                              .uploadId(upload.orElseThrow())
                              .partNumber(number)
                              .contentMD5(Md5Utils.md5AsBase64(bytes)),
                      RequestBody.fromBytes(bytes))
                  .eTag());
      parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
    }

    @Override
    public void finish() throws StoreException {
      if (upload.isPresent()) {
        var _ =
            told(() ->
                s3.completeMultipartUpload(it ->
                    it.bucket(bucket)
                        .key(key)
                        .uploadId(upload.get())
                        .multipartUpload(all -> all.parts(parts))));
        upload = Optional.empty();
      } else {
        byte[] all = first.orElse(new byte[0]);
        var _ =
            told(() ->
                s3.putObject(
                    it -> it.bucket(bucket).key(key).contentMD5(Md5Utils.md5AsBase64(all)),
                    RequestBody.fromBytes(all)));
      }
    }

    @Override
    public void close() {
      upload.ifPresent(id -> abort(key, id));
    }
  }
}
