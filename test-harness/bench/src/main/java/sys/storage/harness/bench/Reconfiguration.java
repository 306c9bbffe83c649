package sys.storage.harness.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.terminal.Terminal;

/** Measures how scaling from three members to five and back affects the clients. */
final class Reconfiguration {

  private static final String PAUSE = ", longest write pause";

  private final Cluster cluster;
  private final Members members;
  private final Terminal terminal;
  private final Results results;

  Reconfiguration(Cluster cluster, Members members, Terminal terminal, Results results) {
    this.cluster = cluster;
    this.members = members;
    this.terminal = terminal;
    this.results = results;
  }

  private record Change(int from, int to, UnderLoad clients) {}

  void run(BenchOptions options) throws IOException {
    var changes = new ArrayList<Change>();
    for (int run = 0; run < options.runs(); run++) {
      for (Change change : List.of(change(3, 5), change(5, 3))) {
        changes.add(change);
        results.write("reconfig-durations.json", summary(changes), changes);
        draw("reconfig-durations", "Duration of scaling under load", changes, false, "%,.1f s");
        draw("reconfig-pauses", "Longest write pause during scaling", changes, true, "%,.0f ms");
      }
    }
    summary(changes)
        .forEach((name, spread) ->
            terminal.line(
                "  %-34s %s".formatted(name, spread.text(name.endsWith(PAUSE) ? "ms" : "s"))));
  }

  private void draw(String name, String title, List<Change> changes, boolean pauses, String format)
      throws IOException {
    results.draw(
        name,
        title,
        summary(changes).entrySet().stream()
            .filter(entry -> entry.getKey().endsWith(PAUSE) == pauses)
            .map(entry -> entry.getValue().bar(entry.getKey().replace(PAUSE, ""), 0, format))
            .toList());
  }

  private Change change(int from, int to) throws IOException {
    terminal.progress("  %d -> %d …".formatted(from, to));
    UnderLoad clients =
        UnderLoad.during(
            members,
            () -> {
              cluster.scale(to);
              cluster.awaitReady(to, Bench.READY_WITHIN);
            });
    terminal.eraseProgress();
    return new Change(from, to, clients);
  }

  private static Map<String, Spread> summary(List<Change> changes) {
    var spreads = new LinkedHashMap<String, Spread>();
    for (int from : List.of(3, 5)) {
      List<Change> same = changes.stream().filter(change -> change.from() == from).toList();
      if (!same.isEmpty()) {
        String name = "%d -> %d".formatted(from, same.getFirst().to());
        spreads.put(name, Spread.of(same, change -> change.clients().seconds()));
        spreads.put(name + PAUSE, Spread.of(same, change -> change.clients().longestPauseMillis()));
      }
    }
    return spreads;
  }
}
