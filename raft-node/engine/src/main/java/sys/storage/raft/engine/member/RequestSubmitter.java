package sys.storage.raft.engine.member;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Reply;
import sys.storage.raft.core.log.Entry;

/**
 * Puts requests into the mailbox, and returns their future answers. An answer fails with a {@link
 * NodeBusyException} if the mailbox did not accept the request. Thread-safe.
 */
final class RequestSubmitter {

  private final String member;
  private final PendingRequests pending;
  private final Mailbox mailbox;

  RequestSubmitter(String member, PendingRequests pending, Mailbox mailbox) {
    this.member = member;
    this.pending = pending;
    this.mailbox = mailbox;
  }

  CompletableFuture<ProposalResult> command(Entry.Kind kind, byte[] payload, boolean essential) {
    PendingRequests.Numbered<Event.Propose, ProposalResult> command =
        pending.command(kind, payload, essential);
    return enqueued(command, mailbox.offerCommand(command.event()));
  }

  CompletableFuture<Reply> request(LongFunction<Event> event) {
    PendingRequests.Numbered<Event, Reply> request = pending.request(event);
    return enqueued(request, mailbox.offerRequest(request.event()));
  }

  private <T> CompletableFuture<T> enqueued(
      PendingRequests.Numbered<?, T> numbered, boolean taken) {
    if (taken) {
      return numbered.answer();
    }
    pending.withdraw(numbered);
    return CompletableFuture.failedFuture(
        mailbox.isClosed()
            ? new NodeBusyException(
                RetryableRefusal.Why.STOPPING, member + " is shutting down: try another member")
            : new NodeBusyException(
                RetryableRefusal.Why.OVERLOADED,
                "too many requests are queued at %s: retry later".formatted(member)));
  }
}
