---------------------------- MODULE SynodMembers ----------------------------
(***************************************************************************)
(* Memberships that change (protocol.md, section 11), in the manner of     *)
(* Synod.tla: an entry of the log names the next membership; the old       *)
(* members decide it and all before it, the new ones all behind it.        *)
(*                                                                         *)
(* Recovered slots are adopted in one step, and there are no crashes:      *)
(* Synod.tla has both. Who is asked for a promise or sent an entry does    *)
(* not matter here, whose vote counts for which slot does: so learners and *)
(* removed members are in. A lost member takes no more steps, and whoever  *)
(* takes its place is another element of Members.                          *)
(*                                                                         *)
(* Change names the memberships that follow each other, as <<voters, size  *)
(* of a phase-1 quorum, size of a phase-2 quorum>>.                        *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets, TLC

CONSTANTS a, b, c, d, e, Cmds, MaxBallot, MaxSlot, Change, Opt, Mut, NoOne

Memberships ==
  CASE Change = "replace"  -> << <<{a, b, c}, 2, 2>>, <<{a, b}, 2, 2>>, <<{a, b, d}, 2, 2>> >>
    [] Change = "grow"     -> << <<{a}, 1, 1>>, <<{a, b}, 2, 2>>, <<{a, b, c}, 2, 2>> >>
    [] Change = "shrink"   -> << <<{a, b, c}, 2, 2>>, <<{a, b}, 2, 2>>, <<{b}, 1, 1>> >>
    \* What Meets forbids.
    [] Change = "disjoint" -> << <<{a, b, c}, 2, 2>>, <<{a, d, e}, 2, 2>> >>

Members == UNION {Memberships[k][1] : k \in 1..Len(Memberships)}
Names   == 2..Len(Memberships)      \* a command that is a number names a membership
Voters(k) == Memberships[k][1]
Ballots == 1..MaxBallot
Slots   == 1..MaxSlot
NoVal   == <<0, NoOne>>             \* a value is <<originBallot, command>>
NoE     == <<0, NoVal>>             \* an entry is <<ballot, value>>
Max(x, y) == IF x > y THEN x ELSE y
Min(x, y) == IF x < y THEN x ELSE y
On(x)  == x \in Mut

\* Membership.meets, by the quorums themselves.
Quorums(k, size) == {Q \in SUBSET Voters(k) : Cardinality(Q) = size}
AllMeet(S, T) == \A Q \in S, R \in T : Q \cap R # {}
Meets(k) ==
  /\ AllMeet(Quorums(k, Memberships[k][2]), Quorums(k + 1, Memberships[k + 1][3]))
  /\ AllMeet(Quorums(k, Memberships[k][3]), Quorums(k + 1, Memberships[k + 1][2]))

VARIABLES
  promised, chain, log, decided,                   \* what a member keeps, as in Synod.tla
  phase, owner, promises, firstUndecided, recoveryEnd,   \* what the owner of a ballot knows
  leaderDecided, proposed,
  accepted,        \* [Ballots -> [Members -> slots stored in the chain of the ballot]]
  taken,           \* [Slots -> every value that anyone ever took to be decided]
  wiped            \* whether a directory was lost and its member went on: a mutation

vars == <<promised, chain, log, decided, phase, owner, promises, firstUndecided, recoveryEnd, leaderDecided,
          proposed, accepted, taken, wiped>>

NoChain == [b |-> 0, from |-> 1, thru |-> 0]
HasLed(n) == phase[n] \in {"lead", "ended"} /\ firstUndecided[n] > 0
Last(n) == firstUndecided[n] + Len(proposed[n]) - 1
Value(n, s) == proposed[n][s - firstUndecided[n] + 1]
Covers(n, s) == HasLed(n) /\ s >= firstUndecided[n] /\ s <= Last(n)

\* The membership in force behind slot s of a log.
RECURSIVE After(_, _)
After(values, s) == IF s = 0 THEN 1
                    ELSE IF values[s][2] \in Names THEN values[s][2] ELSE After(values, s - 1)
Own(m) == After([s \in Slots |-> log[m][s][2]], decided[m])

\* What a leader holds below its first undecided slot is decided, and stays.
RECURSIVE InChain(_, _)
InChain(n, s) == IF s < firstUndecided[n] THEN After([t \in Slots |-> log[owner[n]][t][2]], s)
                 ELSE IF Value(n, s)[2] \in Names THEN Value(n, s)[2] ELSE InChain(n, s - 1)
Of(n, s) == InChain(n, s - 1)

\* Votes for a slot count only if the membership that they are of is decided itself.
VotedIn(n, s) == Cardinality({m \in Voters(Of(n, s)) : s \in accepted[n][m]}) >= Memberships[Of(n, s)][3]
ChosenAt(n, s) == Covers(n, s) /\ \A t \in firstUndecided[n]..s : VotedIn(n, t)

Init ==
  /\ promised = [m \in Members |-> 0]
  /\ chain    = [m \in Members |-> NoChain]
  /\ log      = [m \in Members |-> [s \in Slots |-> NoE]]
  /\ decided  = [m \in Members |-> 0]
  /\ phase    = [n \in Ballots |-> "idle"]
  /\ owner    = [n \in Ballots |-> NoOne]
  /\ promises = [n \in Ballots |-> {}]
  /\ firstUndecided = [n \in Ballots |-> 0]
  /\ recoveryEnd    = [n \in Ballots |-> 0]
  /\ leaderDecided = [n \in Ballots |-> 0]
  /\ proposed = [n \in Ballots |-> <<>>]
  /\ accepted = [n \in Ballots |-> [m \in Members |-> {}]]
  /\ taken    = [s \in Slots |-> {}]
  /\ wiped    = FALSE

Roles(m) == {n \in Ballots : owner[n] = m /\ phase[n] \in {"campaign", "lead"}}
WithoutRole(m) == [n \in Ballots |-> IF n \in Roles(m) THEN "ended" ELSE phase[n]]
Forgotten(m)   == [n \in Ballots |-> IF n \in Roles(m) THEN {} ELSE promises[n]]

---------------------------------------------------------------------------
(* Phase 1 *)

Answer(m, from) ==
  [m |-> m, b |-> chain[m].b, thru |-> chain[m].thru,
   log |-> [s \in Slots |-> IF s >= from THEN log[m][s] ELSE NoE]]

Campaign(m, n) ==
  /\ owner[n] = NoOne /\ n > promised[m] /\ m \in Voters(Own(m))
  /\ \A o \in 1..(n - 1) : owner[o] # NoOne
  /\ "Lean" \in Opt => \A o \in 1..(n - 1) : phase[o] # "campaign"
  /\ promised' = [promised EXCEPT ![m] = n]
  /\ owner' = [owner EXCEPT ![n] = m]
  /\ phase' = [WithoutRole(m) EXCEPT ![n] = "campaign"]
  /\ promises' = [Forgotten(m) EXCEPT ![n] = {Answer(m, decided[m] + 1)}]
  /\ UNCHANGED <<chain, log, decided, firstUndecided, recoveryEnd, leaderDecided, proposed, accepted, taken, wiped>>

Promise(m, n) ==
  /\ phase[n] = "campaign" /\ owner[n] # m /\ n > promised[m]
  /\ promised' = [promised EXCEPT ![m] = n]
  /\ promises' = [Forgotten(m) EXCEPT ![n] = @ \cup {Answer(m, decided[owner[n]] + 1)}]
  /\ phase' = WithoutRole(m)
  /\ UNCHANGED <<chain, log, decided, owner, firstUndecided, recoveryEnd, leaderDecided, proposed, accepted,
                 taken, wiped>>

Source(Q) == CHOOSE p \in Q : \A q \in Q : q.b < p.b \/ (q.b = p.b /\ q.thru <= p.thru)
Best(Q, s) == (CHOOSE p \in Q : \A q \in Q : q.log[s][1] <= p.log[s][1]).log[s]

\* What a campaign finds up to its recovery end. If others follow a membership there, that is decided: the candidate
\* takes it and all before it, ends, and campaigns among the new members [FoundIsDecided]. Else it leads.
Recover(n) ==
  /\ phase[n] = "campaign" /\ promised[owner[n]] = n
  /\ \E Q \in (IF "Lean" \in Opt THEN {promises[n]} ELSE SUBSET promises[n]) :
       LET m     == owner[n]
           from  == decided[m] + 1
           top   == Max(Source(Q).thru, decided[m])
           found == {s \in from..(top - 1) : Best(Q, s)[2][2] \in Names}
           until == CHOOSE s \in found : \A t \in found : s <= t
       IN  /\ m \in {p.m : p \in Q}
           /\ Cardinality({p.m : p \in Q} \cap Voters(Own(m))) >= Memberships[Own(m)][2]
           /\ promises' = [promises EXCEPT ![n] = {}]
           /\ IF found = {} \/ On("FoundIsLed")
              THEN /\ phase' = [phase EXCEPT ![n] = "lead"]
                   /\ firstUndecided' = [firstUndecided EXCEPT ![n] = from]
                   /\ recoveryEnd' = [recoveryEnd EXCEPT ![n] = top]
                   /\ leaderDecided' = [leaderDecided EXCEPT ![n] = decided[m]]
                   /\ proposed' = [proposed EXCEPT ![n] = [i \in 1..(top + 1 - from) |-> Best(Q, from + i - 1)[2]]]
                   /\ UNCHANGED <<chain, log, decided, taken>>
              ELSE /\ phase' = [phase EXCEPT ![n] = "ended"]
                   /\ log' = [log EXCEPT ![m] = [s \in Slots |->
                                IF s \in from..until THEN Best(Q, s) ELSE log[m][s]]]
                   /\ decided' = [decided EXCEPT ![m] = until]
                   /\ chain' = [chain EXCEPT ![m].from = Max(@, until + 1), ![m].thru = Max(@, until)]
                   /\ taken' = [s \in Slots |-> IF s \in from..until THEN taken[s] \cup {Best(Q, s)[2]} ELSE taken[s]]
                   /\ UNCHANGED <<firstUndecided, recoveryEnd, leaderDecided, proposed>>
  /\ UNCHANGED <<promised, owner, accepted, wiped>>

---------------------------------------------------------------------------
(* Phase 2 *)

Commands(n) == {log[owner[n]][s][2][2] : s \in 1..(firstUndecided[n] - 1)}
               \cup {proposed[n][i][2] : i \in 1..Len(proposed[n])}

\* Nothing follows a membership that is not decided [NoStop].
Waits(n) == ~On("NoStop") /\ \E s \in (leaderDecided[n] + 1)..Last(n) : Value(n, s)[2] \in Names

Propose(n, x) ==
  /\ phase[n] = "lead" /\ Last(n) < MaxSlot /\ x \notin Commands(n) /\ ~Waits(n)
  /\ x \in Names =>
       LET k == InChain(n, Last(n)) IN x = k + 1 /\ owner[n] \in Voters(x) /\ (On("Apart") \/ Meets(k))
  /\ proposed' = [proposed EXCEPT ![n] = Append(@, <<n, x>>)]
  /\ UNCHANGED <<promised, chain, log, decided, phase, owner, promises, firstUndecided, recoveryEnd, leaderDecided,
                 accepted, taken, wiped>>

\* A stream of n begins at some decidedThrough + 1 of its leader, with all recovered slots, and goes on slot by slot.
Accept(m, n, from) ==
  LET isNext == chain[m].b = n /\ chain[m].thru < Last(n)
      first  == IF isNext THEN chain[m].thru + 1 ELSE from
      last   == IF isNext THEN first ELSE Max(from, recoveryEnd[n])
  IN
  /\ HasLed(n) /\ n >= promised[m] /\ last <= Last(n)
  /\ chain[m].b < n \/ (isNext /\ from = leaderDecided[n] + 1)
  /\ promised' = [promised EXCEPT ![m] = n]
  /\ chain' = [chain EXCEPT ![m] = [b |-> n, from |-> IF isNext THEN chain[m].from ELSE first, thru |-> last]]
  /\ log' = [log EXCEPT ![m] = [s \in Slots |->
               IF s \in first..last THEN <<n, Value(n, s)>>
               ELSE IF ~isNext /\ s > last /\ log[m][s][1] < n THEN NoE ELSE log[m][s]]]
  /\ accepted' = [accepted EXCEPT ![n][m] = @ \cup (first..last)]
  /\ phase' = IF n > promised[m] THEN WithoutRole(m) ELSE phase
  /\ promises' = IF n > promised[m] THEN Forgotten(m) ELSE promises
  /\ UNCHANGED <<decided, owner, firstUndecided, recoveryEnd, leaderDecided, proposed, taken, wiped>>

Decide(n) ==
  LET s == leaderDecided[n] + 1 IN
  /\ phase[n] = "lead" /\ s <= Last(n) /\ ChosenAt(n, s)
  /\ leaderDecided' = [leaderDecided EXCEPT ![n] = s]
  /\ taken' = [taken EXCEPT ![s] = @ \cup {Value(n, s)}]
  /\ UNCHANGED <<promised, chain, log, decided, phase, owner, promises, firstUndecided, recoveryEnd, proposed,
                 accepted, wiped>>

\* From the leader of its chain.
Learn(m) ==
  LET s == decided[m] + 1 IN
  /\ chain[m].b > 0 /\ s >= chain[m].from /\ s <= Min(leaderDecided[chain[m].b], chain[m].thru)
  /\ decided' = [decided EXCEPT ![m] = s]
  /\ taken' = [taken EXCEPT ![s] = @ \cup {log[m][s][2]}]
  /\ UNCHANGED <<promised, chain, log, phase, owner, promises, firstUndecided, recoveryEnd, leaderDecided, proposed,
                 accepted, wiped>>

\* From another member: a hole, a learner, or one that was admitted.
Fill(m, o) ==
  LET s == decided[m] + 1 IN
  /\ decided[o] >= s
  /\ decided' = [decided EXCEPT ![m] = s]
  /\ log' = [log EXCEPT ![m][s] = log[o][s]]
  /\ promised' = [promised EXCEPT ![m] = Max(@, log[o][s][1])]
  /\ chain' = [chain EXCEPT ![m].from = Max(@, s + 1), ![m].thru = Max(@, s)]
  /\ phase' = IF log[o][s][1] > promised[m] THEN WithoutRole(m) ELSE phase
  /\ promises' = IF log[o][s][1] > promised[m] THEN Forgotten(m) ELSE promises
  /\ taken' = [taken EXCEPT ![s] = @ \cup {log[o][s][2]}]
  /\ UNCHANGED <<owner, firstUndecided, recoveryEnd, leaderDecided, proposed, accepted, wiped>>

\* A mutation: the directory is lost, and the member goes on under its old name.
Wipe(m) ==
  /\ On("OldIdentity") /\ ~wiped /\ \A n \in Ballots : owner[n] # m
  /\ wiped' = TRUE
  /\ promised' = [promised EXCEPT ![m] = 0]
  /\ chain' = [chain EXCEPT ![m] = NoChain]
  /\ log' = [log EXCEPT ![m] = [s \in Slots |-> NoE]]
  /\ decided' = [decided EXCEPT ![m] = 0]
  /\ UNCHANGED <<phase, owner, promises, firstUndecided, recoveryEnd, leaderDecided, proposed, accepted, taken>>

Next ==
  \/ \E m \in Members, n \in Ballots : Campaign(m, n) \/ Promise(m, n)
  \/ \E n \in Ballots : Recover(n) \/ Decide(n)
  \/ \E n \in Ballots, x \in Cmds \cup Names : Propose(n, x)
  \/ \E m \in Members, n \in Ballots : HasLed(n) /\ \E from \in firstUndecided[n]..(leaderDecided[n] + 1) : Accept(m, n, from)
  \/ \E m \in Members : Learn(m) \/ Wipe(m)
  \/ \E m, o \in Members : m # o /\ Fill(m, o)

Spec == Init /\ [][Next]_vars

---------------------------------------------------------------------------
(* What must hold *)

Agreement == \A s \in Slots : Cardinality(taken[s]) <= 1
LaterProposesSame ==
  \A n, o \in Ballots : \A s \in Slots :
    (n < o /\ ChosenAt(n, s) /\ HasLed(o)) =>
      (s < firstUndecided[o] \/ (s <= Last(o) /\ Value(o, s) = Value(n, s)))
AtMostOnce == \A s, t \in Slots : s # t => \A v \in taken[s], w \in taken[t] : v[2] # w[2]
\* Whatever anyone takes to be decided was accepted by a quorum of the right members.
TakenIsChosen == \A s \in Slots : \A v \in taken[s] : \E n \in Ballots : ChosenAt(n, s) /\ Value(n, s) = v
KnownHeld == \A m \in Members : \A s \in 1..decided[m] : log[m][s][2] \in taken[s]
=============================================================================
