package sys.storage.raft.backup.encryption;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.settings.UserText;
import sys.storage.raft.disk.DiskTrouble;

/**
 * A file of age keys, as {@code age-keygen} writes it. No message quotes its content. Not
 * thread-safe.
 */
public final class KeyFile {

  private static final Logger log = LoggerFactory.getLogger(KeyFile.class);
  private static final String KEY_PREFIX = "AGE-SECRET-KEY-";
  private static final int MAX_BYTES = 1 << 20;

  private final String path;
  private final List<String> recipients;
  private byte[] parsed = new byte[0];
  private BackupKeys keys = BackupKeys.NONE;

  /**
   * Prepares to read a file.
   *
   * @param recipients further public keys for which files are encrypted
   */
  public KeyFile(String path, List<String> recipients) {
    this.path = path;
    this.recipients = List.copyOf(recipients);
  }

  /** Returns the keys that the file holds now, and never {@link BackupKeys#NONE}. */
  public BackupKeys current() throws IOException {
    byte[] content = content();
    if (!keys.encrypts() || !Arrays.equals(content, parsed)) {
      keys = BackupKeys.of(identities(content), recipients, path);
      parsed = content;
    }
    return keys;
  }

  private byte[] content() throws IOException {
    if (path.isBlank() || path.toUpperCase(Locale.ROOT).contains(KEY_PREFIX)) {
      throw new IOException("--key-file takes the name of a file that holds the key");
    }
    // A pipe can be read only once.
    if (keys.encrypts() && Files.exists(Path.of(path)) && !Files.isRegularFile(Path.of(path))) {
      return parsed;
    }
    try (InputStream in = Files.newInputStream(Path.of(path))) {
      return in.readNBytes(MAX_BYTES);
    } catch (NoSuchFileException e) {
      throw new IOException(
          "the key file %s does not exist. On Kubernetes, the Secret that encryption.keySecret names must have the entry key.txt"
              .formatted(path),
          e);
    } catch (IOException e) {
      throw new IOException(
          "cannot read the key file %s: %s".formatted(path, DiskTrouble.of(e)), e);
    }
  }

  private List<BackupKeys.Identity> identities(byte[] content) throws IOException {
    var identities = new ArrayList<BackupKeys.Identity>();
    var problems = new ArrayList<String>();
    List<String> lines = UserText.decode(content).lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).isEmpty() || lines.get(i).startsWith("#")) {
        continue;
      }
      try {
        identities.add(BackupKeys.Identity.of(lines.get(i)));
      } catch (GeneralSecurityException | RuntimeException _) {
        problems.add(
            "line %d of %s %s"
                .formatted(
                    i + 1,
                    path,
                    lines.get(i).startsWith(KEY_PREFIX + "PQ-")
                        ? "is a post-quantum key, which cannot be read yet"
                        : "is not a key in UTF-8 that begins with " + KEY_PREFIX + "1"));
      }
    }
    if (identities.isEmpty()) {
      throw new IOException(
          "%s: create a key with age-keygen -pq=false"
              .formatted(problems.isEmpty() ? path + " holds no key" : problems.getFirst()));
    }
    problems.forEach(
        it -> log.warn("{}, so it is skipped: create a key with age-keygen -pq=false", it));
    return identities;
  }
}
