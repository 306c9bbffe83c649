package sys.storage.raft.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.admin.inspection.ChangeQuery;
import sys.storage.raft.engine.admin.inspection.Pages;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.auth.ReadableRanges;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.etcd.api.ChangesRequest;
import sys.storage.raft.etcd.api.ChangesResponse;
import sys.storage.raft.etcd.api.KeyChange;

/**
 * Executes archived entries, because only that reveals the branch of a transaction, and the keys of
 * a range or a lease.
 */
record ChangeReplay(KeyValueState state, ChangeQuery query, ChangeQuery.Listener listener) {

  /** Returns whether the query reaches beyond this entry. */
  boolean execute(Entry entry, Instant committed) {
    if (entry.index() <= state.appliedIndex()) {
      return true; // Files may overlap.
    }
    long first = newest() + 1;
    if (query.until().precedes(first, committed)) {
      return false;
    }
    try (HistoryPins.Pin pin = state.pinChanges(OptionalLong.empty())) {
      var _ = state.apply(List.of(entry));
      ChangesRequest next = query.from(first);
      while (next.getRevision() <= newest() && query.after().precedes(newest(), committed)) {
        ChangesResponse.Builder page = Pages.changes(state, next, pin, ReadableRanges.ALL);
        for (KeyChange.Builder change : page.getChangesBuilderList()) {
          if (query.after().precedes(change.getRevision(), committed)
              && !query.until().precedes(change.getRevision(), committed)) {
            listener.change(attributed(change.setTime(committed.toEpochMilli()), entry));
          }
        }
        next = page.getNext();
      }
    } catch (EtcdFailure _) {
      listener.gap(
          "The log does not list the changes of revisions %d to %d. That happens when a standby loads a snapshot or is promoted, or if the memory is too small for a large deletion."
              .formatted(first, newest()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return true;
  }

  private long newest() {
    return EtcdRevisions.toEtcd(state.revision());
  }

  private static KeyChange attributed(KeyChange.Builder change, Entry entry) {
    CommandWithCaller call = CommandWithCaller.decode(entry.payload());
    if (EtcdCommand.isOne(call.command()) && EtcdCommand.isLeaseRevoke(call.command())) {
      change.setKind(KeyChange.Kind.LEASE_ENDED);
    }
    return change.setUser(call.caller().user()).build();
  }
}
