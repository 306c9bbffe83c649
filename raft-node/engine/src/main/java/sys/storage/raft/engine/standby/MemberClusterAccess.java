package sys.storage.raft.engine.standby;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.engine.store.Store;

/** The cluster as a running member sees it. Thread-safe. */
public record MemberClusterAccess(
    RaftNode node,
    ReadableState state,
    Store store,
    Levels levels,
    long memoryLimitBytes,
    BooleanSupplier tlsRequired)
    implements LocalClusterAccess {

  /** See {@link LocalClusterAccess#supports}. */
  @FunctionalInterface
  public interface Levels {
    boolean areSupported(int featureLevel) throws InterruptedException;
  }

  @Override
  public boolean requiresTls() {
    return tlsRequired.getAsBoolean();
  }

  @Override
  public UUID id() {
    return node.clusterId().orElseThrow();
  }

  @Override
  public void execute(StandbyCommand command) throws IOException, InterruptedException {
    try {
      switch (store.execute(StandbyCodec.encode(command), Store.WhenBehind.FAIL).get()) {
        case CommandResult.Executed _ -> {}
        case CommandResult.Unknown(String why) -> throw new IOException(why);
        case RetryableRefusal notNow -> throw new IOException(notNow.text());
      }
    } catch (ExecutionException | CancellationException e) {
      throw new IOException(node.self().name() + " has not executed its log in time", e);
    }
  }

  @Override
  public boolean supports(int featureLevel) throws InterruptedException {
    return levels.areSupported(featureLevel);
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public long wallNanos() {
    return Instant.EPOCH.until(Instant.now(), ChronoUnit.NANOS);
  }

  @Override
  public UUID newId() {
    return UUID.randomUUID();
  }
}
