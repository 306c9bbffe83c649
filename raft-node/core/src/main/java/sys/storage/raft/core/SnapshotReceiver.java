package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.PersistBatch.SnapshotChunkWrite;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.message.Message;

/**
 * Receives a snapshot chunk by chunk, in order. The response to an out-of-order, damaged or
 * duplicate chunk states the expected offset, so a transfer resumes after any interruption.
 */
final class SnapshotReceiver {

  private final Node node;
  private final LogChanges log;
  private Optional<Transfer> transfer = Optional.empty();

  SnapshotReceiver(Node node, LogChanges log) {
    this.node = node;
    this.log = log;
  }

  void onChunk(Message.SnapshotChunk chunk) {
    if (node.isInstalling()) {
      return; // answered when the complete file is on disk
    }
    SnapshotMetadata snapshot = chunk.snapshot();
    MemberId sender = chunk.envelope().from();
    if (log.safeguard().holds(snapshot)) {
      // Everything the snapshot holds is in the log already.
      log.commitTo(snapshot.index());
      transfer = Optional.empty();
      answer(sender, snapshot.index(), snapshot.sizeBytes(), true);
      return;
    }
    Transfer current = continueOrBegin(sender, snapshot);
    boolean complete = chunk.offset() + chunk.data().length == snapshot.sizeBytes();
    boolean wanted =
        chunk.offset() == current.wanted
            && complete == chunk.last()
            && SnapshotChunkWrite.crc32c(chunk.data()) == chunk.crc32c()
            // A batch writes the snapshot first, so this turn's entries would be written after the
            // log is reset.
            && !(chunk.last() && node.turn.writesLog());
    if (wanted) {
      current.wanted += chunk.data().length;
      node.turn.write(
          new SnapshotChunkWrite(snapshot, chunk.offset(), chunk.data(), chunk.last(), true));
      if (chunk.last()) {
        current.completeInBatch = node.durability.nextNumber();
        node.setInstalling(true);
        return;
      }
    }
    answer(sender, snapshot.index(), current.wanted, false);
  }

  /** Batches up to the number are durable: a complete snapshot becomes the state. */
  void onPersisted(long number) {
    if (!node.isInstalling()) {
      return;
    }
    Transfer installed = transfer.orElseThrow();
    if (installed.completeInBatch <= number) {
      transfer = Optional.empty();
      log.install(installed.snapshot);
      answer(installed.sender, installed.snapshot.index(), installed.snapshot.sizeBytes(), true);
    }
  }

  /** The file failed its checks: the sender starts over. */
  void onRefused(Event.SnapshotRefused refused) {
    if (transfer.isPresent() && transfer.get().snapshot.index() == refused.snapshotIndex()) {
      MemberId sender = transfer.get().sender;
      transfer = Optional.empty();
      node.setInstalling(false);
      answer(sender, refused.snapshotIndex(), 0, false);
      node.turn.notice(
          new Notice.MessageRefused(
              "snapshot %d from %s: %s"
                  .formatted(refused.snapshotIndex(), sender, refused.reason())));
    }
  }

  /**
   * Resumes a transfer only from the same sender, because each member encodes its own snapshot
   * file.
   */
  private Transfer continueOrBegin(MemberId sender, SnapshotMetadata snapshot) {
    boolean same =
        transfer.filter(t -> t.sender.equals(sender) && t.snapshot.equals(snapshot)).isPresent();
    if (!same) {
      transfer = Optional.of(new Transfer(sender, snapshot));
    }
    return transfer.orElseThrow();
  }

  private void answer(MemberId sender, long snapshotIndex, long nextOffset, boolean installed) {
    if (installed && node.leader().equals(Optional.of(sender))) {
      node.tracer.step("Replicate", snapshotIndex);
    }
    node.turn.sendWhenDurable(
        new Message.SnapshotChunkResponse(node.to(sender), snapshotIndex, nextOffset, installed));
  }

  private static final class Transfer {
    private final MemberId sender;
    private final SnapshotMetadata snapshot;
    private long wanted;
    private long completeInBatch;

    Transfer(MemberId sender, SnapshotMetadata snapshot) {
      this.sender = sender;
      this.snapshot = snapshot;
    }
  }
}
