package sys.storage.raft.engine.member;

import java.util.concurrent.CompletableFuture;
import sys.storage.raft.core.Refusal;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;

/**
 * The outcome of a command as its client sees it. Each API encodes the three cases in its own way.
 */
public sealed interface CommandResult
    permits CommandResult.Executed, RetryableRefusal, CommandResult.Unknown {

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
  static CompletableFuture<CommandResult> of(CompletableFuture<ProposalResult> proposal) {
    return proposal.handle(
        (end, failure) -> failure == null ? of(end) : RetryableRefusal.of(failure));
  }

  /** Converts the outcome of a proposal into the result for the client. */
  static CommandResult of(ProposalResult proposal) {
    return switch (proposal) {
      case ProposalResult.Applied(long _, byte[] reply) when StandbyCodec.isReadOnlyReply(reply) ->
          new RetryableRefusal(
              RetryableRefusal.Why.STANDBY, "this cluster has stopped being the primary");
      case ProposalResult.Applied(long index, byte[] reply) -> new Executed(index, reply);
      case ProposalResult.Refused(Refusal.LostLeadership lost) -> new Unknown(lost.text());
      case ProposalResult.Refused(Refusal refusal) -> RetryableRefusal.of(refusal);
      case ProposalResult.Superseded(long index) ->
          new RetryableRefusal(
              RetryableRefusal.Why.NOT_LEADING,
              "another leader's entry took index %d".formatted(index));
      case ProposalResult.Unknown(String why) -> new Unknown(why);
    };
  }
}
