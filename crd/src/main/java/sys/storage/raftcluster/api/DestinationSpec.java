package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;

/** Where backups are kept, and how they are encrypted. */
@ValidationRule(
    value =
        "[has(self.persistentVolumeClaim), has(self.s3), has(self.azure)].exists_one(given, given)",
    message = "a destination needs exactly one of persistentVolumeClaim, s3 and azure")
public record DestinationSpec(
    @JsonPropertyDescription("Store backups on a persistent volume")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = ClaimDestination.class)
        ClaimDestination persistentVolumeClaim,
    @JsonPropertyDescription(
            "Store backups in a bucket of Amazon S3 or an S3-compatible object store")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = BucketDestination.class)
        BucketDestination s3,
    @JsonPropertyDescription("Store backups in Azure Blob Storage")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = AzureDestination.class)
        AzureDestination azure,
    @JsonPropertyDescription("Encrypt backups and the archived log in the age format")
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = EncryptionSpec.class)
        EncryptionSpec encryption) {

  /** What is not written: the field is absent. */
  public static final DestinationSpec NONE = new DestinationSpec();

  public DestinationSpec {
    persistentVolumeClaim =
        persistentVolumeClaim == null ? ClaimDestination.NONE : persistentVolumeClaim;
    s3 = s3 == null ? BucketDestination.NONE : s3;
    azure = azure == null ? AzureDestination.NONE : azure;
    encryption = encryption == null ? EncryptionSpec.NONE : encryption;
  }

  /** What is not written. */
  public DestinationSpec() {
    this(ClaimDestination.NONE, BucketDestination.NONE, AzureDestination.NONE, EncryptionSpec.NONE);
  }

  /** Whether the field is there. */
  public boolean asked() {
    return !equals(NONE);
  }

  public boolean onVolume() {
    return !persistentVolumeClaim.equals(ClaimDestination.NONE);
  }

  public boolean onAzure() {
    return !azure.equals(AzureDestination.NONE);
  }

  /** The Secret with the credentials of the bucket; empty if there is none. */
  public String credentialsSecret() {
    return onAzure() ? azure.credentialsSecret() : s3.credentialsSecret();
  }

  /** Whether both hold the same files, whatever their credentials and keys. */
  public boolean isSamePlace(DestinationSpec other) {
    return locationOf("").equals(other.locationOf(""))
        && s3.endpoint().equals(other.s3.endpoint())
        && azure.endpoint().equals(other.azure.endpoint());
  }

  /** Takes the keys of another description of the same place, if that has any. */
  public DestinationSpec withKeysOf(DestinationSpec other) {
    return other.encryption.asked() && isSamePlace(other)
        ? new DestinationSpec(persistentVolumeClaim, s3, azure, other.encryption)
        : this;
  }

  /** Takes the keys of any other destination, unless this one has its own. */
  public DestinationSpec orKeysOf(DestinationSpec other) {
    return encryption.asked()
        ? this
        : new DestinationSpec(persistentVolumeClaim, s3, azure, other.encryption);
  }

  /** The place of a file there, for people. */
  public String locationOf(String name) {
    if (onVolume()) {
      return "pvc://%s/%s".formatted(persistentVolumeClaim.claimName(), name);
    }
    // The commands ignore slashes around a prefix.
    String prefix = (onAzure() ? azure.prefix() : s3.prefix()).replaceAll("^/+|/+$", "");
    String path = prefix.isEmpty() ? name : prefix + "/" + name;
    return onAzure()
        ? "azure://%s/%s/%s".formatted(azure.account(), azure.container(), path)
        : "s3://%s/%s".formatted(s3.bucket(), path);
  }
}
