// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.util.List;

import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

import io.synod.memory.MemoryJournal;
import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MembershipDescriptor;
import io.synod.quorum.Membership;
import io.synod.quorum.Quorum;
import io.synod.replica.BackfillGap;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.session.LogState;
import io.synod.simulator.mutant.TestScript;
import io.synod.testkit.Entries;
import io.synod.testkit.RecordingOutbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member that has received a snapshot at slot 10, while its peers retain earlier entries. */
public final class BackfillTest
{
    private static final long BALLOT = Ballot.pack(1, 0);
    private static final LogState SNAPSHOT = new LogState(
        10, BALLOT, 1, 0, LogState.EMPTY.sessions(), LogState.EMPTY.positions(), LogState.EMPTY.membership());

    private final ReplicaConfig config =
        ReplicaConfig.defaults(1, new Membership(1, 0b0111, 0b0, Quorum.majority(3)));
    private final MemoryJournal journal = new MemoryJournal();
    private Replica replica = new Replica(config, journal, new RecordingOutbox());
    private long nowNs;
    /** The last slot that the peers have decided. */
    private long decidedThrough = 12;

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(BackfillTest.class);
    }

    /** Runs for some leader timeouts. Each peer retains from a slot on; -1 if it is down. */
    private boolean run(final int timeouts, final long firstOf0, final long firstOf2)
    {
        for (int step = 0; step <= 4 * timeouts; step++)
        {
            nowNs += config.timing().leaderTimeoutNs() / 4;
            replica.doWork(nowNs, nowNs);
            hear(0, firstOf0);
            hear(2, firstOf2);
            replica.onDurable(journal.tailPosition());
            if (replica.snapshots().installAfterBackfill(SNAPSHOT))
            {
                return true;
            }
        }
        return false;
    }

    private void hear(final int peer, final long firstSlotKept)
    {
        if (firstSlotKept >= 0)
        {
            replica.inbox().onHeartbeat(peer, new Heartbeat().links(BALLOT, BALLOT, -1L, true, true)
                .log(BALLOT, decidedThrough, decidedThrough).firstSlotKept(firstSlotKept));
        }
    }

    private void fill(final long fromSlot, final long throughSlot)
    {
        for (long slot = fromSlot; slot <= throughSlot; slot++)
        {
            replica.inbox().onFill(2, 12, Entries.noOp(slot, BALLOT));
        }
    }

    private void assertLog(final long firstSlot, final long decidedThrough)
    {
        assertEquals(List.of(firstSlot, decidedThrough), List.of(journal.firstSlotKept(), replica.decidedThrough()));
    }

    @Test
    void itKeepsAllThatAnyPeerRetains()
    {
        assertFalse(run(0, 7, 4));
        fill(4, 9);
        assertFalse(run(1, 7, 4));
        assertLog(4, 0);
        fill(10, 11);
        assertTrue(run(0, 7, 4));
        assertLog(4, 11);
    }

    @Test
    void itContinuesAfterARestart()
    {
        assertFalse(run(0, 4, 4));
        fill(4, 6);
        replica = new Replica(config, journal, new RecordingOutbox());
        assertFalse(run(1, 4, 4));
        fill(7, 10);
        assertTrue(run(0, 4, 4));
        assertLog(4, 10);
    }

    @Test
    void itKeepsACompleteCopyAfterARestartEvenIfThePeersHaveTruncatedIt()
    {
        assertFalse(run(1, 4, 4));
        fill(4, 10);
        replica = new Replica(config, journal, new RecordingOutbox());

        assertTrue(run(1, 11, 11));
        assertLog(4, 10);
    }

    @Test
    void itWaitsBrieflyForAPeerThatItHasNeverHeardAndReportsTheGap()
    {
        assertFalse(run(5, 7, -1));
        assertLog(1, 0);
        assertFalse(run(6, 7, -1));
        assertLog(7, 0);
        assertEquals(new BackfillGap(6, 0b100, false), replica.snapshots().pollGap());
        assertNull(replica.snapshots().pollGap());
    }

    /** Member 2, which alone retains slots 4 to 6, sends slot 4 and goes down. */
    private void loseThePeerThatRetainsMore()
    {
        assertFalse(run(0, 7, 4));
        fill(4, 4);
        assertFalse(run(300, 7, -1));
        assertLog(4, 0);
        assertEquals(0b100, replica.snapshots().awaitedPeers());
    }

    @Test
    void itWaitsForThePeerThatRetainsMoreUntilItReturns()
    {
        loseThePeerThatRetainsMore();
        assertFalse(run(0, 7, 4));
        fill(5, 10);
        assertTrue(run(0, 7, 4));
        assertLog(4, 10);
        assertEquals(0, replica.snapshots().awaitedPeers());
        assertNull(replica.snapshots().pollGap());
    }

    @Test
    void itWaitsForThatPeerBeforeItHasCopiedAnything()
    {
        assertFalse(run(0, 7, 4));
        assertFalse(run(300, 7, -1));
        assertLog(4, 0);
    }

    @Test
    void itKeepsWaitingAfterARestart()
    {
        loseThePeerThatRetainsMore();
        replica = new Replica(config, journal, new RecordingOutbox());
        assertFalse(run(300, 7, -1));
        assertLog(4, 0);
    }

    @Test
    void itStopsWaitingWhenThatPeerIsRemoved()
    {
        loseThePeerThatRetainsMore();
        accept(membership(13, 2, 0b1111));
        assertFalse(run(1, 7, -1));
        assertLog(4, 0);
        accept(membership(14, 3, 0b1011));
        assertFalse(run(1, 7, -1));
        assertLog(7, 0);
        assertEquals(new BackfillGap(6, 0b100, false), replica.snapshots().pollGap());
    }

    @Test
    void itStopsWaitingAfterAMembershipChangeThatItHasMissed()
    {
        loseThePeerThatRetainsMore();
        accept(Entries.noOp(13, BALLOT).epoch(2));
        assertFalse(run(1, 7, -1));
        assertLog(7, 0);
    }

    /** Passes an entry of the leader's stream, which starts at slot 13. */
    private void accept(final Entry entry)
    {
        replica.inbox().onAccept(0, BALLOT, 13, 0, 12, entry.checksum(new EntryChecksum().compute(entry)));
    }

    private static Entry membership(final long slot, final int epoch, final long voters)
    {
        final ExpandableArrayBuffer body = new ExpandableArrayBuffer();
        final int quorum = Long.bitCount(voters) / 2 + 1;
        int length = MembershipDescriptor.putHeader(body, 0, epoch, quorum, quorum, voters, 0);
        for (int i = 0; i < Long.bitCount(voters); i++)
        {
            length += MembershipDescriptor.putMember(body, length, 1, "");
        }
        return Entries.noOp(slot, BALLOT).kind(EntryKind.MEMBERSHIP).epoch(epoch - 1).body(body, 0, length);
    }

    @Test
    void itStopsWaitingWhenTheRetentionDeletesThoseSlots()
    {
        loseThePeerThatRetainsMore();
        assertFalse(run(0, 8, -1));
        assertLog(8, 0);
        assertEquals(new BackfillGap(7, 0b100, false), replica.snapshots().pollGap());
    }

    @Test
    void itStopsWaitingIfNoOtherMemberCanLead()
    {
        loseThePeerThatRetainsMore();
        decidedThrough = 9;
        assertFalse(run(11, 7, -1));
        assertLog(7, 0);
        assertEquals(new BackfillGap(6, 0b100, false), replica.snapshots().pollGap());
    }

    @Test
    void itGivesNothingUpWhileItIsCutOff()
    {
        assertFalse(run(0, 4, 4));
        fill(4, 6);
        assertFalse(run(300, -1, -1));
        assertLog(4, 0);
    }

    @Test
    void itSkipsWhatThePeersTruncateMeanwhile()
    {
        assertFalse(run(0, 4, 4));
        assertFalse(run(0, 8, 9));
        assertLog(8, 0);
        assertTrue(run(0, 11, 11));
        assertLog(11, 10);
    }

    @Test
    void itSkipsAnEntryThatNoPeerCanSend()
    {
        assertFalse(run(0, 4, 4));
        assertFalse(run(201, 4, 4));
        assertLog(5, 0);
        assertEquals(new BackfillGap(4, 0, true), replica.snapshots().pollGap());
    }

    @Test
    void itDoesNotSkipAnEntryThatAnUnreachablePeerRetains()
    {
        assertFalse(run(0, 4, 4));
        assertFalse(run(300, 4, -1));
        assertLog(4, 0);
    }

    @Test
    void itInstallsAtOnceIfNoPeerReportsWhatItRetains()
    {
        assertTrue(run(0, 0, 0));
        assertLog(11, 10);
    }
}
