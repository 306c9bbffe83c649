package sys.storage.harness.simulation.mutant;

import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;
import static sys.storage.harness.simulation.mutant.Changes.server;

import java.util.List;
import sys.storage.harness.mutation.Edit.CallGives;
import sys.storage.harness.mutation.Edit.CallReplaced;
import sys.storage.harness.mutation.Edit.CallSkipped;
import sys.storage.harness.mutation.Edit.Returns;
import sys.storage.harness.mutation.Mutant;

/** Mutants of how watches deliver changes to clients. */
final class WatchMutants {

  private WatchMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant(
            "a watch that has come further than its stream sees changes again",
            "It is brought up to date alone, and the stream then goes on for all its watches.",
            killedBy("WatchesAreUnique", "WatchesAreBookmarkable"),
            server("engine.store.watch.Watcher", new Returns("isNew", true))),
        mutant(
            "a watch from a forgotten revision goes on without an error",
            "Its client keeps what was deleted meanwhile for ever.",
            killedBy("WatchesAreResumable", "WatchesAreBookmarkable"),
            server(
                "engine.store.watch.WatchMultiplexer",
                new CallSkipped("catchUp", "cancelCompacted"))),
        mutant(
            "a watch that is resumed begins with what is new",
            "What happened between two connections is missing, or comes twice from a member that is"
                + " behind.",
            killedBy("WatchesAreResumable", "WatchesAreUnique"),
            server(
                "engine.store.watch.WatchMultiplexer",
                new CallGives("create", "getStartRevision", 0L))),
        mutant(
            "the pieces of a large answer look whole",
            "A client that breaks off between two pieces goes on behind the revision, and lacks the"
                + " rest of it.",
            killedBy("WatchesAreAtomic"),
            server(
                "engine.store.watch.WatchMultiplexer",
                new CallReplaced("send", "setFragment", "asWhole"))),
        mutant(
            "progress is told to a watch that begins later",
            "Its client goes back to revisions that it knows (etcd #21367).",
            killedBy("WatchesAreBookmarkable"),
            server("engine.store.watch.WatchMultiplexer", new Returns("hasBegun", true))),
        mutant(
            "a paused stream is not woken for a change of its keys",
            "The stream later goes on after that change, and its client never gets the event.",
            killedBy("WatchesAreReliable", "WatchesAreResumable", "WatchesAreBookmarkable"),
            server(
                "engine.state.keyspace.history.History", new CallSkipped("forEachSpan", "accept"))),
        mutant(
            "a write discards changes that a running watch has not sent yet",
            "One large deletion then cancels the watches of all other keys.",
            killedBy("WatchesSurviveWrites"),
            server("engine.state.keyspace.history.HistoryPins", new Returns("need", false))));
  }
}
