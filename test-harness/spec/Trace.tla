------------------------------- MODULE Trace -------------------------------
(* Follows traces of the code. TraceChecker.java generates the module Steps.
   TLC stops at the first step that the specification does not allow. *)
EXTENDS RaftCluster, Steps

VARIABLE position
Position == position

\* A step is <<action, member, term, last index, last term, configuration index, arguments...>>.
s == Steps[position]
self == s[2]
itsTerm == s[3]
Argument(n) == s[6 + n]

IsReported(log) == <<Len(log), LastTerm(log), ConfigIndex(log)>> = SubSeq(s, 4, 6)
Stores == IsReported(disk'[self].log)
Appends == \E l \in leaders' : l.term = itsTerm /\ IsReported(l.log)

LeaderOf(term) == {l \in leaders : l.term = term}
Itself == {l \in LeaderOf(itsTerm) : l.id = self}

Call == [expected |-> Argument(1), epoch |-> Argument(2)]
AppendsConfig ==
    /\ Appends
    /\ \E l \in leaders' : LET config == Config(l.log) IN
        l.term = itsTerm /\ <<config.voters, config.outgoing, config.learners>> = SubSeq(s, 9, 11)

\* A vote changes nothing if its candidate has already won, restarted or left the term.
IsLateVote == memory[Argument(1)].role # "candidate" \/ disk[Argument(1)].term > itsTerm

\* After a restart, a member must still have its log, its term and its vote.
Recovered ==
    /\ IsReported(disk[self].log)
    /\ itsTerm >= disk[self].term
    /\ itsTerm = disk[self].term => disk[self].vote \in {None} \cup Argument(1)

\* The specification has no commit index at followers. What they learn must be true.
IsCommitted(index, term) ==
    index = 1 \/ \E l \in leaders : index \in 1..l.commit /\ l.log[index].term = term

\* The variable leaders keeps the whole history, so one check at the end is enough.
Invariants ==
    /\ ElectionSafety /\ LogMatching /\ StateMachineSafety /\ JointConsensus
    /\ ReadinessGating /\ MonotonicConfigurationIndex /\ OneReconfigurationInFlight

NextTrace ==
    /\ disk' = FirstDisks /\ memory' = [m \in Member |-> Follower]
    /\ leaders' = {} /\ gone' = {} /\ epoch' = 1 /\ step' = <<"Init">>

\* "= TRUE" makes TLC evaluate a condition once, and not branch at each of its alternatives.
Follow(action) ==
    CASE action = "Replicate" -> \E l \in LeaderOf(itsTerm) : Replicate(l, self, Argument(1)) /\ Stores
      [] action = "Commit" -> \E l \in Itself : Commit(l, Argument(1))
      [] action = "LearnCommit" -> IsCommitted(Argument(1), Argument(2)) = TRUE /\ UNCHANGED vars
      [] action = "Write" -> \E l \in Itself : Write(l) /\ Appends
      [] action = "Campaign" -> Campaign(self, itsTerm) /\ Stores
      [] action = "TransferLeader" -> \E l \in LeaderOf(itsTerm - 1) : TransferLeader(l, self) /\ Stores
      [] action = "Vote" -> IF IsLateVote THEN UNCHANGED vars
                            ELSE Vote(self, Argument(1)) /\ disk'[self].term = itsTerm /\ Stores
      [] action = "BecomeLeader" -> BecomeLeader(self) /\ Appends
      [] action = "Truncate" -> \E l \in LeaderOf(itsTerm) : Truncate(l, self) /\ Stores
      [] action = "InstallSnapshot" -> \E l \in leaders : InstallSnapshot(l, self, s[4]) /\ Stores
      [] action = "AddLearner" -> \E l \in Itself, m \in Argument(5) : AddLearner(l, Call, m) /\ AppendsConfig
      [] action = "CatchUp" -> \E l \in Itself : CatchUp(l, Argument(1))
      [] action = "EnterJoint" -> \E l \in Itself : EnterJoint(l, Call, Argument(3)) /\ AppendsConfig
      [] action = "SkipJoint" -> \E l \in Itself : SkipJoint(l, Call, Argument(3)) /\ AppendsConfig
      [] action = "CommitNew" -> \E l \in Itself : CommitNew(l, Call) /\ AppendsConfig
      [] action = "LeaveJoint" -> \E l \in leaders : LeaveJoint(l, self, Argument(1))
      [] action = "RemoveLearner" -> \E l \in Itself, m \in Member : RemoveLearner(l, Call, m) /\ AppendsConfig
      [] action = "Restart" -> Recovered /\ Restart(self)
      [] action = "Wipe" -> Wipe(self)
      [] action = "RestartOperator" -> RestartOperator
      [] action = "End" -> Invariants = TRUE /\ NextTrace

TraceInit == Init /\ position = 1
TraceNext == position <= Len(Steps) /\ Follow(s[1]) /\ position' = position + 1
=============================================================================
