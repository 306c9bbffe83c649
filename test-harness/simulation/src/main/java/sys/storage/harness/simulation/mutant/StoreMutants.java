package sys.storage.harness.simulation.mutant;

import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;
import static sys.storage.harness.simulation.mutant.Changes.server;

import java.util.List;
import sys.storage.harness.mutation.Edit.CallGives;
import sys.storage.harness.mutation.Edit.CallsInstead;
import sys.storage.harness.mutation.Mutant;

/** Mutants of the rules by which any member serves a client's request. */
final class StoreMutants {

  private StoreMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant(
            "a follower acknowledges a write before it has executed the write",
            "The client's next local read or watch at that follower would miss the write.",
            killedBy("ReadYourWrites"),
            server("engine.store.Store", new CallGives("afterOwnExecution", "index", 0L))),
        mutant(
            "a follower reads before it has reached the read index",
            "The follower's state may lack writes that the leader has acknowledged.",
            killedBy("ReadBarrier"),
            server("engine.store.ReadBarrier", new CallGives("executed", "index", 0L))),
        mutant(
            "a write with an unknown outcome is sent again",
            "The first copy may be committed too, and a write without a session then runs twice.",
            killedBy("WritesAreSentOnce"),
            server("engine.store.Store", new CallsInstead("execute", "forWrite", "forRepeatable"))),
        mutant(
            "a wait for the leader outlasts a change of the leader",
            "A renewal waits for a frozen leader while the new leader expires the lease.",
            killedBy("RenewedLeasesLive"),
            server(
                "engine.store.LeaderWaits$LeaderChange",
                new CallGives("isReached", "leaderTerm", 0L))));
  }
}
