package sys.storage.raft.node.member;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/** How much memory outside the heap this process may take: {@code -XX:MaxDirectMemorySize}. */
final class DirectMemory {

  private static final String OPTION = "MaxDirectMemorySize";

  /**
   * The limit divided by this number is reserved for other uses: connection buffers and mapped
   * segments.
   */
  private static final int OTHERS_PART = 16;

  private DirectMemory() {}

  /** The bytes that the state machine may use. */
  static long forState() {
    var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    long said = Long.parseLong(jvm.getVMOption(OPTION).getValue());
    long limit = said > 0 ? said : Runtime.getRuntime().maxMemory(); // The JVM's own default.
    return limit - limit / OTHERS_PART;
  }
}
