package sys.storage.raft.node.backup.store;

import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Backups in a bucket, below a prefix. Each part carries its MD5, which every store of this kind
 * checks; what was not finished is invisible.
 */
public final class BucketStore implements BackupStore {

  private static final Logger log = LoggerFactory.getLogger(BucketStore.class);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** Without a byte. A part is sent again a few times by the client. */
  private static final Duration SILENCE = Duration.ofSeconds(60);

  private static final int NOT_FOUND = 404;

  private final S3Client s3;
  private final String bucket;
  private final String prefix;

  /**
   * @param prefix of the names, without a slash at its ends; may be empty
   * @param endpoint of a store that is not AWS's own
   * @param region any name will do where the store knows none
   */
  public record Options(String bucket, String prefix, Optional<URI> endpoint, String region) {}

  /**
   * Opens a bucket with the credentials that the environment names.
   *
   * @throws StoreException when there are no credentials
   */
  public static BucketStore open(Options options) throws StoreException {
    return new BucketStore(options, Credentials.find());
  }

  public BucketStore(Options options, AwsCredentialsProvider credentials) {
    this(options, credentials, SILENCE);
  }

  /**
   * @param silence after which a store that sends no byte is asked again, and given up in the end
   */
  BucketStore(Options options, AwsCredentialsProvider credentials, Duration silence) {
    this.bucket = options.bucket();
    this.prefix = options.prefix().isEmpty() ? "" : options.prefix() + "/";
    S3ClientBuilder builder =
        S3Client.builder()
            .region(Region.of(options.region()))
            .credentialsProvider(credentials)
            // Parts are sent as they are, and signed whole where no TLS protects them.
            .serviceConfiguration(it -> it.chunkedEncodingEnabled(false))
            // Newer kinds of checksums are unknown to many stores.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .httpClientBuilder(
                UrlConnectionHttpClient.builder()
                    .connectionTimeout(CONNECT_TIMEOUT)
                    .socketTimeout(silence));
    options.endpoint().ifPresent(it -> builder.endpointOverride(it).forcePathStyle(true));
    this.s3 = builder.build();
  }

  /** Lets the store's own words through: its code and its message. */
  private <T> T told(Supplier<T> call) throws StoreException {
    try {
      return call.get();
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
      throw new StoreException("%s cannot be reached: %s".formatted(describe(), cause), e);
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
            // A bucket that does not exist says the same: listing it tells the two apart.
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
  public List<String> list(String directory) throws StoreException {
    return told(
        () ->
            s3
                .listObjectsV2Paginator(it -> it.bucket(bucket).prefix(prefix + directory + "/"))
                .contents()
                .stream()
                .map(S3Object::key)
                .map(key -> key.substring(prefix.length()))
                .sorted()
                .toList());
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

  /** One call when there is one part; else an upload of many parts. */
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

    /** A process that was killed has left parts, which cost money. */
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
