package sys.storage.raft.server.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.server.HttpConfiguration;
import org.junit.jupiter.api.Test;
import sys.storage.raft.engine.resources.memory.ProcessLimits;

class PortBuffersTest {

  private static final int IN_FLIGHT = 256;

  @Test
  void requestsInProgressReuseTheirBuffers() {
    ByteBufferPool pool = PortBuffers.pool(new ProcessLimits(256 << 20, 512 << 20, 0, 0));
    int requestBytes = new HttpConfiguration().getInputBufferSize();
    Set<ByteBuffer> allocated = Sets.newIdentityHashSet();

    for (int round = 0; round < 20; round++) {
      List<RetainableByteBuffer.Mutable> requests =
          Stream.generate(() -> pool.acquire(requestBytes, true)).limit(IN_FLIGHT).toList();
      for (RetainableByteBuffer request : requests) {
        RetainableByteBuffer response = pool.acquire(PortBuffers.RESPONSE_HEAD_BYTES, true);
        allocated.add(request.getByteBuffer());
        allocated.add(response.getByteBuffer());
        response.release();
        request.release();
      }
    }

    assertThat(allocated.size()).isEqualTo(IN_FLIGHT + 1);
  }
}
