package sys.storage.raft.node.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import sys.storage.raft.client.Json;
import sys.storage.raft.node.past.Difference;
import sys.storage.raft.node.state.command.KeyText;

/** Prints and counts the keys that a rewind finds. */
final class DifferencePrinter implements Difference.Listener {
  static final int SHOWN_OF_EACH_KIND = 10;

  private final Map<Difference, Long> counts = new EnumMap<>(Difference.class);
  private final Listing listing;
  private final boolean json;
  private final boolean all;

  DifferencePrinter(Listing listing, boolean json, boolean all) {
    this.listing = listing;
    this.json = json;
    this.all = all;
  }

  @Override
  public void found(Difference difference, ByteString key) throws IOException {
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

  void summarize(long past, long present) throws IOException {
    if (json) {
      ObjectNode summary =
          Json.MAPPER.createObjectNode().put("revision", past).put("undoRevision", present);
      counts.forEach((difference, count) -> summary.put(name(difference), count));
      listing.line(summary.toString());
    }
    counts.forEach(
        (difference, count) -> listing.note("%s: %d.".formatted(meaning(difference), count)));
    listing.flush();
  }

  private static String meaning(Difference difference) {
    return switch (difference) {
      case RESTORE -> "Deleted keys to restore";
      case REVERT -> "Keys to set back to their former value";
      case DELETE -> "Newer keys to delete";
      case KEEP -> "Keys that were written later, and stay unless you pass --overwrite";
      case LEASED -> "Keys that are left out because they have or had a lease";
      case CONFLICT -> "Keys that changed during the rewind";
    };
  }
}
