package sys.storage.raft.engine.state.command;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/**
 * A key: arbitrary bytes, compared as unsigned. Immutable. The array is shared, never copied, so
 * callers must not modify it.
 */
public final class Key implements Comparable<Key> {

  /** Longest key in bytes. */
  public static final int MAX_BYTES = 4 << 10;

  private final byte[] bytes;

  private Key(byte[] bytes) {
    this.bytes = bytes;
  }

  /**
   * Wraps an array without copying it.
   *
   * @throws IllegalArgumentException if the array is empty or longer than {@link #MAX_BYTES}
   */
  public static Key of(byte[] bytes) {
    if (bytes.length == 0 || bytes.length > MAX_BYTES) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "a key of %d bytes is outside 1..%d", bytes.length, MAX_BYTES));
    }
    return new Key(bytes);
  }

  /** Wraps the bound of a range, which may be one byte longer than a key. */
  public static Key bound(byte[] bytes) {
    return bytes.length == MAX_BYTES + 1 ? new Key(bytes) : of(bytes);
  }

  /** The key with these characters in UTF-8. */
  public static Key of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the backing array, which the caller must not modify. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns the smallest greater key, for use as a range end. It may exceed {@link #MAX_BYTES}. */
  public Key next() {
    return new Key(Arrays.copyOf(bytes, bytes.length + 1));
  }

  public boolean startsWith(byte[] prefix) {
    return bytes.length >= prefix.length
        && Arrays.equals(bytes, 0, prefix.length, prefix, 0, prefix.length);
  }

  @Override
  public int compareTo(Key other) {
    return Arrays.compareUnsigned(bytes, other.bytes);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Key key && Arrays.equals(bytes, key.bytes);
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
