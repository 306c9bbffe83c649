package sys.storage.raft.node.memory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A temporary file without a name, so that a crash leaves nothing behind. Thread-safe.
 *
 * @param key encrypts a file outside the data volume, and exists only in memory. Each position must
 *     then be written with one content only
 */
record SpoolFile(FileChannel channel, Optional<SecretKey> key) {
  private static final int BLOCK_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  static SpoolFile plain(Path directory) throws IOException {
    return new SpoolFile(open(directory), Optional.empty());
  }

  static SpoolFile encrypted(Path directory) throws IOException {
    var key = new byte[BLOCK_BYTES];
    RANDOM.nextBytes(key);
    return new SpoolFile(open(directory), Optional.of(new SecretKeySpec(key, "AES")));
  }

  private static FileChannel open(Path directory) throws IOException {
    Path path = Files.createTempFile(directory, "raft-node-", ".tmp");
    try {
      return FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    } finally {
      Files.delete(path);
    }
  }

  /** Writes some of the bytes, and returns their number. */
  int write(ByteBuffer bytes, long position) throws IOException {
    return channel.write(key.isEmpty() ? bytes : crypt(bytes, position), position);
  }

  /** Reads some bytes, and returns their number, or -1 at the end of the file. */
  int read(ByteBuffer into, long position) throws IOException {
    int start = into.position();
    int length = channel.read(into, position);
    if (key.isPresent() && length > 0) {
      into.put(start, crypt(into.slice(start, length), position), 0, length);
    }
    return length;
  }

  /** Counter mode can start at any position, and decrypts as it encrypts. */
  private ByteBuffer crypt(ByteBuffer bytes, long position) {
    try {
      byte[] counter =
          ByteBuffer.allocate(BLOCK_BYTES).putLong(Long.BYTES, position / BLOCK_BYTES).array();
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(Cipher.ENCRYPT_MODE, key.orElseThrow(), new IvParameterSpec(counter));
      var _ = cipher.update(new byte[(int) (position % BLOCK_BYTES)]);
      ByteBuffer result = ByteBuffer.allocate(bytes.remaining());
      cipher.doFinal(bytes, result);
      return result.flip();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM does not support AES", e);
    }
  }
}
