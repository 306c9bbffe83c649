package sys.storage.raft.engine.state.command;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.UUID;

/**
 * Reads what {@link ByteWriter} wrote. Malformed input causes an {@link IllegalArgumentException}
 * that describes the problem.
 */
public final class ByteReader {

  private static final int MAX_COUNT_BYTES = 5;

  private final ByteBuffer in;

  public ByteReader(ByteBuffer in) {
    this.in = in;
  }

  public int octet() {
    need(1);
    return Byte.toUnsignedInt(in.get());
  }

  public long number() {
    need(Long.BYTES);
    return in.getLong();
  }

  /**
   * Reads a count or length. A value greater than the number of remaining bytes is rejected,
   * because each counted item takes at least one byte.
   */
  public int count() {
    int value = 0;
    for (int i = 0; i < MAX_COUNT_BYTES; i++) {
      int octet = octet();
      value |= (octet & 0x7F) << (7 * i);
      if (octet < 0x80) {
        if (value < 0 || value > in.remaining()) {
          throw new IllegalArgumentException(
              String.format(
                  Locale.ROOT,
                  "a length of %d exceeds the %d bytes that are left",
                  Integer.toUnsignedLong(value),
                  in.remaining()));
        }
        return value;
      }
    }
    throw new IllegalArgumentException(
        String.format(Locale.ROOT, "a length takes more than %d bytes", MAX_COUNT_BYTES));
  }

  public UUID uuid() {
    return new UUID(number(), number());
  }

  public byte[] block() {
    byte[] value = new byte[count()];
    in.get(value);
    return value;
  }

  public String text() {
    return new String(block(), StandardCharsets.UTF_8);
  }

  public void end() {
    if (in.hasRemaining()) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "%d bytes too many", in.remaining()));
    }
  }

  private void need(int bytes) {
    if (in.remaining() < bytes) {
      throw new IllegalArgumentException("the bytes are cut short");
    }
  }
}
