// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/**
 * Mistakes with snapshots and truncation: {@code docs/internals/protocol.md}, and names of rules in
 * {@code docs/internals/spec}. For {@link ShortLogs}. Not here: a snapshot that is asked for from its beginning or of
 * the same peer each time, which only takes longer.
 */
final class RetentionMutants
{
    static final List<Mutant> ALL = List.of(
        // Installing a peer's snapshot.
        Mutant.of("A snapshot does not raise the promise", "CatchUpKeepsPromise", "role/Acceptor.java",
            "        promisedBallot = Math.max(promisedBallot, ballot);\n        staged.drop();\n",
            "        staged.drop();\n"),
        Mutant.of("Staged slots stay when a snapshot is installed", "SnapDrops", "role/Acceptor.java",
            "        staged.drop();\n        journal.dropThrough(slot);\n",
            "        journal.dropThrough(slot);\n"),
        Mutant.of("A snapshot drops the accepted entries above it", "SnapDrops", "role/Acceptor.java",
            "        journal.dropThrough(slot);\n        chainFrom = Math.max(chainFrom, slot + 1);\n" +
                "        acceptedThrough = Math.max(acceptedThrough, slot);\n",
            "        journal.dropThrough(slot);\n        journal.dropAbove(slot, Long.MAX_VALUE);\n" +
                "        chainFrom = slot + 1;\n        acceptedThrough = slot;\n"),
        Mutant.of("A snapshot leaves the chain's end where it was", "2; SnapDrops", "role/Acceptor.java",
            "        journal.dropThrough(slot);\n        chainFrom = Math.max(chainFrom, slot + 1);\n" +
                "        acceptedThrough = Math.max(acceptedThrough, slot);\n",
            "        journal.dropThrough(slot);\n        chainFrom = Math.max(chainFrom, slot + 1);\n"),
        Mutant.of("The sessions of a snapshot are not taken over", "5", "role/Learner.java",
            "        sessions.load(state.sessions());\n",
            ""),
        Mutant.of("The sessions of a snapshot are added to those that are there", "5", "session/SessionTable.java",
            "        Arrays.fill(ids, FREE);\n        Arrays.fill(sequences, null);\n" +
                "        openSessions = 0;\n        lastFound = 0;\n        copy = null;\n",
            ""),

        // What a snapshot may stand for.
        Mutant.of("A snapshot is used before its name is durable", "names; I10", "snapshot/SnapshotStore.java",
            "        forceNames(name);\n",
            ""),
        Mutant.of("A snapshot is used before its bytes are durable", "durable; I10", "snapshot/GrowingFile.java",
            "            force();\n            isOpen = false;\n",
            "            isOpen = false;\n"),

        // Truncation.
        Mutant.of("The log is truncated up to the newest snapshot", "I10", "retention/RetentionManager.java",
            "snapshots.get(SnapshotTaker.SNAPSHOTS_KEPT - 1).head().slot()",
            "snapshots.get(0).head().slot()"),
        Mutant.of("The log is truncated up to a single snapshot", "I10", "retention/RetentionManager.java",
            "if (snapshots.size() < SnapshotTaker.SNAPSHOTS_KEPT)",
            "if (snapshots.isEmpty())")
            .and("snapshots.get(SnapshotTaker.SNAPSHOTS_KEPT - 1).head().slot()",
                "snapshots.get(snapshots.size() - 1).head().slot()"),
        Mutant.of("A candidate skips slots that a promiser has truncated", "3.5 TruncIgnored", "role/Campaign.java",
            "if (firstSlotsKept[id] > fromSlot)",
            "if (firstSlotsKept[id] < 0)"),
        Mutant.of("A leader sends a peer slots that it has truncated", "4.6", "role/PeerCursor.java",
            " || nextSlot < journal.firstSlotKept())",
            ")"),

        // The state with which a shortened journal begins.
        Mutant.of("The state of the acceptor forgets where the chain begins", "2", "role/Acceptor.java",
            "        into.chain(promisedBallot, chainBallot, chainFrom, acceptedThrough);\n",
            "        into.chain(promisedBallot, chainBallot, 1, acceptedThrough);\n"),
        Mutant.of("The state of the acceptor forgets its chain", "2", "role/Acceptor.java",
            "        chainBallot = state.chainBallot();\n",
            ""),
        Mutant.of("The acceptor's state marks all its entries as decided", "2; history 15",
            "replica/DecidedMarks.java",
            "state.decided(decidedThrough, learner.lastTimeNs())",
            "state.decided(acceptor.acceptedThrough(), learner.lastTimeNs())"),
        Mutant.of("The state of the acceptor is written while recovered slots are staged", "2 NoAtomic",
            "role/Acceptor.java",
            "        return staged.isEmpty();\n",
            "        return true;\n"));

    /** Shows in few seeds. For {@code InstalledSnapshotTest}. */
    static final Mutant UNMOVED_CHAIN =
        Mutant.of("A snapshot leaves the chain's first slot where it was", "2; SnapDrops", "role/Acceptor.java",
            "        journal.dropThrough(slot);\n        chainFrom = Math.max(chainFrom, slot + 1);\n",
            "        journal.dropThrough(slot);\n");

    private RetentionMutants()
    {
    }
}
