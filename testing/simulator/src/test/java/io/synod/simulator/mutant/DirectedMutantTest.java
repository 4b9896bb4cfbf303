// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.simulator.run.FullDiskRuns;
import io.synod.simulator.run.LateEchoRun;
import io.synod.simulator.run.OldSnapshotsRun;
import io.synod.simulator.run.RareRuns;
import io.synod.simulator.run.ReturningPeerRun;
import io.synod.simulator.run.SnapshotRuns;

/** Breaks rules that random schedules rarely reach. Each has a directed run, whose first seed must kill the mutant. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class DirectedMutantTest
{
    private static final String MARKS = "replica/DecidedMarks.java";
    private static final String CURSOR = "role/PeerCursor.java";

    private static final List<MutantGroup> GROUPS = List.of(
        group(FullDiskRuns.RepeatedCrashes.class,
            Mutant.of("Slots that a restart has decided again wait for a regular mark", "10, V2", MARKS,
                " || markedThrough < foundThrough", "")),
        group(FullDiskRuns.CrashAfterBurst.class,
            Mutant.of("The last slots on a full disk wait for a regular mark", "10, V2", MARKS,
                "space.isLacking() || ", ""),
            Mutant.of("Decided marks may not use the change reserve", "10, V2", "journal/JournalTail.java",
                "reserveLength > limit;", "reserveLength + changeReserve(0) > limit;")),
        group(SnapshotRuns.PromisesFillDisk.class,
            Mutant.of("Promises use up the space for the mark of a snapshot", "11 V2", "journal/JournalTail.java",
                "return ensureSpace(recordLength, reserveLength / SNAPSHOT_PART);",
                "return ensureSpace(recordLength, 0);")),
        group(SnapshotRuns.HoleOnFullDisk.class,
            Mutant.of("A full member that retains nothing waits for the entries", "11 V2",
                "retention/RetentionManager.java", "return config.bytes() == 0 &&", "return config.bytes() < 0 &&")),
        group(SnapshotRuns.CrashAfterInstall.class,
            Mutant.of("A snapshot leaves the chain's first slot where it was", "2; SnapDrops", "role/Acceptor.java",
                "journal.dropThrough(slot);\n        chainFrom = Math.max(chainFrom, slot + 1);",
                "journal.dropThrough(slot);")),
        group(SnapshotRuns.TruncationAfterPromise.class,
            Mutant.of("A peer that has truncated a value is never sent its body", "4.1, V2", CURSOR,
                "needsBodies |= wanted == expectedSlot;", "")),
        group(SnapshotRuns.HopelessCandidate.class,
            Mutant.of("A member defers to a candidate that lacks truncated slots", "6, V1", "replica/Follower.java",
                "mayWin = !log.isTruncated(fromSlot);", "mayWin = true;")),
        group(ReturningPeerRun.class,
            Mutant.of("Slots that a returning peer has fetched count as proof of its stream", "13, V9", CURSOR,
                "wasDown = isInDoubt;", "wasDown = false;")
                .and("return wasDown && !isDown && ", "return wasDown && isDown && !isDown && "),
            Mutant.of("A former leader's fills flood the stream", "13, V13", "transport/BulkPacer.java",
                " && isWaiting)", ")")),
        group(RareRuns.DamagedVote.class,
            Mutant.of("An unreadable slot is voided without a quorum of intact members", "3.3; history 35",
                "role/Campaign.java",
                "if (recovered.isInDoubt(slot) &&",
                "if (slot < 0 &&")),
        group(RareRuns.LostHeaderOverVoidValue.class,
            Mutant.of("A lost header is filled from an older chain", "damage 3",
                "replica/Candidate.java", " || campaign.checkMixesChains()", "")),
        group(RareRuns.ChangeInSnapshot.class,
            Mutant.of("A snapshot omits the membership", "11, 10", "role/Learner.java",
                "        membership.load(state.membership(), state.slot());\n",
                "")),
        MutantGroup.of(RareRuns.RemovalBeforePowerLoss.class, List.of(
            Mutant.of("A removed member stops before the others know it durably", "V1", "replica/DecidedMarks.java",
                " && durablePosition >= membershipPosition;",
                ";")), 20),
        MutantGroup.of(RareRuns.SlowRival.class, List.of(
            Mutant.of("A new leader campaigns at once against its distant rival", "13, V14", "replica/MemberRole.java",
                "times.isMeasured(rival) && ",
                "rival < 0 && ")), 20),
        MutantGroup.of(RareRuns.StaleRequest.class, List.of(
            Mutant.of("A connection that began with a stale request refuses all later ones", "5, V3",
                "server/Connection.java", "!isAckDue() && requestId > ackedThrough + window", "false")), 20),
        group(LateEchoRun.class,
            Mutant.of("One late heartbeat fixes the length of a deferral", "6, V1", "replica/Replica.java",
                "elector.reviewDeferral(nowNs);", "")),
        group(OldSnapshotsRun.class,
            Mutant.of("A closing session counts only the requests whose sequences are remembered", "I13",
                "session/ProducerTable.java", "recent.skip(forgotten);", "")));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), GROUPS.toArray(MutantGroup[]::new));
    }

    private static MutantGroup group(final Class<?> run, final Mutant... mutants)
    {
        return MutantGroup.of(run, List.of(mutants), 1);
    }
}
