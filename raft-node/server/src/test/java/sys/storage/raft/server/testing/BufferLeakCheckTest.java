package sys.storage.raft.server.testing;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import org.junit.jupiter.api.Test;

class BufferLeakCheckTest {

  @Test
  void aSingleLeakIsReportedWithItsOrigin() {
    leakABuffer();

    assertThatThrownBy(BufferLeakCheck::requireNoLeak)
        .hasMessageContaining("never released: 1.")
        .hasMessageContaining(BufferLeakCheckTest.class.getName())
        .cause()
        .hasStackTraceContaining("leakABuffer");
  }

  @Test
  void aReleasedBufferIsNotReported() {
    allocate().release();
    System.gc();

    assertThatCode(BufferLeakCheck::requireNoLeak).doesNotThrowAnyException();
  }

  @Test
  void aBufferInUseIsNotReported() {
    ByteBuf buffer = allocate();
    try {
      assertThatCode(BufferLeakCheck::requireNoLeak).doesNotThrowAnyException();
    } finally {
      buffer.release();
    }
  }

  private static void leakABuffer() {
    allocate().writeByte(1);
  }

  private static ByteBuf allocate() {
    return PooledByteBufAllocator.DEFAULT.directBuffer(16);
  }
}
