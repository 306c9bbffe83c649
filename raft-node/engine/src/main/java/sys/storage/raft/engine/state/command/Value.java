package sys.storage.raft.engine.state.command;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/**
 * A value: arbitrary bytes. Immutable. The array is shared, never copied, so callers must not
 * modify it.
 */
public final class Value {

  /** The maximum size of a value in bytes, which matches etcd's default limit. */
  public static final int MAX_BYTES = 1536 << 10;

  /**
   * The maximum size of a value in the {@code /kv} API. Members of all releases accept this size.
   */
  public static final int MAX_BYTES_FOR_ALL = 1 << 20;

  public static final Value EMPTY = new Value(new byte[0]);

  private final byte[] bytes;

  private Value(byte[] bytes) {
    this.bytes = bytes;
  }

  /**
   * Wraps an array without copying it.
   *
   * @throws IllegalArgumentException if the array is longer than {@link #MAX_BYTES}
   */
  public static Value of(byte[] bytes) {
    return of(bytes, MAX_BYTES);
  }

  /**
   * Wraps an array without copying it, and enforces the size limit that all releases support.
   *
   * @throws IllegalArgumentException if the array is longer than {@link #MAX_BYTES_FOR_ALL}
   */
  public static Value forAll(byte[] bytes) {
    return of(bytes, MAX_BYTES_FOR_ALL);
  }

  private static Value of(byte[] bytes, int most) {
    if (bytes.length > most) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "a value of %d bytes is longer than %d", bytes.length, most));
    }
    return new Value(bytes);
  }

  /** The value with these characters in UTF-8. */
  public static Value of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the backing array, which the caller must not modify. */
  public byte[] bytes() {
    return bytes;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Value value && Arrays.equals(bytes, value.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  /** The bytes as UTF-8. */
  @Override
  public String toString() {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
