// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in when state is acknowledged, and in the acceptor: {@code docs/internals/protocol.md} 1, 2 and 4. */
final class AcceptorMutants
{
    static final List<Mutant> ALL = List.of(
        // No message may acknowledge state before that state is durable.
        Mutant.of("A promise is sent before it is durable", "2, I6; history 1", "role/DurabilityGate.java",
            "if (to == memberId || !isPromiseDurable(promiseBallot))",
            "if (to == memberId)"),
        Mutant.of("An accept is acknowledged before the entry is durable", "2, I6; history 38",
        "role/DurabilityGate.java",
            "        deferredPosition = position;",
            "        deferredPosition = position; " +
                "acceptedBallot = ballot; acceptedThrough = through; isAcceptedDue = true;"),
        Mutant.of("An fsync releases responses that wait for a later fsync", "2, I6; history 39",
            "role/DurabilityGate.java",
            "while (head < tail && positions[(int)head & mask] <= position)",
            "while (head < tail)"),
        Mutant.of("A prepare is sent before the candidate's promise is durable", "1, 3.1; history 7",
            "replica/Candidate.java",
            "campaign.stage() == Campaign.Stage.PREPARING && log.gate.isPromiseDurable(campaign.ballot())",
            "campaign.stage() == Campaign.Stage.PREPARING"),
        Mutant.of("A promise is forgotten by a restart", "2, I2; history 1", "role/Acceptor.java",
            "        journal.replay(this);\n",
            "        journal.replay(this);\n        promisedBallot = chainBallot;\n"),
        Mutant.of("A restarted member reuses a ballot from before the restart", "1, I4; history 2",
            "replica/Candidate.java",
            "        noteBallot(log.acceptor.promisedBallot());\n        noteBallot(links.greatestBallot());\n",
            "        noteBallot(log.acceptor.chainBallot());\n"),

        // Promises.
        Mutant.of("An accept does not raise the promise", "4.2; history 4", "role/Acceptor.java",
            "promisedBallot = Math.max(promisedBallot, ballot);\n        if (ballot == chainBallot)",
            "if (ballot == chainBallot)"),
        Mutant.of("An accept below the promised ballot is stored", "4.2, I3; history 6", "replica/PeerInputs.java",
            "        if (!ignoresProposer(from, ballot) && !follower.nacks(from, ballot))\n        {\n" +
                "            memberRole.onHigherBallot(ballot);\n            follower.onAccept(",
            "        if (!ignoresProposer(from, ballot))\n        {\n" +
                "            memberRole.onHigherBallot(ballot);\n            follower.onAccept("),
        Mutant.of("A filled entry does not raise the promise", "4.6 CatchUpKeepsPromise", "role/Acceptor.java",
            "promisedBallot = Math.max(promisedBallot, ballot);\n        journal.place(slot);",
            "journal.place(slot);"),

        // The chain.
        Mutant.of("Recovered slots are adopted one by one", "4.3 NoAtomic; history 16", "role/Acceptor.java",
            "if (slot >= recoveryEnd)",
            "if (slot > Slot.NONE)"),
        Mutant.of("Entries above the recovery end are dropped even if they are known decided",
        "4.3 DropAll; history 17",
            "role/Acceptor.java",
            "journal.dropAbove(recoveryEnd, staged.ballot());",
            "journal.dropAbove(recoveryEnd, Long.MAX_VALUE);"),
        Mutant.of("Recovered slots are staged with a gap", "4.2; history 39", "role/StagedChain.java",
            "if (newBallot != ballot || slot != through + 1)",
            "if (newBallot != ballot)"),
        Mutant.of("A slot is accepted though slots before it are missing", "4.2; history 39", "role/Acceptor.java",
            "if (isKnown && slot == through + 1 || slot == streamFrom)",
            "if (isKnown && slot > through || slot == streamFrom)"),
        Mutant.of("A repeated stream sets the chain's end back", "4.2 ResetOnRestart; history 21",
            "role/Acceptor.java",
            "if (isKnown && slot <= through)",
            "if (isKnown && slot <= through && slot != streamFrom)")
            .and("if (slot > acceptedThrough + 1)", "if (slot != acceptedThrough + 1)")
            .and(
                "        journal.place(slot);\n        acceptedThrough = Math.max(acceptedThrough, slot);",
                "        journal.place(slot);\n        acceptedThrough = slot;"),
        Mutant.of("The chain's first slot falls back to that of an older stream", "4.2 FromFalls",
            "role/Acceptor.java",
            "            extendChain(slot);\n",
            "            extendChain(slot);\n            chainFrom = Math.min(chainFrom, streamFrom);\n"),
        Mutant.of("A stream that skips slots does not advance the chain's first slot", "2; history 14",
            "role/Acceptor.java",
            "            chainFrom = slot;\n",
            ""),
        Mutant.of("A fill does not replace an older local value", "4.6; history 40", "role/Acceptor.java",
            "if (hasValue(entry) && scratch.ballot() >= entry.ballot())",
            "if (journal.read(entry.slot(), scratch))"),
        Mutant.of("A value is accepted again by a member that does not have it", "4.1; history 17",
            "replica/Follower.java",
            "else if (fit == Acceptor.Fit.GAP || !acceptor.hasValue(entry))",
            "else if (fit == Acceptor.Fit.GAP)")
            .and("role/RecoveredSlots.java",
                "                holders[i] = MemberSet.EMPTY;\n",
                ""));

    private AcceptorMutants()
    {
    }
}
