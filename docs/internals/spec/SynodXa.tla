------------------------------ MODULE SynodXa ------------------------------
(***************************************************************************)
(* The fence between a coordinator that may stall and the survivors that   *)
(* finish its XA transaction: DecisionLog, GuardedResource, Recovery and   *)
(* Housekeeper of synod-xa. The store is one linearizable variable. There  *)
(* is no clock: the lease may expire at any moment, and any process may    *)
(* stall between any two of its steps.                                     *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS
  Branches,
  Sticky,     \* branches in MariaDB: only their own connection can finish them, until it closes
  Survivors,
  Mut         \* rules to break

VARIABLES
  key,        \* the owner key: "new", "live" or "gone"
  rec,        \* each branch's record: "none", "commit" or "finished"
  purged,     \* a finished record was purged
  kept,       \* branches whose purged record has left a permanent key
  restored,   \* the cluster was rebuilt, or restored from a backup that has no records
  db,         \* each branch: "working", "prepared", "committed" or "aborted"
  open,       \* branches whose connection is open
  pc,         \* the owner's step
  sent,       \* the decision is on its way to the store
  told,       \* what the application was told
  round       \* the round of each survivor's recovery of each branch

store == <<key, rec, purged, kept, restored>>
owner == <<pc, sent, told>>
vars == <<store, db, open, owner, round>>

\* A scan may miss these branches unnoticed, for example because it reaches another database.
Hidden == Branches \ Sticky

Workers == Survivors \X Branches
Idle == [step |-> "idle", listed |-> FALSE, fenced |-> FALSE, rec |-> "none"]

Init ==
  /\ key = "new" /\ rec = [b \in Branches |-> "none"] /\ purged = FALSE /\ kept = {} /\ restored = FALSE
  /\ db = [b \in Branches |-> "working"] /\ open = Branches
  /\ pc = "new" /\ sent = FALSE /\ told = "nothing"
  /\ round = [w \in Workers |-> Idle]

\* A commit or rollback of a branch that is not prepared fails, and changes nothing.
End(b, how) == db' = [db EXCEPT ![b] = IF @ = "prepared" THEN how ELSE @]

-----------------------------------------------------------------------------
\* The owner.

Register ==
  /\ pc = "new" /\ ~restored /\ key' = "live" /\ pc' = "prepare"
  /\ UNCHANGED <<rec, purged, kept, restored, db, open, sent, told, round>>

\* Even after the lease has expired: the owner may stall after it has checked the lease.
Prepare(b) ==
  /\ pc = "prepare" /\ db[b] = "working" /\ b \in open
  /\ db' = [db EXCEPT ![b] = "prepared"]
  /\ UNCHANGED <<store, open, owner, round>>

Conclude(outcome) == told' = outcome /\ pc' = "finish"

GiveUp == pc = "prepare" /\ Conclude("rollback") /\ UNCHANGED <<store, db, open, sent, round>>

\* Every branch has voted yes. It may have been rolled back since.
Send ==
  /\ pc = "prepare" /\ \A b \in Branches : db[b] # "working"
  /\ pc' = "wait" /\ sent' = TRUE
  /\ UNCHANGED <<store, db, open, told, round>>

\* The store applies the decision, however late. The owner may or may not get the response.
Apply ==
  /\ sent /\ sent' = FALSE
  /\ LET ok == key = "live" \/ "NoFence" \in Mut IN
       /\ rec' = IF ok THEN [b \in Branches |-> "commit"] ELSE rec
       /\ \/ pc = "wait" /\ Conclude(IF ok THEN "commit" ELSE "rollback")
          \/ UNCHANGED <<pc, told>>
  /\ UNCHANGED <<key, purged, kept, restored, db, open, round>>

\* The session has expired, so the outcome is unknown. The owner deletes its own key.
FenceSelf ==
  /\ pc = "wait"
  /\ IF "UnknownIsRollback" \in Mut THEN Conclude("rollback") ELSE pc' = "findOut" /\ UNCHANGED told
  /\ key' = IF Mut \cap {"NoSelfFence", "UnknownIsRollback"} = {} THEN "gone" ELSE key
  /\ UNCHANGED <<rec, purged, kept, restored, db, open, sent, round>>

FindOut ==
  /\ pc = "findOut"
  /\ Conclude(IF \E b \in Branches : rec[b] # "none" THEN "commit"
              ELSE IF restored \/ (purged /\ "NoPurgeMark" \notin Mut) THEN "unknown" ELSE "rollback")
  /\ UNCHANGED <<store, db, open, sent, round>>

\* The owner deletes the record only of a branch that it has committed itself.
Finish(b) ==
  /\ pc = "finish" /\ b \in open /\ told # "unknown" /\ db[b] = "prepared"
  /\ End(b, IF told = "commit" THEN "committed" ELSE "aborted")
  /\ rec' \in {rec} \cup IF told = "commit" THEN {[rec EXCEPT ![b] = "none"]} ELSE {}
  /\ UNCHANGED <<key, purged, kept, restored, open, owner, round>>

-----------------------------------------------------------------------------
\* Faults. A crash of the owner is a stall that never ends, with Expire and Disconnect.

Expire == key = "live" /\ key' = "gone" /\ UNCHANGED <<rec, purged, kept, restored, db, open, owner, round>>

\* The branch can then no longer be prepared, which is as good as a rollback.
Disconnect(b) == b \in open /\ open' = open \ {b} /\ UNCHANGED <<store, db, owner, round>>

Restore ==
  /\ ~restored /\ key # "new" /\ restored' = TRUE
  /\ key' = "gone" /\ rec' = [b \in Branches |-> "none"] /\ purged' = FALSE /\ kept' = {}
  /\ UNCHANGED <<db, open, owner, round>>

-----------------------------------------------------------------------------
\* A survivor's round: scan, read the table, act, scan again and drop the record.

Set(w, r) == round' = [round EXCEPT ![w] = r]
IsFenced == key # "live" \/ "RollbackLive" \in Mut
First == IF "ReadBeforeScan" \in Mut THEN "read" ELSE "scan"

Scan(w) ==
  /\ round[w].step = IF First = "scan" THEN "idle" ELSE "second"
  /\ Set(w, [round[w] EXCEPT !.listed = db[w[2]] = "prepared", !.step = IF First = "scan" THEN "second" ELSE "act"])
  /\ UNCHANGED <<store, db, open, owner>>

Read(w) ==
  /\ round[w].step = IF First = "read" THEN "idle" ELSE "second"
  /\ Set(w, [round[w] EXCEPT !.fenced = IsFenced, !.rec = rec[w[2]],
                             !.step = IF First = "read" THEN "second" ELSE "act"])
  /\ UNCHANGED <<store, db, open, owner>>

Act(w) ==
  LET r == round[w]
      b == w[2]
      fenced == IF "TwoReads" \in Mut THEN IsFenced ELSE r.fenced IN
  /\ r.step = "act"
  /\ IF ~r.listed \/ ~fenced \/ b \in Sticky \cap open THEN UNCHANGED db
     ELSE IF r.rec # "none" \/ b \in kept THEN End(b, "committed")
     ELSE IF restored /\ "IgnoreRestore" \notin Mut THEN UNCHANGED db
     ELSE End(b, "aborted")
  /\ Set(w, IF fenced /\ r.rec = "commit" THEN [Idle EXCEPT !.step = "drop"] ELSE Idle)
  /\ UNCHANGED <<store, open, owner>>

\* A branch that has ended stays so, so the scan and the write need not be two steps.
Drop(w) ==
  /\ round[w].step = "drop" /\ Set(w, Idle)
  /\ rec' = IF rec[w[2]] = "commit" /\ (db[w[2]] # "prepared" \/ w[2] \in Hidden \/ "TrustNota" \in Mut)
            THEN [rec EXCEPT ![w[2]] = IF "NoTombstone" \in Mut THEN "none" ELSE "finished"] ELSE rec
  /\ kept' = IF "NoTombstone" \in Mut /\ rec' # rec THEN kept \cup {w[2]} ELSE kept
  /\ UNCHANGED <<key, purged, restored, db, open, owner>>

Purge(b) ==
  /\ rec[b] = "finished" /\ rec' = [rec EXCEPT ![b] = "none"] /\ purged' = TRUE
  /\ kept' = IF "ForgetCommit" \in Mut THEN kept ELSE kept \cup {b}
  /\ UNCHANGED <<key, restored, db, open, owner, round>>

\* A process of a restored copy, or of the original, finds neither the owner's key nor a record in its own store.
Stranger(b) ==
  /\ "ForeignIsOurs" \in Mut /\ b \notin Sticky \cap open /\ End(b, "aborted")
  /\ UNCHANGED <<store, open, owner, round>>

Work(w) == Scan(w) \/ Read(w) \/ Act(w) \/ Drop(w)

Next ==
  \/ Register \/ GiveUp \/ Send \/ Apply \/ FenceSelf \/ FindOut \/ Expire \/ Restore
  \/ \E b \in Branches : Prepare(b) \/ Finish(b) \/ Disconnect(b) \/ Purge(b) \/ Stranger(b)
  \/ \E w \in Workers : Work(w)

Spec == Init /\ [][Next]_vars

\* The owner need never take another step. Its lease expires, its connections close, and the survivors keep working.
FairSpec ==
  /\ Spec /\ WF_vars(Expire)
  /\ \A b \in Branches : WF_vars(Disconnect(b))
  /\ \A w \in Workers : WF_vars(Work(w))

-----------------------------------------------------------------------------
Some(state) == \E b \in Branches : db[b] = state

Atomic == ~(Some("committed") /\ Some("aborted"))

Truthful == (told = "commit" => ~Some("aborted")) /\ (told = "rollback" => ~Some("committed"))

Reported == \A b \in Branches \ Hidden : rec[b] = "finished" => db[b] # "prepared"

NothingStaysInDoubt == <>[](restored \/ ~Some("prepared"))
=============================================================================
