package sys.storage.raft.client.tls;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the blocks of a PEM file (RFC 7468). Like etcd, it skips the text around the blocks and any
 * incomplete block.
 */
final class PemBlocks {

  /**
   * Only spaces or, in joined files, a byte-order mark may precede a block, so a comment sign
   * disables the block.
   */
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?md)(?:^[^!-~\\n]*+|(?<=\\r|-----))-----BEGIN ([A-Z0-9 ]++)-----"
              + "([A-Za-z0-9+/=\\s]*+)-----END \\1-----");

  private PemBlocks() {}

  /** Returns the decoded blocks that have a wanted label, in the order of the file. */
  static List<byte[]> in(String text, Predicate<String> label) {
    return BLOCK
        .matcher(text)
        .results()
        .filter(block -> label.test(block.group(1)))
        .flatMap(block -> decode(block.group(2)).stream())
        .toList();
  }

  private static Optional<byte[]> decode(String body) {
    try {
      return Optional.of(Base64.getMimeDecoder().decode(body));
    } catch (IllegalArgumentException incomplete) {
      return Optional.empty();
    }
  }
}
