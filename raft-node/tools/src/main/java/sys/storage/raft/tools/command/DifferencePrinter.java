package sys.storage.raft.tools.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import sys.storage.raft.client.Json;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.tools.past.Comparison;
import sys.storage.raft.tools.past.Difference;
import sys.storage.raft.tools.past.Revisions;

/** Prints and counts the keys that a rewind finds. */
final class DifferencePrinter implements Comparison.Listener {
  static final int SHOWN_OF_EACH_KIND = 10;

  private static final int SHOWN_GROUPS = 30;

  /** Bounds the heap, because each key may be a group of its own. */
  private static final int MOST_GROUPS = 100_000;

  private final Map<Difference, Long> counts = new EnumMap<>(Difference.class);
  private final Map<ByteString, Long> groups = new LinkedHashMap<>();
  private final Listing listing;
  private final boolean json;
  private final boolean all;

  DifferencePrinter(Listing listing, boolean json, boolean all) {
    this.listing = listing;
    this.json = json;
    this.all = all;
  }

  @Override
  public void found(Difference difference, ByteString key, ByteString group) throws IOException {
    if (difference.writes() && (groups.size() < MOST_GROUPS || groups.containsKey(group))) {
      groups.merge(ByteString.copyFrom(group.toByteArray()), 1L, Long::sum);
    }
    print(difference, key);
  }

  /** A closed output must not leave a rewind half done, so the error waits for the end. */
  void conflict(ByteString key) {
    try {
      print(Difference.CONFLICT, key);
    } catch (IOException _) {
      // The last flush fails again.
    }
  }

  private void print(Difference difference, ByteString key) throws IOException {
    long number = counts.merge(difference, 1L, Long::sum);
    if (json) {
      listing.line(
          Json.MAPPER
              .createObjectNode()
              .put("action", name(difference))
              .put("key", KeyText.of(key))
              .toString());
    } else if (all || number <= SHOWN_OF_EACH_KIND) {
      listing.line("%-9s %s".formatted(name(difference), KeyText.of(key)));
    } else if (number == SHOWN_OF_EACH_KIND + 1) {
      listing.line("%-9s (further keys, which --all lists)".formatted(name(difference)));
    }
  }

  private static String name(Difference difference) {
    return difference.name().toLowerCase(Locale.ROOT);
  }

  long count(Difference difference) {
    return counts.getOrDefault(difference, 0L);
  }

  /** Prints the counts by kind and by prefix. */
  void summarize(boolean mayOverwrite) throws IOException {
    counts.forEach((difference, count) ->
        listing.note("%s: %d.".formatted(meaning(difference, mayOverwrite), count)));
    if (!groups.isEmpty()) {
      listing.note("%10s  %s".formatted("WRITES", "PREFIX"));
    }
    int shown = all ? MOST_GROUPS : SHOWN_GROUPS;
    List<Map.Entry<ByteString, Long>> largest =
        groups.entrySet().stream()
            .sorted(Map.Entry.<ByteString, Long>comparingByValue().reversed())
            .limit(shown)
            .toList();
    largest.forEach(
        it -> listing.note("%10d  %s".formatted(it.getValue(), KeyText.of(it.getKey()))));
    long writes = count(Difference.RESTORE) + destroyed();
    long further = writes - largest.stream().mapToLong(Map.Entry::getValue).sum();
    if (further > 0) {
      listing.note("%10d  (further prefixes, which --all lists)".formatted(further));
    }
    listing.flush();
  }

  /** Returns how many present values the rewind overwrites or deletes. */
  long destroyed() {
    return count(Difference.REVERT) + count(Difference.DELETE);
  }

  /** Prints the last line for programs. */
  void finish(long past, long present, Revisions written) throws IOException {
    if (json) {
      ObjectNode summary =
          Json.MAPPER.createObjectNode().put("revision", past).put("undoRevision", present);
      counts.forEach((difference, count) -> summary.put(name(difference), count));
      ObjectNode prefixes = summary.putObject("prefixes");
      groups.forEach((group, count) -> prefixes.put(KeyText.of(group), count));
      listing.line(
          (written.isEmpty() ? summary : summary.put("undo", written.toString())).toString());
    }
  }

  private static String meaning(Difference difference, boolean mayOverwrite) {
    return switch (difference) {
      case RESTORE -> "Deleted keys to restore";
      case REVERT -> "Keys to set back to their former value";
      case DELETE -> "Newer keys to delete";
      case KEEP ->
          mayOverwrite
              ? "Keys that were written later, and stay unless you pass --overwrite"
              : "Keys that stay, because a change that you have not chosen came later";
      case LEASED -> "Keys that are left out because they have or had a lease";
      case CONFLICT -> "Keys that changed during the rewind";
    };
  }
}
