package sys.storage.raft.node.backup.store;

import com.google.common.base.Throwables;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Stores backups in a bucket, under a prefix. Each part is sent with its MD5, which every
 * S3-compatible store verifies. Unfinished uploads are invisible.
 */
public final class BucketStore implements BackupStore {

  private static final Logger log = LoggerFactory.getLogger(BucketStore.class);

  private static final int NOT_FOUND = 404;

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
   */
  public record Options(
      String bucket,
      String prefix,
      Optional<URI> endpoint,
      String region,
      Optional<Path> authority) {}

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
   * @param silence how long the store may send no data before a request is retried; the request
   *     fails after the last retry
   */
  BucketStore(Options options, AwsCredentialsProvider credentials, Duration silence)
      throws StoreException {
    this.bucket = options.bucket();
    this.prefix = options.prefix().isEmpty() ? "" : options.prefix() + "/";
    S3ClientBuilder builder =
        S3Client.builder()
            .region(Region.of(options.region()))
            .credentialsProvider(credentials)
            // Parts are sent without chunked encoding. Without TLS, each part is signed as a whole.
            .serviceConfiguration(it -> it.chunkedEncodingEnabled(false))
            // Many stores do not support the newer checksum algorithms.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .httpClient(BucketConnections.of(options.authority(), silence, System.getenv()));
    options.endpoint().ifPresent(it -> builder.endpointOverride(it).forcePathStyle(true));
    this.s3 = builder.build();
  }

  /** Runs a call, and reports a failure with the store's own error code and message. */
  private <T> T told(Supplier<T> call) throws StoreException {
    try {
      return call.get();
    } catch (Credentials.UnavailableException e) {
      throw new StoreException(
          "the token service (STS) gave no credentials for %s: %s. Check the role, and HTTPS_PROXY if a proxy is needed"
              .formatted(describe(), Throwables.getRootCause(e)),
          e);
    } catch (S3Exception e) {
      var details = e.awsErrorDetails();
      String words =
          details == null || details.errorMessage() == null
              ? "HTTP " + e.statusCode()
              : "%s: %s".formatted(details.errorCode(), details.errorMessage());
      throw new StoreException("%s says %s".formatted(describe(), words), e);
    } catch (SdkException e) {
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      String hint =
          cause instanceof GeneralSecurityException
              ? ". For a private CA, add ca.crt to the credentials Secret, or use --s3-ca"
              : "";
      throw new StoreException("%s cannot be reached: %s%s".formatted(describe(), cause, hint), e);
    }
  }

  @Override
  public Upload create(String name) throws StoreException {
    return new ObjectUpload(prefix + name);
  }

  @Override
  public OptionalLong size(String name) throws StoreException {
    return told(
        () -> {
          try {
            return OptionalLong.of(
                s3.headObject(it -> it.bucket(bucket).key(prefix + name)).contentLength());
          } catch (S3Exception e) {
            // A 404 can mean a missing object or a missing bucket. List the bucket to tell them
            // apart: the listing throws if the bucket is missing.
            if (e.statusCode() == NOT_FOUND) {
              var unused = s3.listObjectsV2(it -> it.bucket(bucket).prefix(prefix).maxKeys(1));
              return OptionalLong.empty();
            }
            throw e;
          }
        });
  }

  @Override
  public byte[] read(String name, long offset, int length) throws StoreException {
    String range = "bytes=%d-%d".formatted(offset, offset + length - 1);
    return told(
        () ->
            s3.getObjectAsBytes(it -> it.bucket(bucket).key(prefix + name).range(range))
                .asByteArray());
  }

  @Override
  public SortedMap<String, Long> sizes(String directory) throws StoreException {
    return told(
        () ->
            s3
                .listObjectsV2Paginator(it -> it.bucket(bucket).prefix(prefix + directory + "/"))
                .contents()
                .stream()
                .collect(
                    Collectors.toMap(
                        object -> object.key().substring(prefix.length()),
                        S3Object::size,
                        (first, _) -> first,
                        TreeMap::new)));
  }

  @Override
  public void delete(String name) throws StoreException {
    var unused = told(() -> s3.deleteObject(it -> it.bucket(bucket).key(prefix + name)));
  }

  @Override
  public String describe() {
    return "s3://" + bucket;
  }

  @Override
  public void close() {
    s3.close();
  }

  private static String md5(byte[] bytes) {
    try {
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("MD5").digest(bytes));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible); // Every JDK has it.
    }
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
        forgetUnfinished();
        upload =
            Optional.of(
                told(() -> s3.createMultipartUpload(it -> it.bucket(bucket).key(key)).uploadId()));
        send(first.orElseThrow());
        first = Optional.empty();
      }
      send(bytes);
    }

    private void send(byte[] bytes) throws StoreException {
      int number = parts.size() + 1;
      String tag =
          told(
              () ->
                  s3.uploadPart(
                          it ->
                              it.bucket(bucket)
                                  .key(key)
                                  .uploadId(upload.orElseThrow())
                                  .partNumber(number)
                                  .contentMD5(md5(bytes)),
                          RequestBody.fromBytes(bytes))
                      .eTag());
      parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
    }

    /**
     * Aborts unfinished uploads of this key, because the parts that a killed process left behind
     * still incur storage costs.
     */
    private void forgetUnfinished() throws StoreException {
      List<MultipartUpload> found =
          told(() -> s3.listMultipartUploads(it -> it.bucket(bucket).prefix(key)).uploads());
      for (MultipartUpload one : found) {
        if (one.key().equals(key)) {
          abort(one.uploadId());
        }
      }
    }

    private void abort(String id) {
      try {
        var unused =
            told(() -> s3.abortMultipartUpload(it -> it.bucket(bucket).key(key).uploadId(id)));
      } catch (StoreException e) {
        log.warn("cannot delete the parts of an unfinished upload: {}", e.getMessage());
      }
    }

    @Override
    public void finish() throws StoreException {
      if (upload.isPresent()) {
        var unused =
            told(
                () ->
                    s3.completeMultipartUpload(
                        it ->
                            it.bucket(bucket)
                                .key(key)
                                .uploadId(upload.get())
                                .multipartUpload(all -> all.parts(parts))));
        upload = Optional.empty();
      } else {
        byte[] all = first.orElse(new byte[0]);
        var unused =
            told(
                () ->
                    s3.putObject(
                        it -> it.bucket(bucket).key(key).contentMD5(md5(all)),
                        RequestBody.fromBytes(all)));
      }
    }

    @Override
    public void close() {
      upload.ifPresent(this::abort);
    }
  }
}
