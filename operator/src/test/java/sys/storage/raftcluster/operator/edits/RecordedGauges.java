package sys.storage.raftcluster.operator.edits;

import java.util.HashMap;
import java.util.Map;
import sys.storage.raftcluster.operator.pass.report.ClusterGauges;

/** Keeps the backup metrics under keys such as {@code demo VERIFIED}. */
public final class RecordedGauges implements ClusterGauges {

  public final Map<String, Long> values = new HashMap<>();

  @Override
  public void set(String namespace, String cluster, ClusterGauges.Figure figure, long value) {
    values.put(cluster + " " + figure, value);
  }

  @Override
  public void remove(String namespace, String cluster, ClusterGauges.Figure figure) {
    values.remove(cluster + " " + figure);
  }
}
