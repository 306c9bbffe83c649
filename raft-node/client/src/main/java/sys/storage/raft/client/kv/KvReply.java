package sys.storage.raft.client.kv;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.client.Consistency;

/**
 * The responses of the key-value API. In each, {@code index} is the log index at which the
 * operation was executed or the state was read.
 */
public sealed interface KvReply {

  long index();

  /**
   * The response to a put.
   *
   * @param revision the revision of the transaction that wrote the key
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Written(String key, long revision, long index) implements KvReply {}

  /**
   * The response to a delete.
   *
   * @param revision the revision of the transaction that deleted the key, or the store's latest
   *     revision if there was nothing to delete
   * @param deleted whether the key existed
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Deleted(String key, boolean deleted, long revision, long index) implements KvReply {}

  /**
   * A key and its value. The value is in {@code value} if it is valid UTF-8, and in {@code
   * valueBase64} otherwise.
   *
   * @param revision the revision that last modified the key, as used in {@link Condition.Revision}
   * @param createRevision the revision that created the key
   * @param version the number of writes since the key was created, starting at 1
   * @param stale whether a newer value may exist, because the read was {@link Consistency#LOCAL}
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Value(
      String key,
      Optional<String> value,
      Optional<String> valueBase64,
      long revision,
      long createRevision,
      long version,
      long index,
      boolean stale)
      implements KvReply {

    /** Creates a reply that holds the bytes as text if they are UTF-8, and as base64 otherwise. */
    static Value of(
        String key,
        byte[] bytes,
        long revision,
        long createRevision,
        long version,
        long index,
        boolean stale) {
      Optional<String> text = text(bytes);
      Optional<String> base64 =
          text.isPresent()
              ? Optional.empty()
              : Optional.of(Base64.getEncoder().encodeToString(bytes));
      return new Value(key, text, base64, revision, createRevision, version, index, stale);
    }

    private static Optional<String> text(byte[] bytes) {
      try {
        return Optional.of(
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
      } catch (CharacterCodingException e) {
        return Optional.empty();
      }
    }

    public byte[] bytes() {
      return value
          .map(text -> text.getBytes(StandardCharsets.UTF_8))
          .or(() -> valueBase64.map(Base64.getDecoder()::decode))
          .orElse(new byte[0]);
    }
  }

  /**
   * A page of keys in byte order.
   *
   * @param revision the revision at which the page was read. Request the next page at this revision
   * @param more whether more keys follow. To get them, pass the last key as {@code after}
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Page(List<Value> items, boolean more, long revision, long index, boolean stale)
      implements KvReply {
    public Page {
      items = List.copyOf(items);
    }
  }

  /**
   * The response to a batch.
   *
   * @param revision the revision of the single transaction that executed all operations
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Committed(long revision, long index) implements KvReply {}
}
