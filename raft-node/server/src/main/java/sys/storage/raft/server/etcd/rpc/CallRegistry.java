package sys.storage.raft.server.etcd.rpc;

import io.grpc.Context;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.server.clients.clientlog.ClientLog;

/** The calls in progress on a port, and what they share. Runs on the port's event loop. */
public final class CallRegistry {

  private final MemoryAccount account;
  private final List<? extends ServerStreamTracer.Factory> tracers;
  private final LongConsumer sentBytes;
  private final ClientLog clientLog;
  private final Context root;
  private final SlowClients slowClients;
  private final Set<ApiCall> open = new HashSet<>();
  private final AtomicLong started = new AtomicLong();

  /**
   * @param tracers notified of each call
   * @param sentBytes told the size of each response, on any thread
   * @param root the context from which the context of each call is derived
   */
  public CallRegistry(
      MemoryAccount account,
      List<? extends ServerStreamTracer.Factory> tracers,
      LongConsumer sentBytes,
      ClientLog clientLog,
      Context root) {
    this.account = account;
    this.tracers = tracers;
    this.sentBytes = sentBytes;
    this.clientLog = clientLog;
    this.root = root;
    this.slowClients = new SlowClients(account);
  }

  public MemoryAccount account() {
    return account;
  }

  public SlowClients slowClients() {
    return slowClients;
  }

  List<? extends ServerStreamTracer.Factory> tracers() {
    return tracers;
  }

  void countSent(long bytes) {
    sentBytes.accept(bytes);
  }

  ClientLog clientLog() {
    return clientLog;
  }

  Context root() {
    return root;
  }

  void add(ApiCall call) {
    open.add(call);
    started.lazySet(started.get() + 1);
  }

  /** Counts the calls so far. Any thread may ask. */
  public long started() {
    return started.get();
  }

  public List<ApiCall> inProgress() {
    return List.copyOf(open);
  }

  void remove(ApiCall call) {
    open.remove(call);
  }

  /**
   * Fails all unanswered calls before the port closes. Closing the port would end them as
   * cancelled, and etcd clients retry cancelled calls, even writes.
   */
  public void failAll(Status status) {
    inProgress().forEach(call -> call.fail(status));
  }

  /** Runs a task on an event loop, or drops the task if the port has closed. */
  public static void onLoop(Executor loop, Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException _) {
      // All connections are closed, so no client waits for the task.
    }
  }
}
