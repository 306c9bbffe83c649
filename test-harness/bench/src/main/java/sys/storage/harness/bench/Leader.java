package sys.storage.harness.bench;

import java.net.URI;
import java.time.Duration;
import sys.storage.harness.bench.compare.Metrics;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;

/** The member that is the leader during a measurement. */
record Leader(MemberView view, URI api) {

  private static final Duration WITHIN = Duration.ofSeconds(30);

  /** Returns the current leader, and waits for an election if necessary. */
  static Leader of(Members members) {
    MemberView view = Await.value("a leader", WITHIN, members::leader, () -> "no member leads");
    return new Leader(view, members.apiAddress(view).orElseThrow());
  }

  /** Returns the resident memory of the leader's process. */
  long memoryBytes() {
    try (var metrics = new Metrics()) {
      return metrics.read(api, "process_resident_memory_bytes");
    }
  }
}
