package sys.storage.raftcluster.operator.process.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.plan.Action;
import sys.storage.raftcluster.operator.pass.plan.Outcome;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.report.PassResult;
import sys.storage.raftcluster.operator.process.turns.Turns;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** Each metric that alerts and dashboards ask for is one that the operator has. */
class OperatorMetricsTest {

  private static final Path MONITORING =
      Path.of(System.getProperty("project.root", ".."), "manifests/monitoring");
  private static final Pattern METRIC = Pattern.compile("\\braftcluster_operator_[a-z_]+");

  @Test
  void theRequiredMetricsExist() throws IOException {
    var metrics = new OperatorMetrics(new Turns(System::nanoTime), (_, _) -> true);
    metrics.recordAction(
        new PassResult(
            new Action.Apply(ManagedObject.STATEFUL_SET, 3, DisruptionBudget.NONE),
            new Outcome.Failed(HealthReason.KUBERNETES_REFUSES, "forbidden"),
            Duration.ZERO));
    assertThat(metrics.scrape()).contains("outcome=\"failed\"");
    for (String file : List.of("rules.yaml", "dashboards/operator.json")) {
      String text = Files.readString(MONITORING.resolve(file));
      assertThat(METRIC.matcher(text).results().map(MatchResult::group).toList())
          .as(file)
          .isNotEmpty()
          .allSatisfy(
              name -> assertThat(metrics.scrape()).containsPattern("(?m)^" + name + "[ {]"));
    }
  }

  @ParameterizedTest
  @CsvSource({"MajorityOnOneNode, 1, 0", "MajorityInOneZone, 0, 1", "NodesUnreadable, 0, 0"})
  void thePlacementFollowsTheCondition(String reason, int node, int zone) {
    var metrics = new OperatorMetrics(new Turns(System::nanoTime), (_, _) -> true);
    metrics.recordPlacement(
        new KubernetesSerialization()
            .unmarshal(
                """
                metadata: {name: demo, namespace: shop}
                status: {conditions: [{type: FaultTolerant, reason: %s}]}
                """
                    .formatted(reason),
                RaftCluster.class));
    String labels = "{namespace=\"shop\",raftcluster=\"demo\"} ";
    assertThat(metrics.scrape())
        .contains(
            "raftcluster_majority_on_one_node" + labels + node,
            "raftcluster_majority_in_one_zone" + labels + zone);
  }
}
