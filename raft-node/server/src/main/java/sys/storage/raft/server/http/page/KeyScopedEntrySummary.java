package sys.storage.raft.server.http.page;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The summary of a log entry, together with the key that is needed to check read permission.
 *
 * @param key the key that determines who may read {@code line}; empty if the entry has no key, or
 *     was reported by another member
 */
record KeyScopedEntrySummary(LogEntrySummary line, Optional<ByteString> key) {

  /**
   * Returns the entry, without its key and value if the viewer may not read them.
   *
   * @param mayRead tests whether the viewer may read a key. An empty argument stands for an unknown
   *     key, which is readable only while authentication is disabled
   */
  LogEntrySummary shown(Predicate<Optional<ByteString>> mayRead) {
    return line.key().isEmpty() || mayRead.test(key) ? line : line.withoutKey();
  }
}
