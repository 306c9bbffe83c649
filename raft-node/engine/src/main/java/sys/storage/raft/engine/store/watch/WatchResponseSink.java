package sys.storage.raft.engine.store.watch;

import com.google.protobuf.ByteString;
import java.util.Optional;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.WatchResponse;

/** The client at the other end of a stream of watches. */
public interface WatchResponseSink {

  /**
   * Blocks until the client is ready for another response, so that responses to a slow client do
   * not pile up in memory. The state machine keeps applying entries meanwhile.
   */
  void awaitReady() throws InterruptedException;

  /** Whether {@link #awaitReady} would return at once. */
  boolean isReady();

  /** Sends a response, whether or not the client is ready. */
  void send(WatchResponse response);

  /**
   * Sends a response whose events are already encoded. The caller still has to close them.
   *
   * @param head the response without its events
   */
  void send(WatchResponse head, Payload events);

  /** Whether the stream has ended, so that no more responses need to be sent. */
  boolean isGone();

  /**
   * Returns the response header, which describes this member.
   *
   * @param etcdRevision an etcd revision, not an internal one
   */
  ResponseHeader header(long etcdRevision);

  /** Returns the reason why the client may not watch these keys, or empty if it may. */
  Optional<String> refusal(ByteString key, ByteString rangeEnd);

  /** Ends the stream with an unchecked exception if the client has to log in again. */
  default void requireLogin() {}
}
