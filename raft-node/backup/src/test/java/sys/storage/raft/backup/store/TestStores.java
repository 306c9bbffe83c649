package sys.storage.raft.backup.store;

import com.azure.core.http.HttpClient;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;

/** Opens the connections of this package for the tests of others. */
public final class TestStores {

  private TestStores() {}

  public static BackupStore bucket(BucketStore.Options options, AwsCredentialsProvider credentials)
      throws StoreException {
    return new BucketStore(options, credentials, Duration.ofMinutes(1));
  }

  public static HttpClient azureClient() {
    return new AzureConnections(Apache5HttpClient.create());
  }
}
