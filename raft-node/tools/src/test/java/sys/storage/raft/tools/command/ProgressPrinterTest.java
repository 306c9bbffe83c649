package sys.storage.raft.tools.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressPrinterTest {

  @Test
  void onlyLongWorkIsSpokenOf() {
    var said = new StringWriter();
    var nanos = new AtomicLong(Long.MAX_VALUE - 5);
    var progress = new ProgressPrinter(new PrintWriter(said), nanos::get);
    for (int i = 1; i <= 8; i++) {
      progress.at("reading", i, 8);
      nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
    }
    assertThat(said.toString().lines()).containsExactly("reading: 50 %", "reading: 87 %");
  }
}
