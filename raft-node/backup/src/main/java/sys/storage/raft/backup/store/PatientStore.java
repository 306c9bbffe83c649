package sys.storage.raft.backup.store;

import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the calls whose answers were lost or throttled. The libraries' own retries are off, so
 * that every kind of bucket behaves alike. A failed step of the other store's uploads must be
 * repeatable.
 */
public final class PatientStore extends ForwardingStore {

  private static final Logger log = LoggerFactory.getLogger(PatientStore.class);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  /** A store that has never answered probably has a wrong address, which waiting does not cure. */
  private static final int FIRST_CONTACT_ATTEMPTS = 4;

  /** Every large file ends with a checksum of all its content, and this covers a small one. */
  private static final int COMPARED_BYTES = 64 << 10;

  private final Duration patience;
  private boolean hasAnswered;

  @FunctionalInterface
  private interface Call<T> {
    T run() throws StoreException;
  }

  @FunctionalInterface
  private interface Step {
    void run() throws StoreException;
  }

  /**
   * Takes ownership of a store.
   *
   * @param patience how long after its first failure a call is still repeated
   */
  public PatientStore(BackupStore store, Duration patience) {
    super(store);
    this.patience = patience;
  }

  private <T> T ask(Call<T> call) throws StoreException {
    long firstFailure = 0;
    for (int attempt = 1; ; attempt++) {
      try {
        T result = call.run();
        hasAnswered = true;
        return result;
      } catch (StoreException e) {
        firstFailure = attempt == 1 ? System.nanoTime() : firstFailure;
        if (!mayPass(e, attempt) || System.nanoTime() - firstFailure >= patience.toNanos()) {
          throw e;
        }
        pause(attempt, e);
      }
    }
  }

  private void perform(Step step) throws StoreException {
    var _ =
        ask(() -> {
          step.run();
          return true;
        });
  }

  private boolean mayPass(StoreException failure, int attempt) {
    return switch (failure.kind()) {
      case BUSY -> true;
      case UNANSWERED -> hasAnswered || attempt < FIRST_CONTACT_ATTEMPTS;
      case MISSING, REFUSED, FAILED -> false;
    };
  }

  /** The pause is partly random, because a store throttles all its callers at once. */
  private static void pause(int attempt, StoreException failure) throws StoreException {
    long millis =
        Math.min(FIRST_PAUSE.toMillis() << Math.min(attempt - 1, 10), LONGEST_PAUSE.toMillis());
    if (attempt >= FIRST_CONTACT_ATTEMPTS) {
      log.info("trying again: {}", failure.getMessage());
    }
    try {
      Thread.sleep(ThreadLocalRandom.current().nextLong(millis / 2, millis));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw failure;
    }
  }

  @Override
  public Upload create(String name) throws StoreException {
    return new PatientUpload(name, store.create(name));
  }

  @Override
  public OptionalLong size(String name) throws StoreException {
    return ask(() -> store.size(name));
  }

  @Override
  public byte[] read(String name, long offset, int length) throws StoreException {
    return ask(() -> store.read(name, offset, length));
  }

  @Override
  public SortedMap<String, Listed> files(String directory) throws StoreException {
    return ask(() -> store.files(directory));
  }

  @Override
  public SortedSet<String> folders() throws StoreException {
    return ask(store::folders);
  }

  @Override
  public void deleteAbandoned(String directory) throws StoreException {
    perform(() -> store.deleteAbandoned(directory));
  }

  @Override
  public void delete(String name) throws StoreException {
    perform(() -> store.delete(name));
  }

  private final class PatientUpload implements Upload {

    private final String name;
    private final Upload upload;
    private long sizeBytes;
    private byte[] tail = new byte[0];

    private PatientUpload(String name, Upload upload) {
      this.name = name;
      this.upload = upload;
    }

    @Override
    public void write(byte[] bytes) throws StoreException {
      perform(() -> upload.write(bytes));
      sizeBytes += bytes.length;
      tail = Arrays.copyOfRange(bytes, Math.max(0, bytes.length - COMPARED_BYTES), bytes.length);
    }

    /**
     * After a lost answer, the repeated call is refused: the upload no longer exists, or the bucket
     * allows no overwriting. Only the stored file then shows that the first call has worked.
     */
    @Override
    public void finish() throws StoreException {
      try {
        perform(upload::finish);
      } catch (StoreException e) {
        if (e.kind() == StoreException.Kind.UNANSWERED || !isStored()) {
          throw e;
        }
      }
    }

    private boolean isStored() {
      try {
        return size(name).equals(OptionalLong.of(sizeBytes))
            && (tail.length == 0
                || Arrays.equals(tail, read(name, sizeBytes - tail.length, tail.length)));
      } catch (StoreException _) {
        return false; // The failure of the upload says more.
      }
    }

    @Override
    public void close() {
      upload.close();
    }
  }
}
