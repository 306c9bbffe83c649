package sys.storage.raftcluster.operator.pass.loop;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import sys.storage.harness.kubernetes.api.resource.ResourceTypes;
import sys.storage.raftcluster.operator.deletion.ClusterFinalizer;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.pass.act.ActionExecutor;
import sys.storage.raftcluster.operator.pass.act.KubernetesWrites;
import sys.storage.raftcluster.operator.pass.observe.AdminClients;
import sys.storage.raftcluster.operator.pass.observe.MemberReports;
import sys.storage.raftcluster.operator.pass.observe.NodeObserver;
import sys.storage.raftcluster.operator.pass.observe.OperatorCaches;
import sys.storage.raftcluster.operator.process.metrics.OperatorMetrics;
import sys.storage.raftcluster.operator.process.turns.Turns;

/** The operator without threads and sockets, and the resource as an API server serves it. */
public final class TestOperator {

  private TestOperator() {}

  public static RaftClusterReconciler of(KubernetesWrites writes, AdminClients nodes, Clock clock) {
    return of(writes, nodes, clock, (_, _) -> {});
  }

  /** Also hands over what the other controllers read. */
  public static RaftClusterReconciler of(
      KubernetesWrites writes,
      AdminClients nodes,
      Clock clock,
      BiConsumer<MemberReports, OperatorCaches> reports) {
    var drawn = new AtomicLong();
    var reconciliation =
        new Reconciliation(
            new NodeObserver(nodes, Runnable::run),
            new ActionExecutor(writes, nodes, () -> 1),
            writes,
            clock,
            () -> new UUID(1, drawn.incrementAndGet()));
    var memory = new OperatorCaches();
    reports.accept(reconciliation.reports(), memory);
    Turns turns = turns();
    return new RaftClusterReconciler(
        reconciliation,
        new ClusterFinalizer(writes, clock),
        memory,
        turns,
        new OperatorMetrics(turns, (_, _) -> true),
        clock);
  }

  public static Turns turns() {
    return new Turns(System::nanoTime).open();
  }

  public static ResourceTypes types() throws IOException {
    return EditedCluster.types(definition("raftclusters"), definition("raftusers"));
  }

  private static JsonNode definition(String plural) throws IOException {
    return new ObjectMapper(new YAMLFactory())
        .readTree(Path.of("../manifests/crd/" + plural + ".storage.sys.yaml").toFile());
  }
}
