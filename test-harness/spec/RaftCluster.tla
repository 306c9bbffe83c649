---------------------------- MODULE RaftCluster ----------------------------
(* Raft with joint consensus, learners, lost disks and an operator.
   The rule numbers are those of docs/internals/protocol.md.

   There are no messages. A member may act on anything that a leader has ever
   had in its log, at any later time, any number of times, or never. That
   covers appends that are delayed, reordered, duplicated or lost. There are no
   clocks either, so a member may campaign at any time. *)
EXTENDS Integers, FiniteSets, Sequences

CONSTANTS
    Member,         \* positive numbers; each stands for a name with one incarnation
    FirstVoters,
    FirstLearners,
    Lag,            \* the number of entries that a caught-up learner may lack
    Mode            \* spec.safetyMode of the RaftCluster

ASSUME Mode \in {"safe", "unsafe-early-vote", "unsafe-no-joint", "unsafe-identity-reuse"}

VARIABLES
    disk,           \* for each member, what survives a restart
    memory,         \* for each member, what a restart loses
    leaders,        \* each leader that was ever elected, with its log and its commit index
    gone,           \* the members that have recorded their removal, or have lost their disk
    epoch,          \* the number of the newest operator process
    step            \* the last action; only counterexamples use it

vars == <<disk, memory, leaders, gone, epoch, step>>

None == 0
Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b

-----------------------------------------------------------------------------
(* Logs. An entry has a term and a kind. A configuration entry also has voters,
   outgoing voters, learners, and the operator's call that asked for it. *)

LastTerm(log) == IF Len(log) = 0 THEN 0 ELSE log[Len(log)].term
Prefix(log, index) == SubSeq(log, 1, index)

\* Members compare entries only by index and term. LogMatching checks that this is enough.
Agree(a, b, index) == index <= Len(a) /\ index <= Len(b) /\ a[index].term = b[index].term

RECURSIVE LastAgreement(_, _, _)
LastAgreement(a, b, index) ==
    IF index = 0 THEN 0
    ELSE IF Agree(a, b, index) THEN index ELSE LastAgreement(a, b, index - 1)
Common(a, b) == LastAgreement(a, b, Min(Len(a), Len(b)))

IsUpToDate(a, b) ==
    IF LastTerm(a) = LastTerm(b) THEN Len(a) >= Len(b) ELSE LastTerm(a) > LastTerm(b)

-----------------------------------------------------------------------------
(* Configurations and quorums. *)

Simple(voters) == [voters |-> voters, outgoing |-> {}, learners |-> {}]
IsJoint(config) == config.outgoing # {}
AllVoters(config) == config.voters \cup config.outgoing
AllMembers(config) == AllVoters(config) \cup config.learners

ConfigIndexes(log) == {index \in DOMAIN log : log[index].kind = "config"}

RECURSIVE ConfigIndexAt(_, _)
ConfigIndexAt(log, index) ==
    IF index <= 0 THEN 0
    ELSE IF log[index].kind = "config" THEN index ELSE ConfigIndexAt(log, index - 1)
ConfigAt(log, index) ==
    LET found == ConfigIndexAt(log, index) IN IF found = 0 THEN Simple({}) ELSE log[found]

ConfigIndex(log) == ConfigIndexAt(log, Len(log))
Config(log) == ConfigAt(log, Len(log))
PreviousConfig(log) == ConfigAt(log, ConfigIndex(log) - 1)

\* Only unsafe-early-vote imposes a list of voters, which then overrides the log.
InUse(m, config) == IF disk[m].imposed = {} THEN config ELSE Simple(disk[m].imposed)

\* A candidate uses its latest configuration, even if that is not known to be committed.
Rule4_LatestConfig(log) == Config(log)

Rule8_OnlyVotersCount(set, voters) == set \cap voters
IsMajority(set, voters) == 2 * Cardinality(Rule8_OnlyVotersCount(set, voters)) > Cardinality(voters)

Rule6_NewMajority(set, config) == IsMajority(set, config.voters)
Rule6_OldMajority(set, config) == IsJoint(config) => IsMajority(set, config.outgoing)
IsQuorum(set, config) == Rule6_NewMajority(set, config) /\ Rule6_OldMajority(set, config)

\* The members to which a leader may have sent entries.
Recipients(l) ==
    disk[l.id].imposed \cup UNION {AllMembers(l.log[index]) : index \in ConfigIndexes(l.log)}

-----------------------------------------------------------------------------
(* The initial state. *)

BlankDisk == [term |-> 0, vote |-> None, log |-> <<>>, imposed |-> {}]
Follower == [role |-> "follower"]

FirstEntry == [term |-> 1, kind |-> "config", voters |-> FirstVoters, outgoing |-> {},
               learners |-> FirstLearners, call |-> [epoch |-> 1, expected |-> 0]]
FirstDisks == [m \in Member |-> IF m \in AllMembers(FirstEntry)
                                THEN [BlankDisk EXCEPT !.term = 1, !.log = <<FirstEntry>>]
                                ELSE BlankDisk]

Init ==
    /\ disk = FirstDisks
    /\ memory = [m \in Member |-> Follower]
    /\ leaders = {}
    /\ gone = {}
    /\ epoch = 1
    /\ step = <<"Init">>

-----------------------------------------------------------------------------
(* Elections. A member's term is the highest in which it has voted or acknowledged
   entries. A real member also adopts terms from other messages, which only makes
   that member refuse more. *)

\* An isolated leader keeps acting, although a later term may have a leader too.
Leads(l) == memory[l.id].role = "leader" /\ disk[l.id].term = l.term

\* By rule 9, a voter may also campaign while it does not know that its removal is committed.
Rule8_MayCampaign(m) ==
    m \in AllVoters(InUse(m, Config(disk[m].log))) \cup AllVoters(PreviousConfig(disk[m].log))

Campaign(m, term) ==
    /\ m \notin gone
    /\ term > disk[m].term
    /\ Rule8_MayCampaign(m)
    /\ disk' = [disk EXCEPT ![m].term = term, ![m].vote = m]
    /\ memory' = [memory EXCEPT ![m] = [role |-> "candidate", votes |-> {m}]]
    /\ step' = <<"Campaign", m>>
    /\ UNCHANGED <<leaders, gone, epoch>>

\* The target of a transfer skips the timeout and the pre-vote, but must still win an election.
TransferLeader(l, m) == m \in Recipients(l) \ {l.id} /\ Campaign(m, l.term + 1)

Rule3_OneVotePerTerm(m, c) ==
    IF disk[m].term = disk[c].term THEN disk[m].vote \in {None, c} ELSE disk[m].term < disk[c].term

\* In unsafe-early-vote, only the imposed list adds a member.
Rule11_WasAdded(m) ==
    disk[m] = BlankDisk =>
        \E l \in leaders : \E index \in ConfigIndexes(l.log) : m \in AllMembers(l.log[index])

Vote(m, c) ==
    /\ memory[c].role = "candidate"
    /\ m \notin gone \cup {c}
    /\ Rule3_OneVotePerTerm(m, c)
    /\ Rule11_WasAdded(m)
    /\ IsUpToDate(disk[c].log, disk[m].log)
    /\ disk' = [disk EXCEPT ![m].term = disk[c].term, ![m].vote = c]
    /\ memory' = [memory EXCEPT ![m] = Follower, ![c].votes = @ \cup {m}]
    /\ step' = <<"Vote", m, c>>
    /\ UNCHANGED <<leaders, gone, epoch>>

\* By rule 2, a term begins with a blank entry.
BecomeLeader(c) ==
    /\ memory[c].role = "candidate"
    /\ IsQuorum(memory[c].votes, InUse(c, Rule4_LatestConfig(disk[c].log)))
    /\ leaders' = leaders \cup {[term |-> disk[c].term, id |-> c, commit |-> 0,
                                 log |-> Append(disk[c].log, [term |-> disk[c].term, kind |-> "blank"])]}
    /\ memory' = [memory EXCEPT ![c] = [role |-> "leader", match |-> [m \in Member |-> 0], caughtUp |-> {}]]
    /\ step' = <<"BecomeLeader", c>>
    /\ UNCHANGED <<disk, gone, epoch>>

-----------------------------------------------------------------------------
(* Replication. A leader's log is in memory. The leader stores that log by Replicate,
   like any other member, so followers can have an entry before the leader's disk. *)

Update(l, changed) == leaders' = (leaders \ {l}) \cup {changed}
AppendEntry(l, entry) == Update(l, [l EXCEPT !.log = Append(@, entry)])

Write(l) ==
    /\ Leads(l)
    /\ AppendEntry(l, [term |-> l.term, kind |-> "write"])
    /\ step' = <<"Write", l.id>>
    /\ UNCHANGED <<disk, memory, gone, epoch>>

\* Only a conflict removes entries, so a delayed append does not shorten the log.
Merged(log, l, index) ==
    IF index = 0 \/ Agree(log, l.log, index) THEN log
    ELSE LET common == Common(log, l.log) IN Prefix(log, common) \o SubSeq(l.log, common + 1, index)

\* Member m stores the entries up to the index, and acknowledges them. The index is 0 if a probe
\* without entries meets an empty log.
Replicate(l, m, index) ==
    /\ m \notin gone
    /\ disk[m].term <= l.term
    /\ index \in 0..Len(l.log)
    /\ m \in Recipients(l)
    /\ disk' = [disk EXCEPT ![m].term = l.term,
                            ![m].vote = IF disk[m].term = l.term THEN @ ELSE None,
                            ![m].log = Merged(@, l, index)]
    /\ LET followed == IF m = l.id THEN memory ELSE [memory EXCEPT ![m] = Follower]
       IN memory' = IF Leads(l) THEN [followed EXCEPT ![l.id].match[m] = Max(@, index)] ELSE followed
    /\ step' = <<"Replicate", l.id, m, index>>
    /\ UNCHANGED <<leaders, gone, epoch>>

\* A leader counts its own disk only if that leader is a voter.
Rule9_CountsAsAnyMember(l, holders) == IsQuorum(holders, InUse(l.id, Config(l.log)))
Rule2_OwnTerm(l, index) == l.log[index].term = l.term

Commit(l, index) ==
    /\ Leads(l)
    /\ index \in (l.commit + 1)..Len(l.log)
    /\ Rule2_OwnTerm(l, index)
    /\ Rule9_CountsAsAnyMember(l, {m \in Member : memory[l.id].match[m] >= index})
    /\ Update(l, [l EXCEPT !.commit = index])
    /\ step' = <<"Commit", l.id, index>>
    /\ UNCHANGED <<disk, memory, gone, epoch>>

\* The next two writes reach the disk before the leader's term does. A crash can come in between.
ReplaceLog(m, log) ==
    /\ disk' = [disk EXCEPT ![m].log = log]
    /\ memory' = [memory EXCEPT ![m] = Follower]
    /\ UNCHANGED <<leaders, gone, epoch>>

Truncate(l, m) ==
    LET common == Common(disk[m].log, l.log) IN
    /\ disk[m].term <= l.term
    /\ common < Min(Len(disk[m].log), Len(l.log))
    /\ ReplaceLog(m, Prefix(disk[m].log, common))
    /\ step' = <<"Truncate", l.id, m>>

\* A snapshot stands for a committed prefix of the log.
InstallSnapshot(l, m, index) ==
    /\ index \in 1..l.commit
    /\ ~Agree(disk[m].log, l.log, index)
    /\ ReplaceLog(m, Prefix(l.log, index))
    /\ step' = <<"InstallSnapshot", l.id, m, index>>

-----------------------------------------------------------------------------
(* Membership. The operator keeps no state, so a new operator resumes from the leader's
   configuration. The calls of a crashed operator can still arrive. A call may therefore
   have any epoch so far, and may rest on any earlier configuration. *)

Calls(l) == [epoch : 1..epoch, expected : ConfigIndexes(l.log)]

Rule5_OwnTermCommitted(l) == l.commit > 0
Rule5_ConfigCommitted(l) ==
    LET index == ConfigIndex(l.log)
    IN {k \in leaders : k.term <= l.term /\ k.commit >= index /\ Agree(k.log, l.log, index)} # {}
Rule5_NotJoint(l) == ~IsJoint(Config(l.log))
Rule5_ExpectedIndex(l, call) == call.expected = ConfigIndex(l.log)
Rule5_CurrentEpoch(l, call) == call.epoch >= Config(l.log).call.epoch
Rule7_CaughtUp(l, learners) == learners \subseteq memory[l.id].caughtUp

Admits(l, call) ==
    /\ Mode # "unsafe-early-vote"
    /\ Leads(l)
    /\ Rule5_OwnTermCommitted(l)
    /\ Rule5_ExpectedIndex(l, call)
    /\ Rule5_CurrentEpoch(l, call)
    /\ Rule5_ConfigCommitted(l)

AppendConfig(l, call, config) ==
    /\ AppendEntry(l, [config EXCEPT !.term = l.term, !.call = call])
    /\ memory' = [memory EXCEPT ![l.id].caughtUp = @ \cap config.learners]
    /\ UNCHANGED <<disk, gone, epoch>>

\* Step 1: the member receives the log, but counts towards no majority.
AddLearner(l, call, m) ==
    /\ Admits(l, call) /\ Rule5_NotJoint(l)
    /\ m \notin AllMembers(Config(l.log))
    /\ AppendConfig(l, call, [Config(l.log) EXCEPT !.learners = @ \cup {m}])
    /\ step' = <<"AddLearner", l.id, m>>

\* Step 2: the leader sees that the learner has nearly the whole log on its disk.
CatchUp(l, m) ==
    /\ Leads(l)
    /\ m \in Config(l.log).learners
    /\ memory[l.id].match[m] >= Max(1, Len(l.log) - Lag)
    /\ memory' = [memory EXCEPT ![l.id].caughtUp = @ \cup {m}]
    /\ step' = <<"CatchUp", l.id, m>>
    /\ UNCHANGED <<disk, leaders, gone, epoch>>

ChangeVoters(l, call, voters, outgoing) ==
    LET old == Config(l.log) IN
    /\ Admits(l, call) /\ Rule5_NotJoint(l)
    /\ voters \notin {{}, old.voters}
    /\ voters \subseteq old.voters \cup old.learners
    /\ Rule7_CaughtUp(l, voters \ old.voters)
    /\ AppendConfig(l, call, [old EXCEPT !.voters = voters, !.outgoing = outgoing, !.learners = @ \ voters])

\* Step 3: from C(old) to C(old,new).
EnterJoint(l, call, voters) ==
    /\ Mode # "unsafe-no-joint"
    /\ ChangeVoters(l, call, voters, Config(l.log).voters)
    /\ step' = <<"EnterJoint", l.id, voters>>

\* Step 4: from C(old,new) to C(new).
CommitNew(l, call) ==
    /\ Admits(l, call)
    /\ IsJoint(Config(l.log))
    /\ AppendConfig(l, call, [Config(l.log) EXCEPT !.outgoing = {}])
    /\ step' = <<"CommitNew", l.id>>

\* Step 5: a member learns that the committed configuration at the index excludes it.
LeaveJoint(l, m, index) ==
    /\ m \notin gone
    /\ index \in 1..l.commit /\ l.log[index].kind = "config"
    /\ m \notin AllMembers(l.log[index])
    /\ \E earlier \in ConfigIndexes(Prefix(l.log, index)) : m \in AllMembers(l.log[earlier])
    /\ ConfigIndex(disk[m].log) <= index
    /\ gone' = gone \cup {m}
    /\ memory' = [memory EXCEPT ![m] = Follower]
    /\ step' = <<"LeaveJoint", l.id, m>>
    /\ UNCHANGED <<disk, leaders, epoch>>

\* Cancels a change before step 3.
RemoveLearner(l, call, m) ==
    /\ Admits(l, call) /\ Rule5_NotJoint(l)
    /\ m \in Config(l.log).learners
    /\ AppendConfig(l, call, [Config(l.log) EXCEPT !.learners = @ \ {m}])
    /\ step' = <<"RemoveLearner", l.id, m>>

\* make bug1: each member is given the new voters directly, and a blank member votes at once.
Impose(m, voters) ==
    /\ Mode = "unsafe-early-vote"
    /\ disk' = [disk EXCEPT ![m].imposed = voters]
    /\ step' = <<"Impose", m, voters>>
    /\ UNCHANGED <<memory, leaders, gone, epoch>>

\* make bug2: from C(old) straight to C(new).
SkipJoint(l, call, voters) ==
    /\ Mode = "unsafe-no-joint"
    /\ ChangeVoters(l, call, voters, {})
    /\ step' = <<"SkipJoint", l.id, voters>>

\* The calls with which the operator moves towards the voters that the user wants.
Reconcile(l, goal) ==
    \E call \in {c \in Calls(l) : Admits(l, c)} :
        \/ \E m \in goal : AddLearner(l, call, m)
        \/ EnterJoint(l, call, goal)
        \/ SkipJoint(l, call, goal)
        \/ CommitNew(l, call)

-----------------------------------------------------------------------------
(* Faults. *)

Restart(m) ==
    /\ memory' = [memory EXCEPT ![m] = Follower]
    /\ step' = <<"Restart", m>>
    /\ UNCHANGED <<disk, leaders, gone, epoch>>

\* By rule 10, the pod returns with a new incarnation, which is another element of Member.
\* make bug3: the pod returns as the same member.
Wipe(m) ==
    /\ disk' = [disk EXCEPT ![m] = BlankDisk]
    /\ memory' = [memory EXCEPT ![m] = Follower]
    /\ gone' = IF Mode = "unsafe-identity-reuse" THEN gone \ {m} ELSE gone \cup {m}
    /\ step' = <<"Wipe", m>>
    /\ UNCHANGED <<leaders, epoch>>

RestartOperator ==
    /\ epoch' = epoch + 1
    /\ step' = <<"RestartOperator">>
    /\ UNCHANGED <<disk, memory, leaders, gone>>

-----------------------------------------------------------------------------

\* The indexes that a member has not acknowledged. Repeating Replicate would change nothing.
News(l, m) ==
    IF disk[m].term > l.term THEN {}
    ELSE IF disk[m].term < l.term \/ memory[m].role = "candidate" THEN DOMAIN l.log
    ELSE IF Leads(l) THEN (memory[l.id].match[m] + 1)..Len(l.log)
    ELSE (Common(disk[m].log, l.log) + 1)..Len(l.log)

Voting == \E c \in Member : memory[c].role = "candidate" /\ (BecomeLeader(c) \/ \E m \in Member : Vote(m, c))

Counting(l) ==
    /\ Leads(l)
    /\ \/ \E index \in (l.commit + 1)..Len(l.log) : Commit(l, index)
       \/ \E m \in Config(l.log).learners \ memory[l.id].caughtUp : CatchUp(l, m)

Progress ==
    \/ Voting
    \/ \E l \in leaders :
        \/ Counting(l)
        \/ \E m \in Recipients(l) : \E index \in News(l, m) : Replicate(l, m, index)
        \/ \E index \in ConfigIndexes(Prefix(l.log, l.commit)) \ {1} :
            \E m \in Member \ AllMembers(l.log[index]) : LeaveJoint(l, m, index)

Fault ==
    \/ RestartOperator
    \/ \E m \in Member : Restart(m) \/ Wipe(m)
    \/ \E l \in leaders, m \in Member \ gone :
        \/ Truncate(l, m)
        \/ \E index \in DOMAIN l.log : InstallSnapshot(l, m, index)
        \/ \E call \in Calls(l) : RemoveLearner(l, call, m)

Next ==
    \/ Progress
    \/ Fault
    \/ \E m \in Member, term \in Nat : Campaign(m, term)
    \/ \E l \in leaders : Write(l) \/ \E m \in Member : TransferLeader(l, m)
    \/ \E goal \in SUBSET Member :
        \/ \E l \in leaders : Reconcile(l, goal)
        \/ \E m \in goal : Impose(m, goal)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* Invariants. *)

Committed(l) == Prefix(l.log, l.commit)
IsPrefix(a, b) == Len(a) <= Len(b) /\ a = Prefix(b, Len(a))

\* Each configuration entry that a leader has appended in its own term.
ForEachChange(Holds(_, _)) ==
    \A l \in leaders : \A index \in ConfigIndexes(l.log) : l.log[index].term = l.term => Holds(l, index)

\* A leader has every entry that was committed in an earlier term (rules 2 and 6).
LeaderCompleteness == \A a, b \in leaders : a.term < b.term => IsPrefix(Committed(a), b.log)

\* A term has at most one leader (rule 3), and only up-to-date candidates win.
ElectionSafety == Cardinality({l.term : l \in leaders}) = Cardinality(leaders) /\ LeaderCompleteness

\* Two logs with the same term at an index are equal up to that index.
LogMatching ==
    \A l \in leaders, log \in {disk[m].log : m \in Member} \cup {k.log : k \in leaders} :
        IsPrefix(Prefix(log, Common(log, l.log)), l.log)

\* No two different entries are committed at one index.
StateMachineSafety == \A a, b \in leaders : a.commit <= b.commit => IsPrefix(Committed(a), b.log)

\* The voters change only by a joint entry. Once committed, both majorities hold it (rule 6).
JointConsensus ==
    ForEachChange(LAMBDA l, index :
        LET old == ConfigAt(l.log, index - 1).voters
            new == l.log[index].voters
            holders == gone \cup {m \in Member : Agree(disk[m].log, l.log, index)}
        IN old # new => /\ l.log[index].outgoing = old
                        /\ index <= l.commit => IsMajority(holders, old) /\ IsMajority(holders, new))

\* A new voter was a learner, and had stored the log up to its own addition, less the lag (rule 7).
ReadinessGating ==
    ForEachChange(LAMBDA l, index :
        LET old == ConfigAt(l.log, index - 1) IN
        \A m \in l.log[index].voters \ (old.voters \cup gone) :
            /\ m \in old.learners
            /\ \E added \in ConfigIndexes(Prefix(l.log, index)) :
                m \in l.log[added].learners /\ Agree(disk[m].log, l.log, Max(1, added - Lag)))

\* No commit rolls the configuration back, and the changes of two operators never interleave (rule 5).
MonotonicConfigurationIndex ==
    /\ \A a, b \in leaders :
        a.term < b.term /\ b.commit > 0 => ConfigIndexAt(a.log, a.commit) <= ConfigIndexAt(b.log, b.commit)
    /\ ForEachChange(LAMBDA l, index :
        /\ l.log[index].call.expected = ConfigIndexAt(l.log, index - 1)
        /\ l.log[index].call.epoch >= ConfigAt(l.log, index - 1).call.epoch)

\* A configuration follows a committed one, and only C(new) follows C(old,new) (rule 5).
OneReconfigurationInFlight ==
    ForEachChange(LAMBDA l, index :
        LET before == ConfigIndexAt(l.log, index - 1) IN
        /\ \E k \in leaders : k.commit >= before /\ Agree(k.log, l.log, before)
        /\ IsJoint(l.log[before]) => ~IsJoint(l.log[index]) /\ l.log[index].voters = l.log[before].voters)
=============================================================================
