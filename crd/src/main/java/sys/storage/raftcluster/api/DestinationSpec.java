package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;

/** Where backups are kept: one of the two. */
@ValidationRule(
    value = "has(self.persistentVolumeClaim) != has(self.s3)",
    message = "a destination needs exactly one of persistentVolumeClaim and s3")
public record DestinationSpec(
    @JsonPropertyDescription("Store backups on a persistent volume")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = ClaimDestination.class)
        ClaimDestination persistentVolumeClaim,
    @JsonPropertyDescription(
            "Store backups in a bucket of Amazon S3 or an S3-compatible object store")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = BucketDestination.class)
        BucketDestination s3) {

  /** What is not written: the field is absent. */
  public static final DestinationSpec NONE = new DestinationSpec();

  public DestinationSpec {
    persistentVolumeClaim =
        persistentVolumeClaim == null ? ClaimDestination.NONE : persistentVolumeClaim;
    s3 = s3 == null ? BucketDestination.NONE : s3;
  }

  /** What is not written. */
  public DestinationSpec() {
    this(ClaimDestination.NONE, BucketDestination.NONE);
  }

  /** Whether the field is there. */
  public boolean asked() {
    return !equals(NONE);
  }

  public boolean onVolume() {
    return !persistentVolumeClaim.equals(ClaimDestination.NONE);
  }

  /** Whether both hold the same files, whatever their credentials. */
  public boolean isSamePlace(DestinationSpec other) {
    return locationOf("").equals(other.locationOf("")) && s3.endpoint().equals(other.s3.endpoint());
  }

  /** The place of a file there, for people. */
  public String locationOf(String name) {
    return onVolume()
        ? "pvc://%s/%s".formatted(persistentVolumeClaim.claimName(), name)
        : "s3://%s/%s%s"
            .formatted(s3.bucket(), s3.prefix().isEmpty() ? "" : s3.prefix() + "/", name);
  }
}
