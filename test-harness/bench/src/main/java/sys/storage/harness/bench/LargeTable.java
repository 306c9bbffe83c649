package sys.storage.harness.bench;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.harness.bench.compare.StoreStarter.Kind;
import sys.storage.harness.testbed.picture.Bars;

/** Sets the figures of both stores side by side. Any figure may be missing. */
final class LargeTable {

  private final Map<LargeRow, Double> ours = new EnumMap<>(LargeRow.class);
  private final Map<LargeRow, Double> etcd = new EnumMap<>(LargeRow.class);

  void add(Kind store, LargeRow row, double value) {
    (store == Kind.ETCD ? etcd : ours).put(row, value);
  }

  /** Returns the lines of a Markdown table. */
  List<String> lines(int megabytes) {
    var lines = new ArrayList<String>();
    lines.add(
        String.format(Locale.ROOT, "| %,d MB | RaftCluster | etcd | times etcd's |", megabytes));
    lines.add("|---|---|---|---|");
    for (LargeRow row : LargeRow.values()) {
      if (ours.containsKey(row) || etcd.containsKey(row)) {
        lines.add(
            "| %s | %s | %s | %s |"
                .formatted(
                    row.text,
                    find(ours, row).map(row::format).orElse(""),
                    find(etcd, row.inEtcd())
                        .map(row::format)
                        .map(it -> row == row.inEtcd() ? it : "(" + it + ")")
                        .orElse(""),
                    ratio(row)
                        .map(it -> String.format(Locale.ROOT, it < 0.1 ? "%.3f" : "%.2f", it))
                        .orElse("")));
      }
    }
    return lines;
  }

  List<Bars.Bar> bars() {
    return Stream.of(LargeRow.values())
        .flatMap(
            row -> ratio(row).map(it -> new Spread(it, it, it).bar(row.text, 0, "%.2f")).stream())
        .toList();
  }

  private Optional<Double> ratio(LargeRow row) {
    return find(etcd, row.inEtcd())
        .filter(peer -> peer > 0 && !row.unit.isEmpty())
        .flatMap(peer -> find(ours, row).map(value -> value / peer));
  }

  private static Optional<Double> find(Map<LargeRow, Double> figures, LargeRow row) {
    return Optional.ofNullable(figures.get(row));
  }
}
