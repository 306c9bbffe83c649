package sys.storage.raft.node.state;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails each test during which an event loop or a selector asked to wait for the state's lock.
 * Violations are recorded, because a future may swallow the lock's {@link AssertionError}.
 */
public final class EventLoopWaitCheck implements AfterEachCallback, AfterAllCallback {

  /**
   * The methods below which a thread must not wait. Threads are recognized by their stack, because
   * Jetty's selectors and Raft's event loop move between threads. {@link EventLoopWaitCheckTest}
   * fails if a name is outdated.
   */
  static final List<String> LOOPS =
      List.of(
          "sys.storage.raft.node.member.CoreLoop.carryOut",
          "sys.storage.raft.node.member.ThreadLane.helpOut",
          "io.netty.channel.SingleThreadIoEventLoop.run",
          "org.eclipse.jetty.io.ManagedSelector$SelectorProducer.produce",
          "org.eclipse.jetty.util.thread.strategy.AdaptiveExecutionStrategy.pcRunTask",
          "org.eclipse.jetty.util.thread.strategy.AdaptiveExecutionStrategy.picRunTask",
          "org.eclipse.jetty.util.thread.Invocable.invokeNonBlocking");

  private static final AtomicReference<Optional<AssertionError>> violation =
      new AtomicReference<>(Optional.empty());

  static {
    StateLock.checkWaitsWith(EventLoopWaitCheck::mayWait);
  }

  private static boolean mayWait() {
    Thread thread = Thread.currentThread();
    if (thread.isVirtual()
        || StackWalker.getInstance().walk(frames -> frames.noneMatch(EventLoopWaitCheck::isLoop))) {
      return true;
    }
    var error = new AssertionError(thread.getName() + " asked to wait for the state's lock");
    violation.updateAndGet(first -> first.or(() -> Optional.of(error)));
    return false;
  }

  private static boolean isLoop(StackWalker.StackFrame frame) {
    return LOOPS.contains(frame.getClassName() + "." + frame.getMethodName());
  }

  /** Throws the first violation since the previous call. */
  static void requireNoViolation() {
    Optional<AssertionError> first = violation.getAndSet(Optional.empty());
    if (first.isPresent()) {
      throw first.get();
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    requireNoViolation();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    requireNoViolation();
  }
}
