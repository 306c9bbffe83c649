package sys.storage.raftcluster.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A container of Azure Blob Storage that backups are kept in. */
public record AzureDestination(
    @JsonPropertyDescription("Name of the storage account") @Required @Size(min = 3, max = 24)
        String account,
    @JsonPropertyDescription("Name of the container, which must exist")
        @Required
        @Size(min = 3, max = 63)
        String container,
    @JsonPropertyDescription("Prefix of all blob names, for example raft/production")
        @Size(max = 512)
        String prefix,
    @JsonPropertyDescription(
            "URL of the account. If unset, https://ACCOUNT.blob.core.windows.net is used")
        @Size(max = 512)
        String endpoint,
    @JsonPropertyDescription(
            "Name of a Secret in the same namespace that contains either AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN. Its optional key ca.crt holds the certificate authorities of the endpoint")
        @Required
        @Size(min = 1, max = 253)
        String credentialsSecret) {

  /** The value of an absent field. */
  public static final AzureDestination NONE = new AzureDestination();

  public AzureDestination {
    account = account == null ? "" : account;
    container = container == null ? "" : container;
    prefix = prefix == null ? "" : prefix;
    endpoint = endpoint == null ? "" : endpoint;
    credentialsSecret = credentialsSecret == null ? "" : credentialsSecret;
  }

  /** The value of an absent field. */
  public AzureDestination() {
    this("", "", "", "", "");
  }
}
