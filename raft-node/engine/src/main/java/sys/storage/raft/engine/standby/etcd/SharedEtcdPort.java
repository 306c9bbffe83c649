package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.standby.StandbyFiles;

/**
 * Leaves a port to the followed etcd until the take-over. Even during the switch, etcd must be able
 * to restart, because the switch can be undone. The finding is kept on disk, since the member may
 * start before etcd when their host reboots. Not thread-safe.
 */
public final class SharedEtcdPort {
  private static final Logger log = LoggerFactory.getLogger(SharedEtcdPort.class);

  private final StandbyFiles files;
  private final String address;
  private final BooleanSupplier followsEtcd;
  private boolean shared;

  /**
   * @param address where this member is to serve the etcd API
   */
  public SharedEtcdPort(StandbyFiles files, String address, BooleanSupplier followsEtcd)
      throws IOException {
    this.files = files;
    this.address = address;
    this.followsEtcd = followsEtcd;
    this.shared = files.readSharedPort().equals(Optional.of(address));
  }

  /**
   * Returns whether the member must not try to open the port now.
   *
   * @param taken whether the last attempt has failed
   */
  public boolean belongsToEtcd(boolean taken) {
    if (!(taken || shared) || !followsEtcd.getAsBoolean()) {
      return false;
    }
    remember(true);
    return true;
  }

  /** Whether etcd has had the port, and the member has not opened it since. */
  public boolean isShared() {
    return shared;
  }

  /** Call this when the member has opened the port. */
  public void opened() {
    remember(false);
  }

  private void remember(boolean next) {
    if (shared == next) {
      return;
    }
    shared = next;
    try {
      files.writeSharedPort(next ? Optional.of(address) : Optional.empty());
    } catch (IOException e) {
      log.warn("cannot record who uses {}: {}. Check the data directory", address, e.toString());
    }
  }
}
