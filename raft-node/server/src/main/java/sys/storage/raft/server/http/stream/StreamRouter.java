package sys.storage.raft.server.http.stream;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.store.Store;

/** Decides what a follower does with the writes and consistent reads of one stream. */
public sealed interface StreamRouter {

  CompletableFuture<CommandResult> execute(byte[] command);

  /** Waits until the member's state is fresh enough for a read. */
  CompletableFuture<ReadResult> readable(MemberView member, boolean lease);

  /** A follower refuses, so that the client moves to the leader and saves a round trip. */
  record Redirecting(Store store) implements StreamRouter {

    @Override
    public CompletableFuture<CommandResult> execute(byte[] command) {
      return store.local().execute(command);
    }

    @Override
    public CompletableFuture<ReadResult> readable(MemberView member, boolean lease) {
      return store.local().readable(lease, Runnable::run).thenApply(member.admission()::admit);
    }
  }

  /**
   * A follower asks the leader on behalf of a client that cannot reach the leader.
   *
   * @param eventLoop the thread that reads the stream's frames
   */
  record Forwarding(Store store, Executor eventLoop) implements StreamRouter {

    @Override
    public CompletableFuture<CommandResult> execute(byte[] command) {
      return store.execute(command, Store.WhenBehind.ANSWER, eventLoop);
    }

    @Override
    public CompletableFuture<ReadResult> readable(MemberView member, boolean lease) {
      // A lagging follower refuses at once. The client then has the leader answer over HTTP.
      return store.isBehind()
          ? new Redirecting(store).readable(member, lease)
          : store.readable(lease);
    }
  }
}
