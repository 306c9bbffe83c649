package sys.storage.raft.server.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.TestAccounts;

class WebSocketSpoolTest {

  /** Memory that an inbox took after its connection has ended would never be given back. */
  @Test
  void dataAfterTheEndOfAConnectionTakesNoRoom() throws IOException {
    var inbox = new WebSocketSpool(TestAccounts.ordinary());
    inbox.add(ByteBuffer.allocate(3));
    assertThat(inbox.take().remaining()).isEqualTo(3);
    inbox.add(ByteBuffer.allocate(5));
    inbox.close();

    assertThatIOException().isThrownBy(() -> inbox.add(ByteBuffer.allocate(7)));
    assertThat(inbox.bytes()).isZero();
  }
}
