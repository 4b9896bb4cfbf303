// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes with records that are damaged while a member runs: {@code docs/internals/damage.md}. For DecayRun. */
final class DecayMutants
{
    static final List<Mutant> ALL = List.of(
        Mutant.of("A repair defers an acknowledgement although the gate is full", "Verify",
            "replica/LocalLog.java", "gate.makeRoom();", ""),
        Mutant.of("A subscriber reads a short entry without verifying it", "D1", "journal/RecordVerifier.java",
            "            return matches(into);",
            "            return true;"),
        Mutant.of("The replica thread trusts its records forever", "D1", "journal/DamagedRecords.java",
            "return position >= trustedFrom && (",
            "return position >= 0 || ("),
        Mutant.of("A header is used without verifying its checksum", "D1", "journal/RecordVerifier.java",
            "== position && headerChecksum.matches(buffer, offset);",
            "== position;"),
        Mutant.of("A damaged entry is never fetched", "D2", "replica/EntryRepair.java",
            "return outbox.sendFetch(peer, slot, askedLimit) ? 1 : 0;",
            "return 0;"),
        Mutant.of("A repair always asks the same peer", "D2", "replica/EntryRepair.java",
            "MemberSet.nextInTurn(heard, peer)",
            "MemberSet.first(heard)"),
        Mutant.of("An entry whose header is lost is not appended again", "D2", "replica/EntryRepair.java",
            " && log.storeAgain(entry))",
            " && slot < 0)"),
        Mutant.of("The scan verifies no bodies", "D2", "journal/JournalScan.java",
            "if (!verifier.matches(entry))",
            "if (entry.slot() < 0)"),
        Mutant.of("A changed byte in a header is not corrected", "D3", "journal/DamagedRecords.java",
            "isCorrected = patcher.correctHeader(position);",
            "isCorrected = false;"),
        Mutant.of("A promise leaves out an entry whose header is lost", "damage 3", "role/PromiseStream.java",
            "scratch.ballot(Ballot.NONE).originBallot(Ballot.NONE).checksum(0);",
            "return;"));

    private DecayMutants()
    {
    }
}
