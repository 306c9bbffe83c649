package sys.storage.harness.simulation.script.play;

import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import sys.storage.harness.simulation.world.choice.Draws;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.message.Envelope;
import sys.storage.raft.core.message.Message;

/**
 * Corrupts messages as a faulty transport would, in ways that the receiver must detect. A corrupted
 * message never passes for a valid one with another sender, receiver or term, because no protocol
 * survives that.
 */
final class Garbling {

  private static final UUID ANOTHER = new UUID(0, 2);

  private final Draws draws;

  Garbling(Draws draws) {
    this.draws = draws;
  }

  Message garbled(Message message) {
    return switch (message) {
      case Message.AppendRequest append -> garbled(append);
      case Message.SnapshotChunk chunk -> garbled(chunk);
      case Message.SnapshotChunkResponse(var envelope, long index, long _, boolean _) ->
          new Message.SnapshotChunkResponse(
              envelope, index, draws.chance(0.5) ? -1 : Long.MAX_VALUE, false);
      case Message.AppendResponse(
              var it,
              boolean accepted,
              long match,
              long rejected,
              long hint,
              long hintTerm) ->
          new Message.AppendResponse(astray(it), accepted, match, rejected, hint, hintTerm);
      case Message.Heartbeat(var it, long commit, long round) ->
          new Message.Heartbeat(misdirected(it), commit, round);
      case Message.HeartbeatResponse(var it, long round, long commit, long promised) ->
          new Message.HeartbeatResponse(astray(it), round, commit, promised);
      case Message.PreVoteRequest(var it, long index, long term) ->
          new Message.PreVoteRequest(astray(it), index, term);
      case Message.PreVoteResponse(var it, boolean granted, long term) ->
          new Message.PreVoteResponse(ofItself(it), granted, term);
      case Message.VoteRequest(var it, long index, long term, boolean transfer) ->
          new Message.VoteRequest(astray(it), index, term, transfer);
      case Message.VoteResponse(var it, boolean granted) ->
          new Message.VoteResponse(astray(it), granted);
      case Message.TimeoutNow(var it) -> new Message.TimeoutNow(ofItself(it));
      case Message.Removed removed -> garbled(removed);
      case Message.RemovedResponse(var it, long index) ->
          new Message.RemovedResponse(astray(it), index);
    };
  }

  /** Addresses the message to another cluster. */
  private static Envelope astray(Envelope envelope) {
    return new Envelope(ANOTHER, envelope.from(), envelope.to(), envelope.term());
  }

  /**
   * Addresses the message to an earlier incarnation of the receiver. A wrong cluster ID would not
   * do: a process without a cluster trusts the first leader that knows its identity.
   */
  private static Envelope misdirected(Envelope it) {
    var before = new MemberId(it.to().name(), ANOTHER);
    return new Envelope(it.clusterId(), it.from(), before, it.term());
  }

  /** Gives the sender the receiver's own identity, as a copied data directory would. */
  private static Envelope ofItself(Envelope it) {
    return new Envelope(it.clusterId(), it.to(), it.to(), it.term());
  }

  /** Makes the previous index or term invalid, or inconsistent with the entries or the term. */
  private Message garbled(Message.AppendRequest append) {
    long previousIndex = append.previousIndex();
    long previousTerm = append.previousTerm();
    List<Entry> entries = append.entries();
    switch (draws.below(append.entries().isEmpty() ? 3 : 4)) {
      case 0 -> previousIndex = -1;
      case 1 -> previousTerm = -1;
      case 2 -> previousTerm = append.envelope().term() + 1;
      default -> previousIndex++;
    }
    return new Message.AppendRequest(
        append.envelope(), previousIndex, previousTerm, append.commit(), entries);
  }

  /**
   * Gives the notice another cluster ID, a negative index, or a configuration with the receiver.
   */
  private Message garbled(Message.Removed removed) {
    Envelope envelope = removed.envelope();
    Configuration configuration = removed.configuration();
    return switch (draws.below(3)) {
      case 0 -> new Message.Removed(astray(envelope), removed.configurationIndex(), configuration);
      case 1 -> new Message.Removed(envelope, -1, configuration);
      default -> {
        var learners = new TreeSet<>(configuration.learners());
        learners.add(envelope.to());
        yield new Message.Removed(
            envelope,
            removed.configurationIndex(),
            new Configuration(
                configuration.voters(),
                configuration.outgoing(),
                learners,
                configuration.learnersNext()));
      }
    };
  }

  private Message garbled(Message.SnapshotChunk chunk) {
    byte[] data = chunk.data().clone();
    boolean bits = data.length > 0 && draws.chance(0.5);
    if (bits) {
      data[draws.below(data.length)] ^= 1;
    }
    return new Message.SnapshotChunk(
        chunk.envelope(),
        chunk.snapshot(),
        chunk.offset(),
        data,
        chunk.crc32c(),
        bits ? chunk.last() : !chunk.last());
  }
}
