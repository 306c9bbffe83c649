package sys.storage.raft.node;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How many files and connections the system lets this process have open. */
final class OpenFiles {

  /** Jars, segments of the log, peers, and some hundred clients. */
  private static final long ENOUGH = 1_024;

  private static final Logger log = LoggerFactory.getLogger(OpenFiles.class);

  private OpenFiles() {}

  /**
   * Says so where they are few: the node would start, and fail later with "Too many open files".
   * The JVM has raised the soft limit to the hard one before.
   */
  static void check() {
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        && system.getMaxFileDescriptorCount() < ENOUGH) {
      log.warn(
          "this process may open {} files, but a member needs {}: raise the limit before starting"
              + " it, with ulimit -n {} or systemd's LimitNOFILE=",
          system.getMaxFileDescriptorCount(),
          ENOUGH,
          ENOUGH);
    }
  }
}
