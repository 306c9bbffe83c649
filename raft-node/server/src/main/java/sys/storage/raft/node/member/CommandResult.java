package sys.storage.raft.node.member;

import java.util.concurrent.CompletableFuture;
import sys.storage.raft.core.Refusal;
import sys.storage.raft.node.state.lineage.StandbyCodec;

/**
 * The outcome of a command as its client sees it. Each API encodes the three cases in its own way.
 */
public sealed interface CommandResult
    permits CommandResult.Executed, NotNow, CommandResult.Unknown {

  /**
   * The command was committed and executed.
   *
   * @param index index of its log entry
   * @param reply encoded outcome of the state machine
   */
  @SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
  record Executed(long index, byte[] reply) implements CommandResult {}

  /** The command may have taken effect, or may still do so. */
  record Unknown(String why) implements CommandResult {}

  /** Converts a pending proposal into the pending result for the client. */
  static CompletableFuture<CommandResult> of(CompletableFuture<Proposal> proposal) {
    return proposal.handle((end, failure) -> failure == null ? of(end) : NotNow.of(failure));
  }

  /** Converts the outcome of a proposal into the result for the client. */
  static CommandResult of(Proposal proposal) {
    return switch (proposal) {
      case Proposal.Applied(long _, byte[] reply) when StandbyCodec.isReadOnlyReply(reply) ->
          new NotNow(NotNow.Why.STANDBY, "this cluster has stopped being the primary");
      case Proposal.Applied(long index, byte[] reply) -> new Executed(index, reply);
      case Proposal.Refused(Refusal.LostLeadership lost) -> new Unknown(lost.text());
      case Proposal.Refused(Refusal refusal) -> NotNow.of(refusal);
      case Proposal.Superseded(long index) ->
          new NotNow(
              NotNow.Why.NOT_LEADING, "another leader's entry took index %d".formatted(index));
      case Proposal.Unknown(String why) -> new Unknown(why);
    };
  }
}
