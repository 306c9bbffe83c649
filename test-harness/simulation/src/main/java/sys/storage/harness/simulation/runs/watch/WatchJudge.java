package sys.storage.harness.simulation.runs.watch;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Compares what watches told their clients with what was written. */
public final class WatchJudge {

  private final Writes writes;

  /**
   * @param writes every write up to the last revision that any watch reported
   */
  public WatchJudge(Writes writes) {
    this.writes = writes;
  }

  /** The first guarantee that a watch has broken. */
  public Optional<Breach> judge(Watched watch) {
    return new Reading(watch).breach();
  }

  /** Goes through the answers of one watch. */
  private final class Reading {

    private final Watched watch;

    /** Every change up to this revision has been delivered. */
    private long complete;

    private boolean hasShown;
    private long bookmark;
    private int at;

    Reading(Watched watch) {
      this.watch = watch;
      this.complete = watch.from() - 1;
    }

    Optional<Breach> breach() {
      for (; at < watch.told().size(); at++) {
        Optional<Breach> breach =
            switch (watch.told().get(at)) {
              case Told.Events(List<Told.At> changes) -> events(changes);
              case Told.Progress(long revision) -> progress(revision);
              case Told.Compacted(long oldest) -> compacted(oldest);
            };
        if (breach.isPresent()) {
          return breach;
        }
      }
      return Optional.empty();
    }

    private Optional<Breach> events(List<Told.At> changes) {
      var shown = new TreeMap<Long, Set<Change>>();
      long last = 0;
      for (Told.At it : changes) {
        long revision = it.revision();
        if (revision < last) {
          return breach(Guarantee.ORDERED, "shows revision %d after revision %d", revision, last);
        }
        if (revision <= complete) {
          return again(revision);
        }
        if (!shown.computeIfAbsent(revision, _ -> new HashSet<>()).add(it.change())) {
          return breach(Guarantee.UNIQUE, "shows %s of revision %d twice", it.change(), revision);
        }
        last = revision;
      }
      for (Map.Entry<Long, Set<Change>> revision : shown.entrySet()) {
        Optional<Breach> breach =
            gap(revision.getKey() - 1, hasShown ? Guarantee.RELIABLE : Guarantee.RESUMABLE)
                .or(() -> difference(revision.getKey(), revision.getValue()));
        if (breach.isPresent()) {
          return breach;
        }
        complete = revision.getKey();
        hasShown = true;
      }
      return Optional.empty();
    }

    private Optional<Breach> again(long revision) {
      if (revision <= bookmark) {
        return breach(
            Guarantee.BOOKMARKABLE,
            "shows revision %d after it has told progress up to %d",
            revision,
            bookmark);
      }
      return breach(
          Guarantee.UNIQUE,
          "shows revision %d although its client has seen all up to %d",
          revision,
          complete);
    }

    /** Checks that no change up to the given revision was skipped. */
    private Optional<Breach> gap(long upTo, Guarantee guarantee) {
      return writes
          .first(watch.keys(), complete + 1, upTo)
          .flatMap(missing ->
              comesLater(missing)
                  ? breach(
                      Guarantee.ORDERED,
                      "shows revision %d later than a revision after it",
                      missing)
                  : breach(
                      guarantee,
                      "was complete up to revision %d, tells of %d, and leaves out %d (%s)",
                      complete,
                      upTo,
                      missing,
                      writes.of(watch.keys(), missing)));
    }

    private boolean comesLater(long revision) {
      return watch.told().stream()
          .skip(at)
          .anyMatch(told ->
              told instanceof Told.Events(List<Told.At> changes)
                  && changes.stream().anyMatch(it -> it.revision() == revision));
    }

    private Optional<Breach> difference(long revision, Set<Change> shown) {
      Set<Change> written = writes.of(watch.keys(), revision);
      if (shown.equals(written)) {
        return Optional.empty();
      }
      return written.containsAll(shown)
          ? breach(Guarantee.ATOMIC, "shows of revision %d only %s of %s", revision, shown, written)
          : breach(
              Guarantee.RELIABLE,
              "shows %s at revision %d, which was %s",
              shown,
              revision,
              written);
    }

    private Optional<Breach> progress(long revision) {
      if (revision < complete) {
        return breach(
            Guarantee.BOOKMARKABLE,
            "tells progress up to revision %d although its client has seen all up to %d",
            revision,
            complete);
      }
      Optional<Breach> gap = gap(revision, Guarantee.BOOKMARKABLE);
      complete = revision;
      bookmark = revision;
      return gap;
    }

    private Optional<Breach> compacted(long oldest) {
      if (oldest <= complete + 1) {
        return breach(
            Guarantee.RESUMABLE,
            "ends because all before revision %d is forgotten, of which it has shown all",
            oldest);
      }
      return oldest > writes.oldest()
          ? breach(
              Guarantee.RESUMABLE,
              "ends because all before revision %d is forgotten, though the history goes back to"
                  + " %d",
              oldest,
              writes.oldest())
          : Optional.empty();
    }

    @SuppressWarnings("AnnotateFormatMethod") // That would be a dependency for this method alone.
    private Optional<Breach> breach(Guarantee guarantee, String format, Object... values) {
      return Optional.of(
          new Breach(
              guarantee,
              "%s is not %s: it %s".formatted(watch.name(), guarantee, format.formatted(values))));
    }
  }
}
