package sys.storage.raft.tools.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Strings;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import sys.storage.raft.client.Json;
import sys.storage.raft.engine.admin.inspection.ChangeQuery;
import sys.storage.raft.engine.admin.inspection.TimeText;
import sys.storage.raft.engine.state.command.KeyText;
import sys.storage.raft.etcd.api.KeyChange;

/** Prints each change as it arrives, as a row of a table or as JSON. */
final class ChangePrinter implements ChangeQuery.Listener {
  private final Listing listing;
  private final TimeText times;
  private final boolean json;
  private final boolean values;
  private final int timeWidth;
  private long count;

  ChangePrinter(Listing listing, TimeText times, boolean json, boolean values) {
    this.listing = listing;
    this.times = times;
    this.json = json;
    this.values = values;
    this.timeWidth = times.format(Instant.now()).length();
  }

  @Override
  public void change(KeyChange change) throws IOException {
    Optional<String> time =
        Optional.of(change.getTime())
            .filter(it -> it != 0)
            .map(Instant::ofEpochMilli)
            .map(times::format);
    Optional<String> user =
        Optional.of(KeyText.of(change.getUserBytes())).filter(it -> !it.isEmpty());
    String kind = change.getKind().name().toLowerCase(Locale.ROOT).replace('_', '-');
    String key = KeyText.of(change.getKey());
    if (json) {
      ObjectNode line =
          Json.MAPPER
              .createObjectNode()
              .put("revision", change.getRevision())
              .put("change", kind)
              .put("key", key);
      time.ifPresent(it -> line.put("time", it));
      user.ifPresent(it -> line.put("user", it));
      listing.line((values ? line.put("value", KeyText.of(change.getValue())) : line).toString());
    } else {
      if (count == 0) {
        row("TIME", "REVISION", "CHANGE", "USER", values ? "KEY = VALUE" : "KEY");
      }
      row(
          time.orElse("-"),
          Long.toString(change.getRevision()),
          kind,
          user.orElse("-"),
          values ? key + " = " + KeyText.of(change.getValue()) : key);
    }
    count++;
  }

  private void row(String time, String revision, String kind, String user, String key)
      throws IOException {
    listing.line(
        "%s %9s  %-11s  %-10s  %s"
            .formatted(Strings.padEnd(time, timeWidth, ' '), revision, kind, user, key));
  }

  @Override
  public void note(String text) {
    listing.note(text);
  }

  long count() {
    return count;
  }
}
