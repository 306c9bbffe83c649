package sys.storage.raft.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.backup.store.StoreContract.bytes;
import static sys.storage.raft.backup.store.StoreContract.write;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.backup.store.MemoryBucket.Mishap;

/** How a bucket can fail, and what the store makes of it. */
@Tag("long")
class BucketStoreTest implements StoreContract {

  private final MemoryBucket bucket = new MemoryBucket();
  private final BackupStore store = bucket.open();

  BucketStoreTest() throws IOException {}

  @Override
  public BackupStore open() throws IOException {
    return bucket.open();
  }

  @AfterEach
  void close() {
    store.close();
    bucket.close();
  }

  @Test
  void everyRequestOfAnUploadMayMeetEveryMishapInABucketThatOverwritesNothing() throws IOException {
    bucket.lock();
    byte[] part = bytes(1000);
    for (Mishap mishap : List.of(Mishap.REQUEST_LOST, Mishap.ANSWER_LOST, Mishap.THROTTLED)) {
      var requests = new AtomicInteger();
      // The loop ends when the mishap comes after the last request.
      for (int unlucky = 0; unlucky <= requests.getAndSet(0); unlucky++) {
        int number = unlucky;
        bucket.suffer(() -> requests.getAndIncrement() == number ? mishap : Mishap.NONE);
        String name = "demo/%s-%d".formatted(mishap, unlucky);

        write(store, name + ".snapshot", part, part, bytes(3));
        write(store, name + ".json", part);

        assertThat(store.size(name + ".snapshot")).as(name).hasValue(2003);
        assertThat(store.read(name + ".json", 0, 1000)).as(name).isEqualTo(part);
      }
    }
    bucket.suffer(() -> Mishap.NONE);
    bucket.backdateUploads(Duration.ofDays(8));
    store.deleteAbandoned("demo");
    assertThat(bucket.unfinishedUploads()).isZero();
  }

  @Test
  void anotherContentUnderALockedNameIsNoSuccess() throws IOException {
    bucket.lock();
    store.write("demo/file", new byte[] {1});

    assertThatThrownBy(() -> store.write("demo/file", new byte[] {2}))
        .hasMessageContaining("RetentionPolicyNotMet");
  }

  @Test
  void throttlingIsWaitedOut() throws IOException {
    var left = new AtomicInteger(5);
    bucket.suffer(() -> left.getAndDecrement() > 0 ? Mishap.THROTTLED : Mishap.NONE);

    store.write("demo/file", bytes(10));

    assertThat(bucket.names()).containsExactly("raft/demo/file");
  }

  @Test
  void onlyAnOldUploadOfAKilledProcessIsAborted() throws IOException {
    try (BackupStore.Upload killed = store.create("demo/monday.snapshot")) {
      killed.write(bytes(10));
      killed.write(bytes(10));
      store.deleteAbandoned("demo");
      assertThat(bucket.unfinishedUploads()).isEqualTo(1);

      bucket.backdateUploads(Duration.ofDays(8));
      store.deleteAbandoned("demo");
      assertThat(bucket.unfinishedUploads()).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "403, InvalidAccessKeyId, Check AWS_ACCESS_KEY_ID",
    "403, SignatureDoesNotMatch, Check AWS_SECRET_ACCESS_KEY",
    "400, ExpiredToken, Renew the temporary keys",
    "301, PermanentRedirect, Set the region to eu-west-1",
    "400, AuthorizationHeaderMalformed, Set the region to eu-west-1",
    "404, NoSuchBucket, Create the bucket",
    "404, NoSuchKey, The endpoint must not name the bucket",
    "403, SecondLevelDomainForbidden, Set virtualHosted",
    "403, AccessDenied, Check the permissions"
  })
  void theFirstRefusalNamesItsCauseAndTheNextStep(int status, String code, String advice) {
    bucket.refuse(status, code, "No.");

    assertThatThrownBy(() -> store.size("demo/monday.json"))
        .hasMessageStartingWith("s3://backups/raft says %s: No. ", code)
        .hasMessageContaining(advice)
        .isInstanceOfSatisfying(
            StoreException.class, e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.FAILED));
  }

  @Test
  void aFullStoreKeepsWhatItHasAndNoHalves() throws IOException {
    byte[] first = bytes(1000);
    write(store, "demo-1/monday.json", first);
    bucket.limit(8 << 20);

    assertThatThrownBy(
            () -> write(store, "demo-1/tuesday.snapshot", bytes(5 << 20), bytes(5 << 20)))
        .hasMessageStartingWith("s3://backups/raft says XMinioStorageFull: The disk is full.");

    assertThat(bucket.unfinishedUploads()).isZero();
    assertThat(store.list("demo-1")).containsExactly("demo-1/monday.json");
    assertThat(store.read("demo-1/monday.json", 0, first.length)).isEqualTo(first);
  }

  @Test
  void aStoreThatAnswersNothingIsGivenUp() throws StoreException {
    bucket.fallSilent();

    try (BackupStore impatient = bucket.open(MemoryBucket.NAME, Duration.ofMillis(100))) {
      assertThatThrownBy(() -> impatient.size("demo-1/monday.json"))
          .isInstanceOf(StoreException.class)
          .hasMessageContaining(
              "s3://backups/raft cannot be reached: java.net.SocketTimeoutException");
    }
  }

  @Test
  void aStoreThatIsAwayIsNamed() {
    bucket.close();

    assertThatThrownBy(() -> store.size("demo-1/monday.json"))
        .isInstanceOf(StoreException.class)
        .hasMessageContainingAll("s3://backups/raft cannot be reached", "Connection refused");
  }
}
