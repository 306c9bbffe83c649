package sys.storage.raft.server.process.host;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** Sends the messages of sd_notify(3) on Linux. The JDK has no datagrams on Unix sockets. */
final class NotifySocket {
  private static final short AF_UNIX = 1;
  private static final int SOCK_DGRAM = 2;
  private static final int MSG_DONTWAIT = 0x40;

  private final MethodHandle socket =
      CLibrary.function("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
  private final MethodHandle sendto =
      CLibrary.function(
          "sendto",
          FunctionDescriptor.of(
              JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
  private final MemorySegment address;
  private int descriptor = -1;

  /**
   * @param name a path, or an abstract name that begins with {@code @}
   */
  NotifySocket(String name) {
    byte[] path = name.replaceFirst("^@", "\0").getBytes(UTF_8);
    address = Arena.global().allocate((long) Short.BYTES + path.length, Short.BYTES);
    address.set(JAVA_SHORT, 0, AF_UNIX);
    address.asSlice(Short.BYTES).copyFrom(MemorySegment.ofArray(path));
  }

  /** Returns whether the message was sent. Does not wait for a receiver that is not reading. */
  boolean send(String message) {
    try (Arena arena = Arena.ofConfined()) {
      if (descriptor < 0) {
        descriptor = (int) socket.invokeExact((int) AF_UNIX, SOCK_DGRAM, 0);
      }
      MemorySegment text = arena.allocateFrom(message);
      return (long)
              sendto.invokeExact(
                  descriptor,
                  text,
                  text.byteSize() - 1,
                  MSG_DONTWAIT,
                  address,
                  (int) address.byteSize())
          >= 0;
    } catch (Throwable e) { // A method handle declares no narrower type.
      throw new IllegalStateException(e);
    }
  }
}
