// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.junit.jupiter.api.Test;

import io.synod.feed.TruncatedLog;

import static io.synod.feed.TruncatedLog.LAST_SEQUENCE;
import static io.synod.feed.TruncatedLog.SLOTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A subscriber reads from members that truncate their logs, each its own. Entries are sent in parts. */
final class RemoteTruncationTest
{
    private static final long STEP_NS = 1_000_000L;
    private static final long TIMEOUT_NS = ClientTimes.defaults().memberTimeoutNs();
    private static final int ALL = 100;
    private static final int MOMENTS = 45;

    private long next;

    private SubscriberCore subscribe(final TruncatedMembers members, final long fromSequence)
    {
        next = fromSequence;
        return new SubscriberCore(members, ClientTimes.defaults(), fromSequence,
            (sequence, timeNs, sessionId, buffer, offset, length) ->
            {
                assertEquals(next, sequence);
                assertEquals(sequence, buffer.getLong(offset));
                next++;
            }, 0);
    }

    private void readOrBeTold(final TruncatedMembers members, final SubscriberCore core, final int room)
    {
        for (int i = 0; i < 200 && next <= LAST_SEQUENCE && !core.isTruncated(); i++)
        {
            members.pass(core, STEP_NS, room);
        }
        assertTrue(next > LAST_SEQUENCE || core.isTruncated(), () -> "stands still at " + next);
    }

    @Test
    void nothingIsSkippedInSilenceWheneverMembersTruncateTheirLogs()
    {
        int truncations = 0;
        for (long call = 0; call < MOMENTS; call++)
        {
            for (long slot = 1; slot <= SLOTS; slot++)
            {
                for (long otherSlot = 1; otherSlot <= SLOTS; otherSlot++)
                {
                    final TruncatedLog log = new TruncatedLog().cut(call, slot);
                    final TruncatedLog other = new TruncatedLog().cut(0, otherSlot);
                    final TruncatedMembers members = new TruncatedMembers(log, other);
                    final SubscriberCore core = subscribe(members, 1 + call % 4);
                    readOrBeTold(members, core, 1 + (int)(call % 3));
                    if (core.isTruncated())
                    {
                        truncations++;
                        assertEquals(Math.min(log.firstSequence(), other.firstSequence()), core.firstSequence());
                        assertTrue(next < core.firstSequence());
                    }
                }
            }
        }
        assertTrue(truncations > 800, truncations + " truncations");
    }

    @Test
    void endsWithTheGreatestReachWhenAllMembersSayTruncated()
    {
        final TruncatedMembers members = new TruncatedMembers(
            new TruncatedLog().cut(0, 7), new TruncatedLog().cut(0, 4), new TruncatedLog().cut(0, 10));
        final SubscriberCore core = subscribe(members, 1);

        readOrBeTold(members, core, ALL);
        assertEquals(4, core.firstSequence());
        assertEquals(3, members.refusals);

        for (int i = 0; i < 5_000; i++)
        {
            members.pass(core, STEP_NS, ALL);
        }
        assertTrue(core.isTruncated());
        assertEquals(3, members.refusals);
    }

    @Test
    void waitsForAMemberThatIsNotConnectedYet()
    {
        final TruncatedMembers members =
            new TruncatedMembers(new TruncatedLog().cut(0, 7), new TruncatedLog().cut(0, 4), new TruncatedLog());
        members.stop(2);
        final SubscriberCore core = subscribe(members, 1);
        for (long ns = 0; ns < TIMEOUT_NS - 10 * STEP_NS; ns += STEP_NS)
        {
            members.pass(core, STEP_NS, ALL);
        }
        assertFalse(core.isTruncated());

        members.start(2);
        readOrBeTold(members, core, ALL);
        assertFalse(core.isTruncated());
    }

    @Test
    void doesNotWaitForeverForAMemberThatIsDown()
    {
        final TruncatedMembers members =
            new TruncatedMembers(new TruncatedLog().cut(0, 7), new TruncatedLog().cut(0, 4), new TruncatedLog());
        members.stop(2);
        final SubscriberCore core = subscribe(members, 1);
        for (long ns = 0; ns < TIMEOUT_NS + 10 * STEP_NS; ns += STEP_NS)
        {
            members.pass(core, STEP_NS, ALL);
        }

        assertEquals(4, core.firstSequence());
    }
}
