package sys.storage.harness.simulation.runs.watch;

import java.util.List;

/**
 * One watch from its beginning to its end.
 *
 * @param name a description for messages
 * @param from the first revision that the watch must deliver
 * @param told the responses that its client received, in order
 */
public record Watched(String name, WatchedKeys keys, long from, List<Told> told) {

  public Watched {
    told = List.copyOf(told);
  }
}
