package sys.storage.raft.tools.past;

import java.io.IOException;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.function.Consumer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.inspection.ChangeQuery;
import sys.storage.raft.engine.admin.inspection.Moment;
import sys.storage.raft.engine.admin.inspection.PastKeys;
import sys.storage.raft.engine.admin.inspection.TimeText;
import sys.storage.raft.etcd.api.ChangesRequest;
import sys.storage.raft.etcd.api.ChangesResponse;
import sys.storage.raft.etcd.api.InspectionGrpc;
import sys.storage.raft.etcd.api.KeyChange;
import sys.storage.raft.etcd.api.KeysRequest;
import sys.storage.raft.etcd.api.KeysResponse;
import sys.storage.raft.etcd.api.LocateRequest;
import sys.storage.raft.etcd.api.LocateResponse;
import sys.storage.raft.etcdlink.StoreCalls;

/** The history that the running members still hold. */
public record LiveHistory(StoreCalls store, TimeText times) {

  /**
   * Returns how far the history reaches. The answer's revision is that of the moment, or 0 for a
   * time before the history.
   */
  public LocateResponse locate(Moment moment) throws IOException, InterruptedException {
    long time = moment instanceof Moment.Time(Instant at) ? at.toEpochMilli() : 0;
    LocateResponse found =
        store.call(
            InspectionGrpc.getLocateMethod(), LocateRequest.newBuilder().setTime(time).build());
    return moment instanceof Moment.Revision(long number)
        ? found.toBuilder().setRevision(number).build()
        : found;
  }

  /** Implements {@link Archive.Witness}. */
  LocateResponse.Recognition recognize(LogMark entry) throws IOException, InterruptedException {
    var request =
        LocateRequest.newBuilder()
            .setEntryIndex(entry.index())
            .setEntryTerm(entry.term())
            .setEntryLogTime(entry.logTimeMillis());
    return store.call(InspectionGrpc.getLocateMethod(), request.build()).getRecognition();
  }

  public String describe(LocateResponse reach) {
    return "The live history begins at revision %d, and knows times from %s on."
        .formatted(reach.getOldest(), times.format(Instant.ofEpochMilli(reach.getOldestTime())));
  }

  public PastKeys at(long revision) {
    return new Keys(store, revision);
  }

  private record Keys(StoreCalls store, long revision) implements PastKeys {
    @Override
    public KeysResponse read(KeysRequest request) throws IOException, InterruptedException {
      return store.call(InspectionGrpc.getKeysMethod(), request);
    }
  }

  /**
   * Lists the changes of a query.
   *
   * @param archived the last revision that the archive has covered already
   */
  public void list(ChangeQuery query, OptionalLong archived, ChangeQuery.Listener listener)
      throws IOException, InterruptedException {
    LocateResponse end = locate(query.until());
    LocateResponse start = locate(query.after());
    long wanted = Math.max(start.getRevision(), archived.orElse(0)) + 1;
    long last = Math.min(end.getRevision(), end.getNewest());
    if (!end.getCurrent()) {
      listener.gap("The member lags or has no leader, so recent changes may be missing.");
    }
    if (archived.isEmpty()) {
      Consumer<String> tell = wanted < start.getFirstChanged() ? listener::gap : listener::note;
      tell.accept(
          describe(start)
              + " For users and earlier changes, name the archive with --store and --backup.");
    } else if (archived.getAsLong() < end.getNewest()) {
      listener.note(
          "The archive ends at revision %d. Later changes come from the live history, without users."
              .formatted(archived.getAsLong()));
      if (wanted < start.getFirstChanged() || last == 0) {
        listener.gap("Changes may be missing between the two. " + describe(start));
      }
    }
    ChangesRequest next = query.from(Math.max(wanted, start.getFirstChanged()));
    while (next.getRevision() <= last) {
      ChangesResponse page = store.call(InspectionGrpc.getChangesMethod(), next);
      for (KeyChange change : page.getChangesList()) {
        if (change.getRevision() <= last) {
          listener.change(change);
        }
      }
      next = page.getNext();
    }
  }
}
