------------------------------ MODULE SynodTxn ------------------------------
(***************************************************************************)
(* The commit protocol of the partitioned store: see ../transactions.md.   *)
(*                                                                         *)
(* Each partition is a log, so its steps are atomic and survive crashes.   *)
(* Messages between two logs arrive once and in order. There are two       *)
(* partitions with one key each, so Keys names both. A key's value is the  *)
(* transaction that wrote it, which stands for its revision.               *)
(*                                                                         *)
(* The ghost variable truth is a single store, to which each transaction   *)
(* is applied at the instant of its decision. A client can die, or a log   *)
(* lose its quorum, by never taking another step.                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANT Mut        \* the rules to break; {} is the real protocol

Keys == {"x", "y"}
Writers == {1, 2}
Reader == 3
Txns == Writers \cup {Reader}
Absent == 0
Initial == 9
Unread == 8

Plan(reads, puts, deletes) == [reads |-> reads, puts |-> puts, deletes |-> deletes]

Workloads == {
  \* write skew
  << Plan(Keys, {"x"}, {}), Plan(Keys, {"y"}, {}), Plan({"y"}, {}, {}) >>,
  \* a coin moves to x and back
  << Plan({}, {"x"}, {"y"}), Plan({}, {"y"}, {"x"}), Plan(Keys, {}, {}) >>,
  \* a write to a key that another transaction has only read
  << Plan(Keys, {"x"}, {}), Plan({}, {"y"}, {}), Plan(Keys, {}, {}) >>,
  \* one partition against two
  << Plan({"y"}, {"y"}, {}), Plan({"y"}, Keys, {}), Plan({"y"}, {}, {}) >> }

VARIABLES
  plan,       \* what each transaction does
  value,      \* by partition
  locks,      \* by partition: the prepared transactions
  channel,    \* by receiving partition; the sender is the other one
  got,        \* by transaction and key: what its client has read
  sentTo,     \* by writer: its coordinator, or "none"
  inFlight,   \* the writers whose command has not arrived
  record,     \* by writer, at its coordinator: "none", "pending", "committed" or "aborted"
  toldAbort,  \* the writers for which a client was told "aborted"
  unchecked,  \* the keys that the reader has not checked yet
  deleted,    \* the keys deleted since the reader read them
  truth,
  truths,     \* the values of truth since the reader began
  isSerial    \* whether each commit so far had read the truth

client == << got, sentTo, unchecked >>
vars == << plan, value, locks, channel, client, inFlight, record, toldAbort, deleted, truth, truths, isSerial >>

Other(k) == IF k = "x" THEN "y" ELSE "x"
Writes(t) == plan[t].puts \cup plan[t].deletes
Parts(t) == plan[t].reads \cup Writes(t)
After(t, k, old) == IF k \in plan[t].puts THEN t ELSE IF k \in plan[t].deletes THEN Absent ELSE old
HasRead(t) == \A k \in plan[t].reads : got[t][k] # Unread
IsWriteLocked(k) == \E u \in locks[k] : k \in Writes(u)

Init ==
  /\ plan \in Workloads
  /\ value = [k \in Keys |-> IF k = "x" THEN Absent ELSE Initial]
  /\ truth = value
  /\ locks = [k \in Keys |-> {}]
  /\ channel = [k \in Keys |-> << >>]
  /\ got = [t \in Txns |-> [k \in Keys |-> Unread]]
  /\ sentTo = [t \in Writers |-> "none"]
  /\ record = [t \in Writers |-> "none"]
  /\ unchecked = plan[Reader].reads
  /\ inFlight = {} /\ toldAbort = {} /\ deleted = {} /\ truths = {}
  /\ isSerial = TRUE

(* Participant.judge *)
Accepts(t, k) ==
  /\ \A u \in locks[k] :
       IF "NoReadLocks" \in Mut THEN k \notin Writes(u) ELSE k \notin Writes(u) /\ k \notin Writes(t)
  /\ k \in plan[t].reads /\ "NoValidation" \notin Mut => got[t][k] = value[k]

Apply(t, k) ==
  /\ value' = [value EXCEPT ![k] = After(t, k, @)]
  /\ deleted' = IF k \in plan[t].deletes /\ got[Reader][k] # Unread THEN deleted \cup {k} ELSE deleted

(* The instant at which a transaction takes effect. *)
TakeEffect(t) ==
  /\ truth' = [k \in Keys |-> After(t, k, truth[k])]
  /\ truths' = IF truths = {} THEN {} ELSE truths \cup {truth'}
  /\ isSerial' = (isSerial /\ \A k \in plan[t].reads : got[t][k] = truth[k])

NoEffect == UNCHANGED << value, deleted, truth, truths, isSerial >>

(* PartitionQueries.read *)
Read(t, k) ==
  /\ k \in plan[t].reads /\ got[t][k] = Unread
  /\ ~IsWriteLocked(k) \/ "ReadIgnoresLock" \in Mut
  /\ got' = [got EXCEPT ![t][k] = value[k]]
  /\ truths' = IF t = Reader THEN truths \cup {truth} ELSE truths
  /\ unchecked' = IF t = Reader /\ plan[t].reads = {k} THEN {} ELSE unchecked
  /\ UNCHANGED << plan, value, locks, channel, sentTo, inFlight, record, toldAbort, deleted, truth, isSerial >>

(* PartitionQueries.check. A reader whose check fails starts again, which is another behavior. *)
Check(k) ==
  /\ HasRead(Reader) /\ k \in unchecked
  /\ got[Reader][k] = value[k]
  /\ ~IsWriteLocked(k) \/ "CheckIgnoresLock" \in Mut
  /\ value[k] = Absent /\ "CheckIgnoresDeletion" \notin Mut => k \notin deleted
  /\ unchecked' = unchecked \ {k}
  /\ NoEffect /\ UNCHANGED << plan, locks, channel, got, sentTo, inFlight, record, toldAbort >>

(* Commit.send *)
Send(t, c) ==
  /\ HasRead(t) /\ sentTo[t] = "none" /\ c \in Writes(t)
  /\ sentTo' = [sentTo EXCEPT ![t] = c]
  /\ inFlight' = inFlight \cup {t}
  /\ NoEffect /\ UNCHANGED << plan, locks, channel, got, unchecked, record, toldAbort >>

(* Coordinator.onCommit. A rejection leaves no record. *)
OnCommit(t) ==
  LET c == sentTo[t] IN
  /\ t \in inFlight
  /\ inFlight' = inFlight \ {t}
  /\ UNCHANGED << plan, client, toldAbort >>
  /\ IF record[t] # "none" \/ ~Accepts(t, c) THEN NoEffect /\ UNCHANGED << locks, channel, record >>
     ELSE IF Parts(t) = {c}
     THEN /\ Apply(t, c) /\ TakeEffect(t)
          /\ record' = [record EXCEPT ![t] = "committed"]
          /\ UNCHANGED << locks, channel >>
     ELSE /\ locks' = [locks EXCEPT ![c] = @ \cup {t}]
          /\ record' = [record EXCEPT ![t] = "pending"]
          /\ channel' = [channel EXCEPT ![Other(c)] = Append(@, << "prepare", t >>)]
          /\ NoEffect

(* Coordinator.decide *)
Decide(t, c, outcome) ==
  /\ record' = [record EXCEPT ![t] = outcome]
  /\ locks' = [locks EXCEPT ![c] = @ \ {t}]
  /\ IF outcome = "committed" THEN Apply(t, c) /\ TakeEffect(t) ELSE NoEffect

(* PartitionMachine.onMessage *)
Receive(k) ==
  \E i \in IF "Reorder" \in Mut THEN DOMAIN channel[k] ELSE DOMAIN channel[k] \cap {1} :
  LET kind == channel[k][i][1]
      t == channel[k][i][2]
      rest == [channel EXCEPT ![k] = SubSeq(@, 1, i - 1) \o SubSeq(@, i + 1, Len(@))]
      Answer(what) == channel' = [rest EXCEPT ![Other(k)] = Append(@, << what, t >>)]
  IN
  /\ UNCHANGED << plan, client, inFlight, toldAbort >>
  /\ CASE kind = "prepare" ->
            /\ locks' = IF Accepts(t, k) THEN [locks EXCEPT ![k] = @ \cup {t}] ELSE locks
            /\ Answer(IF Accepts(t, k) THEN "yes" ELSE "no")
            /\ NoEffect /\ UNCHANGED record
       [] kind = "yes" /\ record[t] = "pending" -> Decide(t, k, "committed") /\ Answer("commit")
       [] kind = "no" /\ record[t] = "pending" -> Decide(t, k, "aborted") /\ channel' = rest
       [] kind \in {"commit", "abort"} /\ t \in locks[k] ->
            /\ locks' = [locks EXCEPT ![k] = @ \ {t}]
            /\ IF kind = "commit" THEN Apply(t, k) ELSE UNCHANGED << value, deleted >>
            /\ channel' = rest
            /\ UNCHANGED << record, truth, truths, isSerial >>
       [] OTHER -> channel' = rest /\ NoEffect /\ UNCHANGED << locks, record >>

(* Coordinator.abortOverdue, at any time. *)
TimeOut(t) ==
  /\ record[t] = "pending"
  /\ Decide(t, sentTo[t], "aborted")
  /\ channel' = [channel EXCEPT ![Other(sentTo[t])] = Append(@, << "abort", t >>)]
  /\ UNCHANGED << plan, client, inFlight, toldAbort >>

ParticipantGivesUp(t, k) ==
  /\ "ParticipantGivesUp" \in Mut /\ t \in locks[k] /\ k # sentTo[t]
  /\ locks' = [locks EXCEPT ![k] = @ \ {t}]
  /\ NoEffect /\ UNCHANGED << plan, channel, client, inFlight, record, toldAbort >>

(* Coordinator.resolve, for a transaction of which it has no record. *)
Resolve(t) ==
  /\ t \in inFlight /\ record[t] = "none" /\ t \notin toldAbort
  /\ toldAbort' = toldAbort \cup {t}
  /\ record' = IF "NoFence" \in Mut THEN record ELSE [record EXCEPT ![t] = "aborted"]
  /\ NoEffect /\ UNCHANGED << plan, locks, channel, client, inFlight >>

Next ==
  \/ \E t \in Txns, k \in Keys : Read(t, k)
  \/ \E k \in Keys : Check(k) \/ Receive(k)
  \/ \E t \in Writers : OnCommit(t) \/ TimeOut(t) \/ Resolve(t)
  \/ \E t \in Writers, k \in Keys : Send(t, k) \/ ParticipantGivesUp(t, k)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
(* The decision lies between a transaction's start and its response, so these two are strict serializability. *)
WritersSerial == isSerial
ReaderSerial == unchecked = {} => \E state \in truths : \A k \in plan[Reader].reads : got[Reader][k] = state[k]

(* Every partition has all committed writes and no others, except where a prepared write hides the key. *)
Atomic == \A k \in Keys : IsWriteLocked(k) \/ value[k] = truth[k]

AbortIsFinal == \A t \in toldAbort : record[t] # "committed"

(* Every behavior is finite, so this shows that locks are released without any step of a client. *)
NoLockRemains == (\A k \in Keys : channel[k] = << >>) => \A k \in Keys : locks[k] = {}
=============================================================================
