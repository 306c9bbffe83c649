package sys.storage.raft.client.stream;

import java.util.UUID;
import sys.storage.raft.client.Consistency;

/**
 * One request on a stream. A key is 1 to 4096 bytes of UTF-8. A value is at most 1 MiB. The request
 * takes ownership of its arrays, and does not copy them.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public sealed interface StreamRequest {

  /** The ID that the client chose, which the reply repeats. Replies can arrive in any order. */
  long id();

  byte[] key();

  /**
   * Writes a key.
   *
   * @param clientId the session's ID; any value for a write without a session
   * @param sequence the write's number in its session, starting at 1, or 0 for a write without a
   *     session. A write that is retried with the same number is executed only once
   */
  record Put(long id, UUID clientId, long sequence, byte[] key, byte[] value)
      implements StreamRequest {}

  /**
   * Deletes a key.
   *
   * @param clientId as in {@link Put}
   * @param sequence as in {@link Put}
   */
  record Delete(long id, UUID clientId, long sequence, byte[] key) implements StreamRequest {}

  record Get(long id, Consistency consistency, byte[] key) implements StreamRequest {}

  /**
   * A get whose reply also contains the key's create revision and version; see {@link
   * StreamRecord}.
   */
  record Read(long id, Consistency consistency, byte[] key) implements StreamRequest {}
}
