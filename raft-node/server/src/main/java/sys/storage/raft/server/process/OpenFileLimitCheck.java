package sys.storage.raft.server.process;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the operating system's limit on the open files and connections of this process. */
public final class OpenFileLimitCheck {

  /** Covers the JARs, the log segments, the peers and a few hundred clients. */
  private static final long ENOUGH = 1_024;

  private static final Logger log = LoggerFactory.getLogger(OpenFileLimitCheck.class);

  private OpenFileLimitCheck() {}

  /**
   * Logs a warning if the limit is too low. The member would start anyway, and fail later with "Too
   * many open files". The JVM has already raised the soft limit to the hard limit.
   */
  public static void check() {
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
