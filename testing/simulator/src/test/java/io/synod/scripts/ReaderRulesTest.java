// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;
import io.synod.protocol.Entry;
import io.synod.protocol.Proposal;
import io.synod.protocol.Rejection;
import io.synod.protocol.TaggedCommand;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.role.Limits;
import io.synod.session.Claimant;
import io.synod.session.NameReader;
import io.synod.session.SavedPositions;
import io.synod.simulator.mutant.TestScript;
import io.synod.testkit.DirectCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** How a leader checks what a reader has read: the filter of its name, and the position in its condition. */
public final class ReaderRulesTest
{
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int COMMANDS = 9;
    private static final DirectBuffer NAME = new UnsafeBuffer(new byte[]{'n'});
    private static final Claimant ANN = new Claimant("ann", false);
    private static final Claimant BOB = new Claimant("bob", false);

    private final DirectCluster cluster = new DirectCluster(
        IntStream.range(0, 3).mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(3))).toList());
    /** The time of each command, by its sequence. */
    private final long[] times = new long[COMMANDS + 1];
    private Replica leader;
    private long sessionId;
    private long requestId;

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(ReaderRulesTest.class);
    }

    @BeforeEach
    void appendCommands()
    {
        cluster.run(3 * SECOND_NS);
        leader = cluster.replica(cluster.leader());
        sessionId = leader.openSession();
        final Entry entry = new Entry();
        for (int sequence = 1; sequence <= COMMANDS; sequence++)
        {
            assertEquals(sequence, leader.offer(sessionId, ++requestId, NAME, 0, 1));
            cluster.run(SECOND_NS / 100);
            assertTrue(cluster.journal(cluster.leader()).readHeader(leader.decidedThrough(), entry));
            times[sequence] = entry.timeNs();
        }
    }

    private long finish(final LongSupplier request)
    {
        return finish(cluster, request);
    }

    /** Repeats a request as a member does for its client, and lets the result be decided. */
    private static long finish(final DirectCluster members, final LongSupplier request)
    {
        long result = Proposal.WINDOW_FULL;
        for (int i = 0; i < 5 && result == Proposal.WINDOW_FULL; i++)
        {
            result = request.getAsLong();
            members.run(SECOND_NS / 100);
        }
        return result;
    }

    private long save(final Claimant claimant, final long nextSequence, final long filterId)
    {
        return finish(() -> leader.savePosition(NAME, 0, 1, nextSequence, filtered(filterId), claimant));
    }

    private static NameReader filtered(final long filterId)
    {
        return new NameReader(filterId, NameReader.NO_ID, NameReader.NO_ID);
    }

    private long saveAs(final NameReader reader, final long nextSequence)
    {
        return finish(() -> leader.savePosition(NAME, 0, 1, nextSequence, reader, Claimant.ANONYMOUS));
    }

    private long appendUnlessAfter(final long sequence, final long timeNs)
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[1 + Long.BYTES + TaggedCommand.TRAILER_LENGTH]);
        command.putByte(0, (byte)'a');
        TaggedCommand.putTimedTrailer(command, 1, 1, TaggedCommand.UNLESS_SUBJECT_AFTER, sequence, timeNs);
        final DirectBuffer list = CommandList.of(command.byteArray());
        requestId++;
        return finish(() -> leader.offer(AppendRequest.of(sessionId, requestId, AppendRequest.TAGGED, list)));
    }

    @Test
    void aNameKeepsItsFirstFilterUntilItIsRemoved()
    {
        assertTrue(save(ANN, 2, SavedPositions.ANY_FILTER) > 0);
        assertEquals(Proposal.NOT_OWNER, save(BOB, 3, 8));
        assertTrue(save(ANN, 3, 7) > 0, "a name without a filter adopts one");
        assertEquals(Proposal.OTHER_FILTER, save(ANN, 9, 8));
        assertEquals(Proposal.NOT_OWNER, save(BOB, 9, 8));
        assertEquals(3, leader.positions().nextSequence(0));

        assertTrue(save(ANN, 4, SavedPositions.ANY_FILTER) > 0, "a client of 1.1.0 states no filter");
        final SavedPositions loaded = new SavedPositions();
        loaded.load(leader.positions().copy());
        assertEquals(7, loaded.filterId(0));

        assertTrue(save(ANN, 0, SavedPositions.ANY_FILTER) > 0);
        assertTrue(save(ANN, 4, 8) > 0);
        assertEquals(8, leader.positions().filterId(0));
    }

    @Test
    void aNewReaderFencesTheEarlierOne()
    {
        final NameReader earlier = new NameReader(7, 1, NameReader.NO_ID);
        final NameReader later = new NameReader(7, 2, 1);
        assertTrue(saveAs(earlier, 1) > 0);
        assertTrue(saveAs(earlier.established(), 3) > 0);
        assertEquals(Proposal.OTHER_FILTER, saveAs(new NameReader(8, 3, 1), 1));
        assertTrue(saveAs(earlier.established(), 4) > 0, "a refused reader takes nothing");

        assertTrue(leader.savePosition(NAME, 0, 1, 1, later, Claimant.ANONYMOUS) > 0);
        assertEquals(Proposal.OTHER_READER, saveAs(earlier.established(), 9));
        assertEquals(4, leader.positions().nextSequence(0));

        assertTrue(saveAs(later.established(), 5) > 0);
        assertTrue(saveAs(NameReader.NONE, 6) > 0, "a client of 1.1.0 states no reader");
        final SavedPositions loaded = new SavedPositions();
        loaded.load(leader.positions().copy());
        assertEquals(2, loaded.readerId(0));
    }

    @Test
    void theDelayedRequestOfACrashedReaderDoesNotTakeTheNameFromItsSuccessor()
    {
        final NameReader crashed = new NameReader(7, 2, 1);
        final NameReader successor = new NameReader(7, 3, NameReader.NO_ID);
        assertTrue(saveAs(new NameReader(7, 1, NameReader.NO_ID), 1) > 0);
        assertEquals(Proposal.OTHER_READER, saveAs(successor, 1));

        assertTrue(leader.savePosition(NAME, 0, 1, 1, successor.after(1), Claimant.ANONYMOUS) > 0);

        assertEquals(Proposal.OTHER_READER, saveAs(crashed, 1), "it arrives before the successor's entry is decided");
        assertTrue(saveAs(successor.after(1), 1) > 0, "the successor may repeat its request");
        assertTrue(saveAs(successor.established(), 2) > 0);
    }

    @Test
    void aNameWithoutAReaderAdoptsTheNextOneThatSaves()
    {
        assertTrue(saveAs(new NameReader(7, 1, 1), 2) > 0);
        assertEquals(Proposal.OTHER_READER, saveAs(new NameReader(7, 2, 2), 3));
    }

    @Test
    void aReaderTakesItsNameThoughTheWindowHasOnlyOneSlot()
    {
        final Limits limits = new Limits(1, 16L << 20, 2 << 20, 1 << 20, 1024, 64, 256, 1024);
        for (final Claimant claimant : List.of(Claimant.ANONYMOUS, ANN))
        {
            final DirectCluster narrow = new DirectCluster(IntStream.range(0, 3)
                .mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(3)).withLimits(limits)).toList());
            narrow.run(3 * SECOND_NS);
            final Replica replica = narrow.replica(narrow.leader());
            for (long id = 1; id <= 2; id++)
            {
                final NameReader reader = new NameReader(7, id, id - 1);
                assertTrue(finish(narrow, () -> replica.savePosition(NAME, 0, 1, 1, reader, claimant)) > 0);
                assertEquals(id, replica.positions().readerId(0));
                assertEquals(7, replica.positions().filterId(0));
            }
        }
    }

    @Test
    void ofTwoFiltersForANewNameOnlyTheFirstIsAccepted()
    {
        assertTrue(leader.savePosition(NAME, 0, 1, 1, filtered(7), Claimant.ANONYMOUS) > 0);
        assertEquals(Proposal.OTHER_FILTER, save(Claimant.ANONYMOUS, 1, 8));
    }

    @Test
    void aConditionFailsIfItsCommandHasAnotherTime()
    {
        for (int sequence = COMMANDS; sequence >= 1; sequence--)
        {
            assertEquals(
                Rejection.of(Rejection.BEYOND_END, COMMANDS), appendUnlessAfter(sequence, times[sequence] - 1));
        }
        assertEquals(COMMANDS + 1, appendUnlessAfter(3, times[3]));
        assertEquals(Rejection.of(Rejection.CONFLICT, COMMANDS + 1), appendUnlessAfter(COMMANDS, times[COMMANDS]));
    }

    @Test
    void nobodyHasReadTheOpenBatch()
    {
        assertEquals(COMMANDS + 1, leader.offer(sessionId, ++requestId, NAME, 0, 1));
        assertEquals(
            Rejection.of(Rejection.BEYOND_END, COMMANDS + 1), appendUnlessAfter(COMMANDS + 1, times[COMMANDS]));
    }
}
