// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.member.clients.StreamSharesTest;
import io.synod.scripts.BackfillTest;
import io.synod.scripts.BulkPacerTest;
import io.synod.scripts.ClusterClockTest;
import io.synod.scripts.HeldCommandsTest;
import io.synod.scripts.HistoryCheckTest;
import io.synod.scripts.InstalledSnapshotTest;
import io.synod.scripts.JournalReserveTest;
import io.synod.scripts.LostHeaderTest;
import io.synod.scripts.OverloadTest;
import io.synod.scripts.PeerCursorScript;
import io.synod.scripts.PeerGateTest;
import io.synod.scripts.RecordedJournalTest;

/** Breaks rules that unit tests check; see {@link TestScript}. */
@Tag("mutants-log")
@Tag("once")
@Tag("slow")
final class ScriptedMutantTest
{
    private static final String GATE = "member/peers/PeerGate.java";
    private static final String RECORDS = "member/peers/NodeRecords.java";
    private static final String HISTORY = "member/peers/StartHistory.java";
    private static final String MARKS = "peer-gate.md, marks";
    private static final String LEVEL = "peer-gate.md, feature level";

    private static final List<Mutant> GATES = List.of(
        Mutant.of("Votes pass before the peer's record is checked", MARKS, GATE, "return carriesNoVote();",
            "return true;"),
        Mutant.of("A mark is announced before the peer's record is checked", MARKS, GATE,
            "state.wantsAnswer ? 0 : records.mark()", "records.mark()"),
        Mutant.of("A record of another incarnation is checked", MARKS, GATE,
            "if (state.recordedDigest == records.digest)", "if (true)"),
        Mutant.of("Only the generation of a mark is compared", MARKS, HISTORY, "return (int)starts[i] == (int)other;",
            "return true;"),
        Mutant.of("A forgotten start counts as a foreign one", MARKS, HISTORY, "        return true;",
            "        return false;"),
        Mutant.of("A running member keeps its mark", MARKS, GATE, "records.onActive();", ""),
        Mutant.of("A peer's new start is saved late", MARKS, RECORDS, "(int)mark != (int)before", "false"),
        Mutant.of("A mark is announced before it is durable", MARKS, RECORDS, "next.write(directory);",
            "saved = next; next.write(directory);"),
        Mutant.of("An outdated directory may try another peer", MARKS, RECORDS, "save(savedNs);", ""),
        Mutant.of("A replacement inherits its predecessor's mark", MARKS, RECORDS, "peerMarks.set(peer, 0);", ""),
        Mutant.of("A restart forgets the level", LEVEL, RECORDS, "level.raiseTo(saved.level());", ""),
        Mutant.of("The level does not reach a peer", LEVEL, GATE, "records.level.raiseTo(state.featureLevel);", ""),
        Mutant.of("A restart forgets the peers' versions", LEVEL, RECORDS, "peer.id(), peer.version())",
            "peer.id(), 0)"),
        Mutant.of("A replacement inherits its predecessor's version", LEVEL, GATE,
            "isMember(peer, records.digestOf(peer)) ?", "true ?"),
        Mutant.of("An outdated membership raises the level", LEVEL, GATE, "state.epoch <= membership.epoch()", "true"),
        Mutant.of("A level is announced before all members are heard", LEVEL, GATE,
            "state.featureLevel = records.level.floor();", "state.featureLevel = records.level.get();"),
        Mutant.of("A member takes part beside one that is too old", LEVEL, GATE, "!isMajorityCurrent()", "false"),
        Mutant.of("A member that is too old stops the majority", LEVEL, GATE, "!isMajorityCurrent()", "true"),
        Mutant.of("A damaged frame stops a member", LEVEL, GATE, " && origin.isIntact(length)", ""),
        Mutant.of("A member below the level is heard", LEVEL, GATE, "if (isTooOld)", "if (false)"),
        Mutant.of("A member below the level still gets frames", LEVEL, GATE, "mute.accept(muted);", ""),
        Mutant.of("A doubt about the time does not reach a peer", "time.md", GATE,
            "state.doubtThroughNs = records.unchecked.throughNs();", "state.doubtThroughNs = 0;"));

    private static final String BACKFILL = "replica/Backfill.java";
    private static final String RETAINED = "protocol-truncation.md, backfill";

    private static final List<Mutant> BACKFILLS = List.of(
        Mutant.of("A snapshot replaces entries that a peer retains", RETAINED, BACKFILL,
            "final long first = firstAvailable();", "final long first = Long.MAX_VALUE;"),
        Mutant.of("A peer that is down is not waited for", RETAINED, BACKFILL,
            "hasAskedAll || timeouts >= ABSENT_TIMEOUTS ? first : next", "first"),
        Mutant.of("A member that is cut off gives its entries up", RETAINED, BACKFILL, " || isIsolated ||", " ||"),
        Mutant.of("A damaged entry is waited for forever", RETAINED, BACKFILL,
            "timeouts >= DAMAGED_TIMEOUTS ? next + 1 : next", "next"),
        Mutant.of("A restart ends the backfill", RETAINED, BACKFILL, "log.resumeBackfill();", ""));

    private static final Mutant RETURNING_PEER = Mutant.of(
        "Slots that a returning peer has fetched count as proof of its stream", "13, B4", "role/PeerCursor.java",
        "wasDown = isInDoubt;", "wasDown = false;")
        .and("return wasDown && !isDown && ", "return wasDown && isDown && !isDown && ");

    private static final Mutant FLOODED_RESTART = Mutant.of(
        "A peer that was down at the election gets a whole window when it starts", "13, B4", "role/PeerCursor.java",
        "nextSlot < slotLimit && times.isDown(peer, nowNs)", "nextSlot < 0");

    private static final Mutant MISSING_BODY = Mutant.of(
        "A peer that has truncated a value is never sent its body", "V2", "role/PeerCursor.java",
        "needsBodies |= wanted == expectedSlot;", "");

    private static final Mutant FLOODING_FILLS = Mutant.of(
        "A former leader's fills flood the stream", "13, B4", "transport/BulkPacer.java", " && isWaiting)", ")");

    private static final String COMMANDS = "member/membership/CommandHold.java";
    private static final String SEAL = "live-restore.md, converting";

    private static final List<Mutant> HOLDS = List.of(
        Mutant.of("A sealed log accepts commands", SEAL, COMMANDS, "isSealed || ", ""),
        Mutant.of("A seal is in effect while commands are undecided", SEAL, COMMANDS,
            " && acceptedThrough <= decidedThrough", ""),
        Mutant.of("A seal applies to a copy", SEAL, "spi/Seal.java", ".filter(Integer.toString(logId)::equals)", ""),
        Mutant.of("An unconfirmed replica accepts commands", "C8", COMMANDS, " || mayBeObsolete", ""),
        Mutant.of("A majority of old replicas confirms itself", "C8", COMMANDS, "heard == members",
            "2 * Long.bitCount(heard) > Long.bitCount(members)"));

    private static final String SHARES = "member/clients/StreamShares.java";
    private static final String TURNS = "many-logs-clients.md, subscriptions";

    private static final List<Mutant> UNFAIR_STREAMS = List.of(
        Mutant.of("The first sender takes all the room", TURNS, SHARES, "waiting > 0 &&", "false &&"),
        Mutant.of("A sender that was served still counts as waiting", TURNS, SHARES, "waiting -= isWaiting ? 1 : 0;",
            ""),
        Mutant.of("A brief rejection stops the other senders", TURNS, SHARES, "|| isGraceOver()", "|| true"),
        Mutant.of("A starved sender gets one frame in a round", TURNS, SHARES, "hasWaited |= isWaiting;", ""),
        Mutant.of("A sender that has gone is waited for forever", TURNS, SHARES, " && !areWaitingGone()", ""),
        Mutant.of("A sender that retries is taken to be gone", TURNS, SHARES, "hasYielded = false;", ""),
        Mutant.of("A feed with waiting commands falls asleep", TURNS, "feed/Feed.java",
            "sent > 0 ? sent : onBackPressure(nowNs, heartbeatNs)", "sent"),
        Mutant.of("A feed with a waiting heartbeat falls asleep", TURNS, "feed/Feed.java",
            "return onBackPressure(nowNs, heartbeatNs);", "return 0;"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(PeerGateTest.class, GATES, 1), MutantGroup.of(BackfillTest.class, BACKFILLS, 1),
            MutantGroup.of(HistoryCheckTest.class, HistoryMutants.OF_REPLICAS, 1),
            MutantGroup.of(RecordedJournalTest.class, HistoryMutants.OF_RECORDS, 1),
            MutantGroup.of(LostHeaderTest.class, LostHeaderMutants.ALL, 1),
            MutantGroup.of(HeldCommandsTest.class, HOLDS, 1),
            MutantGroup.of(ClusterClockTest.class, ClockMutants.OF_DOUBTS, 1),
            MutantGroup.of(OverloadTest.class, IdleMutants.OF_OVERLOAD, 1),
            MutantGroup.of(JournalReserveTest.class, List.of(FullDiskMutants.GREEDY_PROMISES), 1),
            MutantGroup.of(InstalledSnapshotTest.class, List.of(RetentionMutants.UNMOVED_CHAIN), 1),
            MutantGroup.of(PeerCursorScript.class, List.of(RETURNING_PEER, FLOODED_RESTART, MISSING_BODY), 1),
            MutantGroup.of(BulkPacerTest.class, List.of(FLOODING_FILLS), 1),
            MutantGroup.of(StreamSharesTest.class, UNFAIR_STREAMS, 1));
    }
}
