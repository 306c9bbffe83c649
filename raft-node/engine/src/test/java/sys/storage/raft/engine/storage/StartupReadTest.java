package sys.storage.raft.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.disk.CorruptionException;

final class StartupReadTest {

  private static final long LONG = StartupRead.LONG_BYTES + 1;

  @Test
  void onlyALongStepGetsItsOwnThread() throws IOException {
    assertThat(StartupRead.start("reader", StartupRead.LONG_BYTES, Thread::currentThread).await())
        .isSameAs(Thread.currentThread());
    assertThat(StartupRead.start("reader", LONG, Thread::currentThread).await().getName())
        .isEqualTo("reader");
  }

  /** The type of the exception decides the member's exit code. */
  @ParameterizedTest
  @ValueSource(longs = {0, LONG})
  void damageIsReportedAsCorruption(long bytes) {
    var damage = new CorruptionException(Path.of("log"), 0, "the checksum is wrong");
    StartupRead.Step<String> step =
        () -> {
          throw new UncheckedIOException(damage);
        };
    assertThatThrownBy(() -> StartupRead.start("reader", bytes, step).await()).isSameAs(damage);
  }

  @Test
  void anErrorInTheThreadEndsTheWait() {
    var full = new OutOfMemoryError();
    StartupRead.Step<String> step =
        () -> {
          throw full;
        };
    assertThatThrownBy(() -> StartupRead.start("reader", LONG, step).await()).isSameAs(full);
  }
}
