package sys.storage.harness.simulation.mutant;

import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;
import static sys.storage.harness.simulation.mutant.Changes.server;
import static sys.storage.harness.simulation.mutant.Changes.simulator;

import java.util.List;
import sys.storage.harness.mutation.Edit.CallGives;
import sys.storage.harness.mutation.Edit.CallReplaced;
import sys.storage.harness.mutation.Edit.CallSkipped;
import sys.storage.harness.mutation.Edit.CallsInstead;
import sys.storage.harness.mutation.Edit.ConstantIs;
import sys.storage.harness.mutation.Mutant;

/** Mutants of the rules for the duration and expiry of client leases. */
final class LeaseMutants {

  private LeaseMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant(
            "a new leader counts from the old deadlines of leases",
            "What was renewed at the leaders in between it does not know: each lease has its whole"
                + " time once more.",
            killedBy("LeasesEndInTime"),
            server("engine.store.lease.LeaseExpiryTracker", new CallSkipped("enter", "clear"))),
        mutant(
            "a renewal is acknowledged before the deadline of the lease has moved",
            "The client relies on it at once, and may be silent until then.",
            killedBy("LeasesEndInTime"),
            server(
                "engine.store.lease.LeaseExpiryTracker",
                new CallReplaced("renew", "put", "putWithTheNext", "this"))),
        mutant(
            "leases run out by the wall clock",
            "It is set while leases last; the time that passes is that of the monotonic clock.",
            killedBy("LeasesEndInTime"),
            simulator(
                "world.node.SimulatedScheduler", new CallsInstead("nanos", "nanos", "wallNanos"))),
        mutant(
            "a renewal that arrives during a change of the leader is forgotten",
            "A leader that was replaced does not know it, and its successor counts without the"
                + " renewal.",
            killedBy("LeasesEndInTime"),
            server("engine.store.lease.Lessor", new CallReplaced("renew", "read", "readAtOnce"))),
        mutant(
            "a lease is renewed while its revocation is on its way",
            "What stands in the log will be executed, whatever the client was told since.",
            killedBy("LeasesEndInTime"),
            server("engine.store.lease.LeaseExpiryTracker", new CallGives("renew", "over", false))),
        mutant(
            "a lease has the deadline of an older one with its number",
            "A client may give a lease back and take it again before the leader looks.",
            killedBy("LeasesEndInTime"),
            server(
                "engine.store.lease.LeaseExpiryTracker", new CallSkipped("granted", "ifPresent"))),
        mutant(
            "a leader expires leases without a confirming round",
            "Renewals that arrived in time may still wait for their own round.",
            killedBy("RenewedLeasesLive"),
            server(
                "engine.store.lease.Lessor",
                new CallReplaced("whenAbleToRenew", "read", "readAtOnce"))),
        mutant(
            "a new leader gives a silent lease its full TTL",
            "Frequent changes of leader then keep a dead client's lock for ever.",
            killedBy("LeasesEndInTime"),
            server("engine.store.lease.LeaseExpiryTracker", new CallSkipped("shorten", "put"))),
        mutant(
            "the renewal of a silent lease is not logged",
            "The next leader counts the time since before the renewal.",
            killedBy("LeasesEndInTime"),
            server("engine.store.lease.Lessor", new CallGives("recorded", "contains", false))),
        mutant(
            "a lease is revoked only once",
            "The command may be refused or lost, and the number may be used again.",
            killedBy("Liveness", "LeasesEndInTime"),
            server("engine.store.lease.Lessor", new CallsInstead("revoke", "remove", "get"))),
        mutant(
            "a leader tracks only the leases that it has granted or renewed",
            "The leases of earlier leaders, and grants with an unknown outcome, must expire too.",
            killedBy("Liveness", "LeasesEndInTime"),
            server(
                "engine.store.lease.LeaseExpiryTracker",
                new CallSkipped("update", "put"),
                new CallSkipped("shorten", "put"))),
        mutant(
            "a lease lasts twice as long as it was granted for",
            "Others wait for the lock of a client that has died until its lease ends.",
            killedBy("LeasesEndInTime"),
            server(
                "engine.store.lease.LeaseExpiryTracker$Deadline",
                new ConstantIs("after", 1_000_000_000L, 2_000_000_000L))));
  }
}
