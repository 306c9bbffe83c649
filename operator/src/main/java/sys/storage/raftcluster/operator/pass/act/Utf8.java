package sys.storage.raftcluster.operator.pass.act;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/** Shortens texts for fields whose length the API server limits in bytes. */
final class Utf8 {

  private Utf8() {}

  /** Truncates a text to a number of UTF-8 bytes, without splitting a character. */
  static String prefix(String text, int bytes) {
    CharBuffer rest = CharBuffer.wrap(text);
    StandardCharsets.UTF_8.newEncoder().encode(rest, ByteBuffer.allocate(bytes), false);
    return text.substring(0, rest.position());
  }
}
