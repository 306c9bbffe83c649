package sys.storage.raft.engine.resources.memory;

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
import sys.storage.raft.engine.resources.fallback.BoundedIo;

/**
 * A temporary file without a name, so that a crash leaves nothing behind. Thread-safe.
 *
 * @param outside empty for a file on the data volume
 */
record SpoolFile(FileChannel channel, Optional<Outside> outside) {

  /**
   * @param key encrypts the file, and exists only in memory. Each position must be written with one
   *     content only
   */
  record Outside(SecretKey key, BoundedIo io) {}

  private static final int BLOCK_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  static SpoolFile plain(Path directory) throws IOException {
    return new SpoolFile(open(directory), Optional.empty());
  }

  static SpoolFile encrypted(Path directory, BoundedIo io) throws IOException {
    var key = new byte[BLOCK_BYTES];
    RANDOM.nextBytes(key);
    return new SpoolFile(
        io.call(() -> open(directory)),
        Optional.of(new Outside(new SecretKeySpec(key, "AES"), io)));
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
    if (outside.isEmpty()) {
      return channel.write(bytes, position);
    }
    ByteBuffer encrypted = crypt(bytes, position);
    return outside.get().io().call(() -> channel.write(encrypted, position));
  }

  /** Reads some bytes, and returns their number, or -1 at the end of the file. */
  int read(ByteBuffer into, long position) throws IOException {
    if (outside.isEmpty()) {
      return channel.read(into, position);
    }
    ByteBuffer encrypted = ByteBuffer.allocate(into.remaining());
    int length = outside.get().io().call(() -> channel.read(encrypted, position));
    into.put(crypt(encrypted.flip(), position));
    return length;
  }

  /** Closing frees the file's blocks, so it can hang like a write. */
  void close() throws IOException {
    if (outside.isEmpty()) {
      channel.close();
    } else {
      var _ =
          outside
              .get()
              .io()
              .submit(() -> {
                channel.close();
                return channel;
              });
    }
  }

  /** Counter mode can start at any position, and decrypts as it encrypts. */
  private ByteBuffer crypt(ByteBuffer bytes, long position) {
    try {
      byte[] counter =
          ByteBuffer.allocate(BLOCK_BYTES).putLong(Long.BYTES, position / BLOCK_BYTES).array();
      Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(Cipher.ENCRYPT_MODE, outside.orElseThrow().key(), new IvParameterSpec(counter));
      var _ = cipher.update(new byte[(int) (position % BLOCK_BYTES)]);
      ByteBuffer result = ByteBuffer.allocate(bytes.remaining());
      cipher.doFinal(bytes, result);
      return result.flip();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JVM does not support AES", e);
    }
  }
}
