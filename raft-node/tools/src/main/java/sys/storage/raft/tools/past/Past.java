package sys.storage.raft.tools.past;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import sys.storage.raft.engine.admin.inspection.Archive;
import sys.storage.raft.engine.admin.inspection.ChangeQuery;
import sys.storage.raft.engine.admin.inspection.Moment;
import sys.storage.raft.engine.admin.inspection.PastKeys;
import sys.storage.raft.etcd.api.KeyChange;
import sys.storage.raft.etcd.api.LocateResponse;

/** A cluster's past: its live history, and its archive if the user has named one. */
public final class Past {

  private final LiveHistory live;
  private final Consumer<String> notes;
  private Optional<Archive> archive;
  private boolean proven;

  /** Creates the past without any call. */
  public Past(LiveHistory live, Optional<Archive> archive, Consumer<String> notes) {
    this.live = live;
    this.archive = archive;
    this.notes = notes;
  }

  /** The keys of a moment, and whether they come from the archive. */
  public record Loaded(PastKeys keys, boolean archived) implements AutoCloseable {
    @Override
    public void close() {
      keys.close();
    }
  }

  /** Loads a moment from the live history, or else from the archive. */
  public Loaded load(Moment moment) throws IOException, InterruptedException {
    LocateResponse found = locateCurrent(moment);
    if (found.getRevision() >= found.getOldest()) {
      return new Loaded(live.at(found.getRevision()), false);
    }
    return new Loaded(ownArchive(moment, found).load(moment, notes), true);
  }

  private LocateResponse locateCurrent(Moment moment) throws IOException, InterruptedException {
    LocateResponse found = live.locate(moment);
    if (!found.getCurrent()) {
      throw new IOException(
          "the member lags or has no leader: try again, or name another one with --endpoints");
    }
    if (found.getRevision() > found.getNewest()) {
      throw new IllegalArgumentException(
          "the store has only reached revision " + found.getNewest());
    }
    return found;
  }

  private Archive ownArchive(Moment moment, LocateResponse found)
      throws IOException, InterruptedException {
    if (archive.isEmpty()) {
      throw new IOException(
          "%s is no longer there. %s For an earlier moment, name the archive with --store and --backup"
              .formatted(moment.describe(live.times()), live.describe(found)));
    }
    if (!proven) {
      archive.get().requireCluster(UUID.fromString(found.getClusterId()));
      archive = Optional.of(archive.get().provenBy(live::recognize, notes));
      proven = true;
    }
    return archive.get();
  }

  /** Lists what is known of a span. The archive comes first, because only it has the users. */
  public void list(ChangeQuery query, ChangeQuery.Listener listener)
      throws IOException, InterruptedException {
    if (archive.isEmpty()) {
      live.list(query, OptionalLong.empty(), listener);
      return;
    }
    LocateResponse found;
    try {
      found = live.locate(query.after());
      archive.get().requireCluster(UUID.fromString(found.getClusterId()));
    } catch (IOException noCluster) {
      // The archive is useful without its cluster too.
      archive.get().requireOneHistory();
      archive
          .get()
          .list(query, listener)
          .ifPresent(end ->
              listener.gap(
                  "The archive ends at revision %d, and later changes are unknown: %s."
                      .formatted(end, noCluster.getMessage())));
      return;
    }
    listBoth(ownArchive(query.after(), found), query, listener);
  }

  private void listBoth(Archive own, ChangeQuery query, ChangeQuery.Listener listener)
      throws IOException, InterruptedException {
    OptionalLong archived = own.list(query, listener);
    if (archived.isPresent()) {
      live.list(query, archived, listener);
    }
  }

  /**
   * Passes on every change of a span of revisions, with its value.
   *
   * @throws IOException if any may be missing
   */
  void replay(ByteString prefix, long after, long until, Consumer<KeyChange> changes)
      throws IOException, InterruptedException {
    var query =
        new ChangeQuery(prefix, true, new Moment.Revision(after), new Moment.Revision(until));
    LocateResponse found = locateCurrent(query.until());
    var gaps = new ArrayList<String>();
    var listener =
        new ChangeQuery.Listener() {
          @Override
          public void change(KeyChange change) {
            changes.accept(change);
          }

          @Override
          public void note(String text) {
            // What the list covers matters only if it has a gap.
          }

          @Override
          public void gap(String text) {
            gaps.add(text);
          }
        };
    if (after + 1 >= found.getFirstChanged()) {
      live.list(query, OptionalLong.empty(), listener);
    } else {
      listBoth(ownArchive(query.after(), found), query, listener);
    }
    if (!gaps.isEmpty()) {
      throw new IOException(
          "not all changes after revision %d are known. %s".formatted(after, gaps.getFirst()));
    }
  }
}
