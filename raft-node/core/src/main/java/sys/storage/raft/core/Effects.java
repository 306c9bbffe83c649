package sys.storage.raft.core;

import java.util.List;
import java.util.Optional;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.message.Message;

/**
 * The actions that {@link RaftCore} asks its caller to perform, in this order: persist, send,
 * reply, apply. A reply tells a write its log index, so the write must get the reply before its
 * entry is applied.
 *
 * <p>The caller need not wait for {@code persist} before it sends {@code messages}. A message that
 * promises durability is returned only by the step that receives {@link Event.Persisted} for the
 * write. The leader's own write therefore runs in parallel with replication (dissertation, section
 * 10.2.1).
 *
 * @param notices for logs and metrics; dropping them changes nothing
 */
public record Effects(
    Optional<PersistBatch> persist,
    List<Message> messages,
    List<ToApply> apply,
    List<Reply> replies,
    List<Notice> notices) {

  public Effects {
    messages = List.copyOf(messages);
    apply = List.copyOf(apply);
    replies = List.copyOf(replies);
    notices = List.copyOf(notices);
  }

  /** Work for the state machine. */
  public sealed interface ToApply {

    /** Committed entries, consecutive. */
    record Entries(List<Entry> entries) implements ToApply {
      public Entries {
        entries = List.copyOf(entries);
      }
    }

    /** Replaces the whole state with the snapshot, which is durable under its final file name. */
    record Restore(SnapshotMetadata snapshot) implements ToApply {}
  }
}
