package sys.storage.raft.server.testing;

import io.netty.buffer.ByteBuf;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetectorFactory;
import io.netty.util.ResourceLeakTracker;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails each test class after which a Netty buffer is unreachable but not released. A buffer that
 * is still in use is reachable, so a slow thread cannot cause a report.
 *
 * <p>Netty's own detector samples one buffer in 128, and reports a leak during a later allocation.
 * Its paranoid level records a stack trace for each access. This check tracks every buffer, and
 * records only its allocation.
 */
public final class BufferLeakCheck implements BeforeAllCallback, AfterAllCallback {

  private static final Set<Allocation<?>> unreleased = ConcurrentHashMap.newKeySet();
  private static volatile String testClass = "no test class";

  // JUnit loads this class before the first test, and so before Netty creates its detector.
  static {
    ResourceLeakDetectorFactory.setResourceLeakDetectorFactory(new Detectors());
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    testClass = context.getRequiredTestClass().getName();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    requireNoLeak();
  }

  /** Throws if a buffer has leaked since the previous call. */
  static void requireNoLeak() {
    if (unreleased.stream().anyMatch(buffer -> buffer.during.equals(testClass))) {
      System.gc();
    }
    List<Allocation<?>> leaks = new ArrayList<>();
    for (Allocation<?> buffer : List.copyOf(unreleased)) {
      if (buffer.refersTo(null) && unreleased.remove(buffer) && !buffer.isOfAClientLibrary()) {
        leaks.add(buffer);
      }
    }
    if (!leaks.isEmpty()) {
      Allocation<?> one = leaks.getFirst();
      throw new AssertionError(
          "Netty buffers that were never released: %d. The cause shows where %s allocated one during %s"
              .formatted(leaks.size(), one.thread, one.during),
          one.stack);
    }
  }

  private static final class Allocation<T> extends WeakReference<T>
      implements ResourceLeakTracker<T> {

    private final String during = testClass;
    private final String thread = Thread.currentThread().getName();
    private final Throwable stack = new Throwable("the allocation of the buffer");

    private Allocation(T buffer) {
      super(buffer);
    }

    /**
     * The clients of gRPC and jetcd own their buffers, and no code of a member can release them.
     * Whether they drop one depends on the moment at which a test abandons a call.
     */
    private boolean isOfAClientLibrary() {
      return thread.startsWith("grpc-")
          || thread.startsWith("vert.x-")
          || Arrays.stream(stack.getStackTrace())
              .anyMatch(frame -> frame.getClassName().startsWith("io.grpc.netty."));
    }

    @Override
    public void record() {}

    @Override
    public void record(Object hint) {}

    @Override
    public boolean close(T buffer) {
      try {
        return unreleased.remove(this);
      } finally {
        // Otherwise the buffer could be collected just before it counts as released.
        Reference.reachabilityFence(buffer);
      }
    }
  }

  private static final class Detector<T> extends ResourceLeakDetector<T> {

    private Detector(Class<T> type) {
      super(type, 1);
    }

    @Override
    public ResourceLeakTracker<T> track(T buffer) {
      var allocation = new Allocation<>(buffer);
      unreleased.add(allocation);
      return allocation;
    }

    @Override
    public ResourceLeakTracker<T> trackForcibly(T buffer) {
      return track(buffer);
    }
  }

  private static final class Detectors extends ResourceLeakDetectorFactory {

    @Override
    @SuppressWarnings("deprecation") // This is the factory's only abstract method.
    public <T> ResourceLeakDetector<T> newResourceLeakDetector(
        Class<T> type, int samplingInterval, long maxActive) {
      return type == ByteBuf.class
          ? new Detector<>(type)
          : new ResourceLeakDetector<>(type, samplingInterval);
    }
  }
}
