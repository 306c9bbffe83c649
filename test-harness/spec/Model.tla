------------------------------- MODULE Model -------------------------------
(* Bounds for TLC. Models.java has the values of the constants. *)
EXTENDS RaftCluster, TLC

CONSTANTS
    FirstGoal,      \* the voters that the user asks for; {} for no change
    SecondGoal,     \* the voters that the user asks for after that
    Campaigns,      \* the number of times that any member becomes a candidate
    Writes,
    Faults          \* the number of steps of the action Fault

VARIABLE left       \* what remains of the last three bounds

\* Member 1 was elected in term 2, and all first members have its blank entry.
ModelInit ==
    LET log == <<FirstEntry, [term |-> 2, kind |-> "blank"]>>
        first == AllMembers(FirstEntry)
        leading == [role |-> "leader", caughtUp |-> FirstLearners,
                    match |-> [m \in Member |-> IF m \in first THEN 2 ELSE 0]]
    IN /\ disk = [m \in Member |-> IF m \in first THEN [BlankDisk EXCEPT !.term = 2, !.vote = 1, !.log = log]
                                                  ELSE BlankDisk]
       /\ memory = [m \in Member |-> IF m = 1 THEN leading ELSE Follower]
       /\ leaders = {[term |-> 2, id |-> 1, commit |-> 2, log |-> log]}
       /\ gone = {} /\ epoch = 1 /\ step = <<"Init">>
       /\ left = [campaigns |-> Campaigns, writes |-> Writes, faults |-> Faults]

Spend(bound) == left[bound] > 0 /\ left' = [left EXCEPT ![bound] = @ - 1]

Goal(l) == IF Config(l.log).voters = FirstVoters THEN FirstGoal ELSE SecondGoal

Operator ==
    \/ \E l \in leaders : Leads(l) /\ Reconcile(l, Goal(l))
    \/ \E m \in FirstGoal : Impose(m, FirstGoal)

Unbounded == UNCHANGED left /\ (Progress \/ Operator)

\* The n-th campaign may use any of the terms 3 to n + 2. Every TransferLeader is such a campaign.
Election == Spend("campaigns") /\ \E m \in Member, term \in 3..(3 + Campaigns - left.campaigns) : Campaign(m, term)
ClientWrite == Spend("writes") /\ \E l \in leaders : Write(l)
BoundedFault == Spend("faults") /\ Fault

ModelNext == Unbounded \/ Election \/ ClientWrite \/ BoundedFault

HasCandidate == \E m \in Member : memory[m].role = "candidate"

\* States count as equal if they differ only in the last step, or in votes after the last election.
View ==
    <<IF left.campaigns > 0 \/ HasCandidate THEN disk ELSE [m \in Member |-> [disk[m] EXCEPT !.vote = None]],
      memory, leaders, gone, epoch, left>>

\* An even choice would spend all bounds in the first steps, and would never complete a change.
RandomNext ==
    LET Moves == Unbounded /\ View' # View
        IsDone == \E l \in leaders : AllMembers(ConfigAt(l.log, l.commit)) = SecondGoal
    IN IF IsDone THEN PrintT("both changes are complete") /\ FALSE
       ELSE \E draw \in {RandomElement(1..40)} :
             CASE draw = 1 /\ left.campaigns > 0 -> Election
               [] draw = 2 /\ left.faults > 0 -> BoundedFault
               [] draw = 3 -> ClientWrite \/ Election \/ Moves
               [] OTHER -> IF ENABLED Moves THEN Moves ELSE Election

\* A subset of ModelNext, in which TLC finds counterexamples in seconds. An election is not
\* interrupted. Only the newest leader replicates: its whole log, and first to its own disk.
OrderlyNext ==
    LET l == CHOOSE a \in leaders : \A b \in leaders : b.term <= a.term
        SendAll(m) == Replicate(l, m, Len(l.log))
    IN IF HasCandidate THEN UNCHANGED left /\ Voting
       ELSE IF Leads(l) /\ disk[l.id].log # l.log THEN UNCHANGED left /\ SendAll(l.id)
       ELSE \/ UNCHANGED left /\ (Counting(l) \/ Operator \/ \E m \in Member : SendAll(m))
            \/ Election \/ ClientWrite \/ BoundedFault

-----------------------------------------------------------------------------
(* Replacements that remove one rule from the specification. *)

Always1(a) == TRUE
Always2(a, b) == TRUE
UnlessJoint(set, config) == ~IsJoint(config) => IsMajority(set, config.voters)
LearnerCounts(set, voters) == set \cap (voters \cup FirstLearners)
LeaderCountsAsVoter(l, holders) ==
    LET config == Config(l.log) IN
    /\ 2 * Cardinality(holders \cap (config.voters \cup {l.id})) > Cardinality(config.voters)
    /\ Rule6_OldMajority(holders, config)
=============================================================================
