package sys.storage.harness.lab.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import sys.storage.harness.lab.laboratory.LabHome;
import sys.storage.harness.lab.laboratory.LaboratoryException;

/** Starts clusters that have default settings, apart from room for a large data set. */
public final class LargeStores implements AutoCloseable {

  private static final long ETCD_QUOTA_BYTES = 32L << 30;

  /** A store that can be measured. */
  public enum Kind {
    RAFTCLUSTER,
    ETCD;

    /** Returns the name on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Path node;
  private final Path directory;
  private Optional<Store> running = Optional.empty();
  private boolean closed;

  /**
   * Starts nothing yet.
   *
   * @throws LaboratoryException if etcd is wanted and not installed
   */
  public LargeStores(Path projectRoot, Path directory, List<Kind> wanted) {
    this.node = projectRoot.resolve("bin/raft-node");
    this.directory = directory;
    if (wanted.contains(Kind.ETCD)) {
      Rivals.etcd();
    }
  }

  /** Returns a running cluster, which the caller closes before it starts the next one. */
  public HttpStore start(Kind kind, int megabytes, int members) throws IOException {
    HttpStore store = create(kind, megabytes);
    store.start(members);
    return store;
  }

  private synchronized HttpStore create(Kind kind, int megabytes) {
    if (closed) {
      throw new LaboratoryException("the bench has ended");
    }
    var home = new LabHome(directory.resolve("large-" + kind));
    String memory = "RAFT_DIRECT_MEMORY=" + (megabytes * 3 / 2 + 512) + "m";
    HttpStore store =
        switch (kind) {
          case RAFTCLUSTER ->
              new RaftStore(
                  List.of("env", "RAFT_HEAP=1g", memory, node.toString()), home, Optional.empty());
          case ETCD ->
              new EtcdStore(
                  List.of(Rivals.etcd().toString(), "--quota-backend-bytes=" + ETCD_QUOTA_BYTES),
                  home,
                  Optional.empty());
        };
    running = Optional.of(store);
    return store;
  }

  /** Stops the running cluster. Thread-safe. */
  @Override
  public synchronized void close() {
    closed = true;
    running.ifPresent(Store::close);
  }
}
