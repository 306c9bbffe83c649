package sys.storage.raft.server.etcd.rpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import sys.storage.raft.engine.resources.memory.Payload;

/** A part of a response that produces its bytes only when the client can take them. */
public interface ByteSource extends AutoCloseable {

  /** Returns the payload from which the bytes are produced. */
  Payload payload();

  /** Copies as many bytes as fit into the buffer, and returns whether those were the last. */
  boolean read(ByteBuffer into) throws IOException;

  @Override
  default void close() {
    payload().close();
  }

  /** Returns the unchanged bytes of a payload, and takes over its ownership. */
  static ByteSource of(Payload payload) {
    return new ByteSource() {
      private long position;

      @Override
      public Payload payload() {
        return payload;
      }

      @Override
      public boolean read(ByteBuffer into) throws IOException {
        position += payload.read(position, into);
        return position == payload.size();
      }
    };
  }
}
