package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A bucket that backups are kept in. */
public record BucketDestination(
    @JsonPropertyDescription("Name of the bucket, which must exist")
        @Required
        @Size(min = 1, max = 253)
        String bucket,
    @JsonPropertyDescription("Prefix of all object names, for example raft/production")
        @Size(max = 512)
        String prefix,
    @JsonPropertyDescription(
            "URL of an S3-compatible object store, for example https://minio.example:9000. If"
                + " unset, Amazon S3 is used")
        @Size(max = 512)
        String endpoint,
    @JsonPropertyDescription("Region of the bucket") @Default("us-east-1") @Size(max = 64)
        String region,
    @JsonPropertyDescription(
            "Name of a Secret in the same namespace that contains AWS_ACCESS_KEY_ID and"
                + " AWS_SECRET_ACCESS_KEY. Its optional key ca.crt holds the certificate authorities of the endpoint")
        @Size(max = 253)
        String credentialsSecret,
    @JsonPropertyDescription(
            "Service account whose role grants access to the bucket, as an alternative to a"
                + " Secret. Only the pods that transfer backups use it; the members do not")
        @Size(max = 253)
        String serviceAccountName,
    @JsonPropertyDescription(
            "Put the bucket's name in front of the endpoint's host name, and not into the path. Alibaba's and Tencent's stores need that")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean virtualHosted) {

  /** What is not written: the field is absent. */
  public static final BucketDestination NONE = new BucketDestination();

  public BucketDestination {
    bucket = bucket == null ? "" : bucket;
    prefix = prefix == null ? "" : prefix;
    endpoint = endpoint == null ? "" : endpoint;
    region = region == null ? "us-east-1" : region;
    credentialsSecret = credentialsSecret == null ? "" : credentialsSecret;
    serviceAccountName = serviceAccountName == null ? "" : serviceAccountName;
  }

  /** What is not written. */
  public BucketDestination() {
    this("", "", "", "us-east-1", "", "", false);
  }
}
