package sys.storage.raft.node.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/** What a store does well, and what it does badly. */
class BucketStoreTest {

  private final MemoryBucket bucket = new MemoryBucket();
  private final BucketStore store = open(MemoryBucket.NAME);

  BucketStoreTest() throws IOException {}

  private BucketStore open(String name) throws StoreException {
    return open(name, Duration.ofMinutes(1));
  }

  private BucketStore open(String name, Duration silence) throws StoreException {
    return new BucketStore(
        new BucketStore.Options(
            name, "raft", Optional.of(bucket.endpoint()), "us-east-1", Optional.empty()),
        StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret")),
        silence);
  }

  @AfterEach
  void close() {
    store.close();
    bucket.close();
  }

  private static byte[] bytes(int length) {
    var bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private void write(String name, byte[]... parts) throws IOException {
    try (BackupStore.Upload upload = store.create(name)) {
      for (byte[] part : parts) {
        upload.write(part);
      }
      upload.finish();
    }
  }

  @Test
  void aFileIsReadAsItWasWritten() throws IOException {
    byte[] first = bytes(5 << 20);
    byte[] last = bytes(1000);
    write("demo-1/monday.snapshot", first, last);
    write("demo-1/monday.json", last);

    assertThat(store.list("demo-1"))
        .containsExactly("demo-1/monday.json", "demo-1/monday.snapshot");
    assertThat(store.size("demo-1/monday.snapshot")).hasValue(first.length + last.length);
    assertThat(store.read("demo-1/monday.snapshot", 0, first.length)).isEqualTo(first);
    assertThat(store.read("demo-1/monday.snapshot", first.length, last.length)).isEqualTo(last);
    store.delete("demo-1/monday.json");
    assertThat(store.size("demo-1/monday.json")).isEmpty();
  }

  @Test
  void anUnfinishedUploadIsInvisible() throws IOException {
    try (BackupStore.Upload upload = store.create("demo-1/monday.snapshot")) {
      upload.write(bytes(5 << 20));
      upload.write(bytes(5 << 20));
      assertThat(bucket.unfinishedUploads()).isEqualTo(1);
    }
    assertThat(store.size("demo-1/monday.snapshot")).isEmpty();
    assertThat(bucket.unfinishedUploads()).isZero();
  }

  @Test
  void connectionsThatBreakAreMadeAnew() throws IOException {
    bucket.cutConnections(2);
    write("demo-1/monday.json", bytes(10));
    assertThat(store.size("demo-1/monday.json")).hasValue(10);
  }

  @Test
  void aRefusalIsToldInTheWordsOfTheStore() throws StoreException {
    try (BucketStore other = open("other")) {
      assertThatThrownBy(() -> other.size("demo-1/monday.json"))
          .isInstanceOf(StoreException.class)
          .hasMessage("s3://other says NoSuchBucket: The specified bucket does not exist");
    }
    bucket.refuse(403, "InvalidAccessKeyId", "The key Id you provided does not exist.");
    assertThatThrownBy(() -> write("demo-1/monday.json", bytes(10)))
        .hasMessage(
            "s3://backups says InvalidAccessKeyId: The key Id you provided does not exist.");
  }

  @Test
  void aFullStoreKeepsWhatItHasAndNoHalves() throws IOException {
    byte[] first = bytes(1000);
    write("demo-1/monday.json", first);
    bucket.limit(8 << 20);
    assertThatThrownBy(() -> write("demo-1/tuesday.snapshot", bytes(5 << 20), bytes(5 << 20)))
        .hasMessage("s3://backups says XMinioStorageFull: The disk is full.");
    assertThat(bucket.unfinishedUploads()).isZero();
    assertThat(store.list("demo-1")).containsExactly("demo-1/monday.json");
    assertThat(store.read("demo-1/monday.json", 0, first.length)).isEqualTo(first);
  }

  @Test
  void aStoreThatAnswersNothingIsGivenUp() throws StoreException {
    bucket.fallSilent();
    try (BucketStore impatient = open(MemoryBucket.NAME, Duration.ofMillis(100))) {
      assertThatThrownBy(() -> impatient.size("demo-1/monday.json"))
          .isInstanceOf(StoreException.class)
          .hasMessageContaining("s3://backups cannot be reached: java.net.SocketTimeoutException");
    }
  }

  @Test
  void aStoreThatIsAwayIsNamed() {
    bucket.close();
    assertThatThrownBy(() -> store.size("demo-1/monday.json"))
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("s3://backups cannot be reached: java.net.ConnectException");
  }
}
