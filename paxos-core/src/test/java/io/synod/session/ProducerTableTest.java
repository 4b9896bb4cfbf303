// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Proposal;
import io.synod.session.ProducerClaim.Mode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class ProducerTableTest
{
    private static final long EXPIRY_NS = 100;
    private static final Claimant BILLING = new Claimant("billing", false);

    private final SessionTable sessions = new SessionTable(4, 8);
    private final ProducerTable producers = sessions.producers();
    private long slot;

    private static ProducerClaim claim(final String name, final Mode mode, final long epoch, final long instance)
    {
        return new ProducerClaim(name, mode, epoch, instance, 40, EXPIRY_NS);
    }

    private long open(final String name, final long timeNs)
    {
        return open(claim(name, Mode.NEXT, 2, 7), timeNs);
    }

    private long open(final ProducerClaim claim, final long timeNs)
    {
        final DirectBuffer state = producers.grant(claim, BILLING, timeNs).encode();
        final UnsafeBuffer body = new UnsafeBuffer(new byte[BatchDescriptor.OPEN_LENGTH + state.capacity()]);
        body.putBytes(BatchDescriptor.OPEN_LENGTH, state, 0, state.capacity());
        return decide(EntryKind.SESSION_OPEN, body, timeNs);
    }

    private void close(final long sessionId, final long timeNs)
    {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[2 * Long.BYTES]);
        body.putLong(0, sessionId);
        decide(EntryKind.SESSION_CLOSE, body, timeNs);
    }

    private long decide(final byte kind, final UnsafeBuffer body, final long timeNs)
    {
        sessions.onEntry(new Entry().slot(++slot).kind(kind).timeNs(timeNs).body(body, 0, body.capacity()));
        return slot;
    }

    @Test
    void aClaimNeedsTheEpochAndTheOwner()
    {
        open("a", 0);

        assertEquals(0, producers.judge(claim("a", Mode.NEXT, 3, 8), BILLING, 0));
        assertEquals(Proposal.STALE_EPOCH, producers.judge(claim("a", Mode.NEXT, 2, 8), BILLING, 0));
        assertEquals(0, producers.judge(claim("a", Mode.TAKE_OVER, 2, 8), BILLING, 0));
        assertEquals(Proposal.STALE_EPOCH, producers.judge(claim("a", Mode.TAKE_OVER, 1, 8), BILLING, 0));
        assertEquals(0, producers.judge(claim("a", Mode.RESUME, 2, 7), BILLING, 0));
        assertEquals(Proposal.STALE_EPOCH, producers.judge(claim("a", Mode.RESUME, 2, 8), BILLING, 0));
        assertEquals(Proposal.NOT_OWNER, producers.judge(claim("a", Mode.NEXT, 3, 8), new Claimant("other", false), 0));
    }

    @Test
    void onlyAHigherChosenEpochSetsTheStartOfANameWithoutNumbers()
    {
        close(open(new ProducerClaim("unused", Mode.TAKE_OVER, 2, 7, 0, EXPIRY_NS), 0), 0);
        close(open(new ProducerClaim("used", Mode.TAKE_OVER, 2, 7, 5, EXPIRY_NS), 0), 0);

        assertEquals(40, producers.grant(claim("unused", Mode.TAKE_OVER, 3, 8), BILLING, 0).lastNumber());
        assertEquals(0, producers.grant(claim("unused", Mode.TAKE_OVER, 2, 8), BILLING, 0).lastNumber());
        assertEquals(0, producers.grant(claim("unused", Mode.NEXT, 3, 8), BILLING, 0).lastNumber());
        assertEquals(5, producers.grant(claim("used", Mode.TAKE_OVER, 3, 8), BILLING, 0).lastNumber());
    }

    @Test
    void aNameExpiresOnlyAfterItsSessionHasClosed()
    {
        final long sessionId = open("a", 0);
        assertNotNull(producers.find("a", 1000));

        close(sessionId, 1000);

        assertEquals(0, producers.judge(claim("a", Mode.RESUME, 2, 7), BILLING, 1099));
        assertEquals(Proposal.PRODUCER_UNKNOWN, producers.judge(claim("a", Mode.RESUME, 2, 7), BILLING, 1100));
    }

    @Test
    void aFullTableTakesANewNameWhenOthersHaveExpired()
    {
        for (int i = 0; i < ProducerTable.MAX_PRODUCERS; i++)
        {
            close(open("name" + i, 0), i % 2);
        }
        assertEquals(Proposal.PRODUCER_LIMIT, producers.judge(claim("new", Mode.NEXT, 1, 1), BILLING, EXPIRY_NS - 1));
        assertEquals(0, producers.judge(claim("new", Mode.NEXT, 1, 1), BILLING, EXPIRY_NS));

        open("new", EXPIRY_NS);

        assertEquals(ProducerTable.MAX_PRODUCERS / 2 + 1, producers.size());
        assertNull(producers.find("name10", 0));
        assertNotNull(producers.find("name11", EXPIRY_NS));
    }

    @Test
    void theSequencesOfLongAppendsOutlastTheSessionsRing()
    {
        final long sessionId = open("a", 0);
        for (int request = 1; request <= 100; request++)
        {
            sessions.onCommand(sessionId, request, request + request / 20, 0);
        }
        final SessionTable leaders = new SessionTable(4, 8);
        leaders.copyFrom(sessions);
        sessions.copyFrom(leaders);

        close(sessionId, 0);

        for (int request = 1; request <= 100; request++)
        {
            assertEquals(request + request / 20, producers.find("a", 0).state().recent().sequenceOf(40 + request));
        }
    }

    @Test
    void theSequencesOfLongAppendsOutlastASnapshot()
    {
        final long sessionId = open("a", 0);
        for (int request = 1; request <= 100; request++)
        {
            sessions.onCommand(sessionId, request, request + request / 20, 0);
            final long digest = sessions.digest();
            final SessionsCopy copy = sessions.startCopy();
            assertTrue(copy.step());
            assertTrue(LogStateCheck.areSessions(copy.buffer()));
            sessions.load(copy.buffer());
            assertEquals(digest, sessions.digest());
        }

        close(sessionId, 0);

        for (int request = 1; request <= 100; request++)
        {
            assertEquals(request + request / 20, producers.find("a", 0).state().recent().sequenceOf(40 + request));
        }
    }

    @Test
    void aSessionFromAnOldSnapshotCountsTheRequestsWhoseSequencesAreForgotten()
    {
        final long sessionId = open("a", 0);
        // A snapshot without runs stores a producer as it was when its session opened.
        final DirectBuffer withoutRuns = producers.copy();
        for (int request = 1; request <= 100; request++)
        {
            sessions.onCommand(sessionId, request, request, 0);
        }
        producers.clear();
        producers.load(withoutRuns, 0);

        close(sessionId, 0);

        final RecentSequences recent = producers.find("a", 0).state().recent();
        assertEquals(140, recent.lastNumber());
        assertEquals(RecentSequences.UNKNOWN, recent.sequenceOf(132));
        assertEquals(93, recent.sequenceOf(133));
    }

    @Test
    void aSnapshotHasTheSameProducers()
    {
        close(open("b", 1), 2);
        final long sessionId = open("a", 3);
        final SessionsCopy copy = sessions.startCopy();
        assertTrue(copy.step());
        assertTrue(LogStateCheck.areSessions(copy.buffer()));
        final SessionTable loaded = new SessionTable(4, 8);

        loaded.load(copy.buffer());

        assertEquals(sessions.digest(), loaded.digest());
        assertEquals("a", loaded.producers().ofSession(sessionId).name());
        assertEquals(40, loaded.producers().find("b", 3).state().lastNumber());
    }
}
