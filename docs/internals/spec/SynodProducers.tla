--------------------------- MODULE SynodProducers ---------------------------
(***************************************************************************)
(* Producers with a stable identity, and atomic appends, for one name.     *)
(* See ../producers.md.                                                    *)
(*                                                                         *)
(* Synod.tla shows that the decided log is a prefix of every later         *)
(* leader's chain. So here the log is one sequence with a decided prefix,  *)
(* and a failover cuts off any part of the rest. A message that was sent   *)
(* may arrive at any later time, any number of times, or never.            *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Instances,    \* the lives of the application; one that stops has crashed
    MaxNumber,
    MaxEpoch,
    MaxOpenings,  \* the sessions that the log may contain
    MaxFailovers,
    Mut           \* the rules to break

VARIABLES
    log,        \* the leader's chain
    decided,    \* the length of its decided prefix
    failovers,
    claims,     \* the OpenProducer messages
    appends,    \* the Append and AppendAtomic messages
    client

vars == <<log, decided, failovers, claims, appends, client>>

Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Slots(kind, through) == {s \in 1..through : log[s].kind = kind}

(* The session table after the first n entries. A session's id is the slot that opened it. *)
IsOpen(session, n) ==
    session \in Slots("open", n) /\ \A s \in Slots("close", n) : log[s].session # session
Holder(n) == IF Slots("open", n) = {} THEN 0 ELSE Max(Slots("open", n))
Requests(session, n) ==
    Max({0} \cup {log[s].request + log[s].count - 1 : s \in {b \in Slots("batch", n) : log[b].session = session}})
LastNumber(n) == IF Holder(n) = 0 THEN 0 ELSE log[Holder(n)].last + Requests(Holder(n), n)
Epoch(n) == IF Holder(n) = 0 THEN 0 ELSE log[Holder(n)].claim.epoch

Init ==
    /\ log = <<>> /\ decided = 0 /\ failovers = 0 /\ claims = {} /\ appends = {}
    /\ client = [i \in Instances |->
        [epoch |-> 1, nonce |-> 0, session |-> 0, hasOpened |-> FALSE, isFenced |-> FALSE,
         base |-> 0,     \* the last number before its session
         acked |-> 0,    \* the last number that it knows to be stored
         group |-> 0]]   \* the size of the append in flight, which follows acked

----------------------------------------------------------------------------
(* The leader: Leader.openProducer, ListOffers.offer and SessionWatch. *)

IsGranted(c, n) ==
    LET isOwn == Holder(n) # 0 /\ log[Holder(n)].claim.instance = c.instance /\ Epoch(n) = c.epoch
    IN  isOwn \/ IF c.isResume THEN "ResumeAny" \in Mut ELSE c.epoch > Epoch(n)

Close(session) == [kind |-> "close", session |-> session]

OpenProducer(c) ==
    LET n == Len(log)
        closing == IF IsOpen(Holder(n), n) /\ "NoClose" \notin Mut THEN <<Close(Holder(n))>> ELSE <<>>
        last == LastNumber(IF "DecidedLast" \in Mut THEN decided ELSE n)
    IN  /\ IsGranted(c, n)
        /\ Cardinality(Slots("open", n)) < MaxOpenings
        /\ log' = log \o closing \o <<[kind |-> "open", claim |-> c, last |-> last]>>
        /\ UNCHANGED <<decided, failovers, claims, appends, client>>

(* The leader never sees a number: it is in the entry only for the invariants. *)
Offer(m) ==
    LET Batch(skipped, count) ==
            [kind |-> "batch", session |-> m.session, request |-> m.request + skipped,
             number |-> m.number + skipped, count |-> count, remaining |-> m.count - skipped - count]
    IN  /\ IsOpen(m.session, Len(log))
        /\ m.request = Requests(m.session, Len(log)) + 1
        /\ log' = log \o IF "Split" \in Mut /\ m.count = 2 THEN <<Batch(0, 1), Batch(1, 1)>> ELSE <<Batch(0, m.count)>>
        /\ UNCHANGED <<decided, failovers, claims, appends, client>>

ExpireSession ==
    /\ IsOpen(Holder(Len(log)), Len(log))
    /\ log' = Append(log, Close(Holder(Len(log))))
    /\ UNCHANGED <<decided, failovers, claims, appends, client>>

Decide ==
    /\ decided < Len(log)
    /\ decided' = decided + 1
    /\ UNCHANGED <<log, failovers, claims, appends, client>>

Failover ==
    /\ failovers < MaxFailovers
    /\ \E kept \in decided..(Len(log) - 1) : log' = SubSeq(log, 1, kept)
    /\ failovers' = failovers + 1
    /\ UNCHANGED <<decided, claims, appends, client>>

----------------------------------------------------------------------------
(* A client: ClientCore and ProducerCore. Responses are about the decided prefix. *)

ClaimOf(i) == [instance |-> i, epoch |-> client[i].epoch, nonce |-> client[i].nonce, isResume |-> client[i].hasOpened]
IsClaiming(i) == client[i].session = 0 /\ ~client[i].isFenced
Becomes(i, c) == client' = [client EXCEPT ![i] = c] /\ UNCHANGED <<log, decided, failovers, claims>>
AppendOf(c) == [session |-> c.session, request |-> c.acked - c.base + 1, number |-> c.acked + 1, count |-> c.group]
Sends(i, c) == Becomes(i, c) /\ appends' = IF c.group = 0 THEN appends ELSE appends \cup {AppendOf(c)}

SendClaim(i) ==
    /\ IsClaiming(i)
    /\ claims' = claims \cup {ClaimOf(i)}
    /\ UNCHANGED <<log, decided, failovers, appends, client>>

OnOpened(i) ==
    /\ IsClaiming(i)
    /\ \E s \in Slots("open", IF "EarlyOpened" \in Mut THEN Len(log) ELSE decided) :
        LET c == client[i]
            resendsAll == "ResendStored" \in Mut /\ c.group > 0
            acked == IF resendsAll THEN c.acked ELSE log[s].last
        IN  /\ log[s].claim = ClaimOf(i)
            /\ Sends(i, [c EXCEPT !.session = s, !.hasOpened = TRUE, !.base = acked, !.acked = acked,
                                  !.group = IF acked > c.acked THEN 0 ELSE c.group])

OnRejected(i) ==
    LET c == client[i]
        n == IF "EarlyRejection" \in Mut THEN Len(log) ELSE decided
    IN  /\ IsClaiming(i) /\ ClaimOf(i) \in claims /\ ~IsGranted(ClaimOf(i), n)
        /\ c.hasOpened \/ Epoch(n) < MaxEpoch
        /\ Becomes(i, IF c.hasOpened THEN [c EXCEPT !.isFenced = TRUE] ELSE [c EXCEPT !.epoch = Epoch(n) + 1])
        /\ UNCHANGED appends

(* Numbers up to acked are duplicates, and are never sent. *)
Produce(i) ==
    /\ client[i].session # 0 /\ client[i].group = 0
    /\ \E count \in 1..2 :
        client[i].acked + count <= MaxNumber /\ Sends(i, [client[i] EXCEPT !.group = count])

OnAck(i) ==
    LET c == client[i]
    IN  /\ c.session # 0 /\ c.group > 0
        /\ Requests(c.session, decided) > c.acked - c.base
        /\ Becomes(i, [c EXCEPT !.acked = c.acked + c.group, !.group = 0])
        /\ UNCHANGED appends

OnSessionClosed(i) ==
    LET c == client[i]
    IN  /\ c.session \in 1..decided /\ ~IsOpen(c.session, decided)
        /\ Becomes(i, [c EXCEPT !.session = 0, !.nonce = c.nonce + 1])
        /\ UNCHANGED appends

Next ==
    \/ \E c \in claims : OpenProducer(c)
    \/ \E m \in appends : Offer(m)
    \/ ExpireSession \/ Decide \/ Failover
    \/ \E i \in Instances :
        SendClaim(i) \/ OnOpened(i) \/ OnRejected(i) \/ Produce(i) \/ OnAck(i) \/ OnSessionClosed(i)

Spec == Init /\ [][Next]_vars
Symmetry == {[i \in Instances |-> IF i = a THEN b ELSE IF i = b THEN a ELSE i] : a, b \in Instances}

----------------------------------------------------------------------------
Stored(n) == Max({0} \cup {log[s].number + log[s].count - 1 : s \in Slots("batch", n)})

(* The log has the numbers 1, 2, 3 and so on, each once. *)
OnceInOrder == \A s \in Slots("batch", decided) : log[s].number = Stored(s - 1) + 1

AckedIsStored == \A i \in Instances : client[i].acked <= Stored(decided)

(* Only the latest session appends, and epochs never fall. *)
Fencing ==
    /\ \A s \in Slots("batch", decided) : log[s].session = Holder(s)
    /\ \A s \in Slots("open", decided) : Epoch(s) >= Epoch(s - 1)

FencedIsReplaced == \A i \in Instances : client[i].isFenced => Epoch(decided) > client[i].epoch

(* The decided log never ends inside an atomic append. *)
Atomic == decided \in Slots("batch", decided) => log[decided].remaining = 0
=============================================================================
