package sys.storage.raft.server.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The base of a test class whose tests share one cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SharedCluster {

  private Optional<TestCluster> started = Optional.empty();

  /** Starts three members with the etcd API, unless a subclass needs another cluster. */
  protected TestCluster create(Path directory) throws IOException {
    return TestCluster.withEtcd(directory, 3);
  }

  @BeforeAll
  protected final void startCluster(@TempDir Path directory) throws IOException {
    started = Optional.of(create(directory));
  }

  @AfterAll
  protected final void stopCluster() throws IOException {
    cluster().close();
  }

  protected final TestCluster cluster() {
    return started.orElseThrow();
  }
}
