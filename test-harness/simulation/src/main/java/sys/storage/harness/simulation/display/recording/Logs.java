package sys.storage.harness.simulation.display.recording;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import sys.storage.harness.simulation.world.node.Command;
import sys.storage.harness.simulation.world.node.LeaseCommand;
import sys.storage.harness.simulation.world.node.Probe;
import sys.storage.harness.simulation.world.node.SilenceCommand;
import sys.storage.harness.simulation.world.node.Write;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Notice;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.Restored;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.ConfigurationEntry;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.Content;
import sys.storage.raft.engine.admin.display.ClusterDisplayFrame.LogEntry;

/** Tracks each member's log and vote. */
final class Logs implements Probe {

  private final Map<MemberId, Seen> seen = new TreeMap<>();
  private boolean changed;

  private static final class Seen {
    private final NavigableMap<Long, LogEntry> entries = new TreeMap<>();
    private HardState hardState = HardState.INITIAL;
  }

  private Seen of(MemberId member) {
    return seen.computeIfAbsent(member, _ -> new Seen());
  }

  /** Whether anything that a frame shows of a member has changed since the last call. */
  boolean haveChanged() {
    boolean since = changed;
    changed = false;
    return since;
  }

  /** The last entries of the member's log. */
  List<LogEntry> last(MemberId member, int count) {
    return of(member).entries.descendingMap().values().stream().limit(count).toList().reversed();
  }

  /** The candidate that the member voted for in this term. */
  Optional<MemberId> vote(MemberId member, long term) {
    HardState state = of(member).hardState;
    return state.term() == term ? state.vote() : Optional.empty();
  }

  /** The entry of a client's write in the member's log. */
  Optional<LogEntry> find(MemberId member, long value) {
    return of(member).entries.values().stream()
        .filter(entry -> entry.content().equals(new Content.Value(value)))
        .findFirst();
  }

  @Override
  public void started(MemberId member, Restored found, List<Entry> log, CoreStatus status) {
    changed = true;
    Seen now = of(member);
    now.entries.clear();
    now.hardState = found.hardState();
    append(now, log);
  }

  @Override
  public void turned(
      MemberId member, List<Event> events, CoreStatus before, CoreStatus after, Effects effects) {
    Seen now = of(member);
    if (effects.notices().stream().anyMatch(Notice.SnapshotInstalled.class::isInstance)) {
      now.entries.clear();
    }
    effects.persist().ifPresent(batch -> change(now, batch));
    changed |=
        effects.persist().isPresent()
            || before.role() != after.role()
            || before.term() != after.term()
            || before.commitIndex() != after.commitIndex()
            || before.configurationIndex() != after.configurationIndex()
            || !before.leader().equals(after.leader());
  }

  @Override
  public void ended(MemberId member, List<PersistBatch> unconfirmed) {
    changed = true;
  }

  private static void change(Seen now, PersistBatch batch) {
    batch.truncateFrom().ifPresent(from -> now.entries.tailMap(from, true).clear());
    append(now, batch.entries());
    batch.hardState().ifPresent(state -> now.hardState = state);
  }

  private static void append(Seen now, List<Entry> entries) {
    for (Entry entry : entries) {
      now.entries.put(entry.index(), new LogEntry(entry.index(), entry.term(), content(entry)));
    }
  }

  private static Content content(Entry entry) {
    return switch (entry.kind()) {
      case BLANK, FEATURE_LEVEL -> new Content.Blank();
      case COMMAND ->
          switch (Command.decode(entry.payload())) {
            case Write write -> new Content.Value(write.value());
            case LeaseCommand _, SilenceCommand _ -> new Content.Blank();
          };
      case CONFIGURATION -> voters(ConfigurationEntry.decode(entry.payload()).configuration());
    };
  }

  private static Content voters(Configuration configuration) {
    return Content.Voters.of(configuration, member -> number(member.name()));
  }

  /** The number at the end of a pod's name. */
  static int number(String pod) {
    return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
  }
}
