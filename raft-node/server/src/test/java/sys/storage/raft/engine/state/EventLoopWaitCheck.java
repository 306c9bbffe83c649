package sys.storage.raft.engine.state;

import static net.bytebuddy.matcher.ElementMatchers.named;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails each test during which an event loop or a selector asked to wait for the state's lock.
 * Violations are recorded, because a future may swallow the {@link AssertionError}.
 */
public final class EventLoopWaitCheck implements AfterEachCallback, AfterAllCallback {

  /**
   * The methods below which a thread must not wait. Threads are recognized by their stack, because
   * Jetty's selectors and Raft's event loop move between threads. {@link EventLoopWaitCheckTest}
   * fails if a name is outdated.
   */
  static final List<String> LOOPS =
      List.of(
          "sys.storage.raft.engine.member.CoreLoop.carryOut",
          "sys.storage.raft.engine.member.ThreadLane.helpOut",
          "io.netty.channel.SingleThreadIoEventLoop.run",
          "org.eclipse.jetty.io.ManagedSelector$SelectorProducer.produce",
          "org.eclipse.jetty.util.thread.strategy.AdaptiveExecutionStrategy.pcRunTask",
          "org.eclipse.jetty.util.thread.strategy.AdaptiveExecutionStrategy.picRunTask",
          "org.eclipse.jetty.util.thread.Invocable.invokeNonBlocking");

  private static final AtomicReference<Optional<AssertionError>> violation =
      new AtomicReference<>(Optional.empty());

  static {
    new ByteBuddy()
        .redefine(StateLock.class)
        .visit(Advice.to(BeforeRead.class).on(named("lockRead")))
        .visit(Advice.to(BeforeWrite.class).on(named("lockWrite")))
        .make()
        .load(
            StateLock.class.getClassLoader(), ClassReloadingStrategy.of(ByteBuddyAgent.install()));
  }

  /** A thread that holds the read lock gets it again without waiting. */
  static final class BeforeRead {
    private BeforeRead() {}

    @Advice.OnMethodEnter
    static void check(@Advice.FieldValue("lock") ReentrantReadWriteLock lock) {
      if (lock.getReadHoldCount() == 0) {
        requireMayWait(lock);
      }
    }
  }

  static final class BeforeWrite {
    private BeforeWrite() {}

    @Advice.OnMethodEnter
    static void check(@Advice.FieldValue("lock") ReentrantReadWriteLock lock) {
      requireMayWait(lock);
    }
  }

  static void requireMayWait(ReentrantReadWriteLock lock) {
    Thread thread = Thread.currentThread();
    if (lock.isWriteLockedByCurrentThread()
        || thread.isVirtual()
        || StackWalker.getInstance().walk(frames -> frames.noneMatch(EventLoopWaitCheck::isLoop))) {
      return;
    }
    var error =
        new AssertionError(
            thread.getName()
                + " asked to wait for the state's lock: use readAtOnce, or another thread");
    violation.updateAndGet(first -> first.or(() -> Optional.of(error)));
    throw error;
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
