// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.io.IOException;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.feed.FeedTable;
import io.synod.protocol.EntryKind;
import io.synod.simulator.mutant.TestScript;
import io.synod.transport.client.ClientIdentity;
import io.synod.transport.client.CommandsEncoder;
import io.synod.transport.client.LinkSink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Subscriptions to named logs on a stream that is slower than they are. */
public final class StreamSharesTest
{
    private static final UnsafeBuffer FRAME = new UnsafeBuffer(new byte[1024]);
    private static final int FRAMES_PER_QUANTUM = StreamShares.QUANTUM / FRAME.capacity();
    private static final long HEARTBEAT_NS = 200;

    /** The number of frames that the stream still accepts. */
    private int room;
    private long nowNs;
    private final StreamShares shares = new StreamShares((head, headLength, body, offset, length) ->
    {
        final boolean hasRoom = room > 0;
        room -= hasRoom ? 1 : 0;
        return hasRoom;
    }, () -> nowNs);
    private final LinkSink first = shares.newShare();
    private final LinkSink second = shares.newShare();

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(StreamSharesTest.class);
    }

    private static boolean send(final LinkSink share)
    {
        return share.offer(FRAME, 0, FRAME, 0, FRAME.capacity());
    }

    private static int sendAll(final LinkSink share)
    {
        int frames = 0;
        while (send(share))
        {
            frames++;
        }
        return frames;
    }

    private void holdBack(final LinkSink share, final long durationNs)
    {
        assertFalse(send(share));
        nowNs += durationNs;
        assertFalse(send(share));
    }

    @Test
    void aSenderThatAlwaysTriesLastGetsItsShare()
    {
        final List<LinkSink> senders = List.of(first, second, shares.newShare());
        final int[] frames = new int[senders.size()];

        for (int tick = 0; tick < 3000; tick++)
        {
            // However long the thread pauses between two ticks.
            nowNs += 2 * StreamShares.PATIENCE_NS;
            room++;
            for (int i = 0; i < frames.length; i++)
            {
                frames[i] += sendAll(senders.get(i));
            }
        }

        for (final int count : frames)
        {
            assertTrue(count > 500, count + " of 3000 frames");
        }
    }

    @Test
    void aSenderHasTheWholeStreamWhileNoOtherWaits()
    {
        holdBack(second, StreamShares.GRACE_NS);
        room = 1000;
        assertTrue(send(second));
        assertEquals(999, sendAll(first));

        holdBack(second, StreamShares.GRACE_NS - 1);
        room = 1000;
        assertEquals(1000, sendAll(first));
    }

    @Test
    void aSenderThatHasGoneDelaysTheOthersOnce()
    {
        holdBack(second, StreamShares.GRACE_NS);
        room = 1000;
        assertEquals(FRAMES_PER_QUANTUM, sendAll(first));

        nowNs += StreamShares.PATIENCE_NS;

        assertEquals(1000 - FRAMES_PER_QUANTUM, sendAll(first));
    }

    @Test
    void aFeedWhoseCommandsAreHeldBackIsStillPolled()
    {
        assertReportsWorkOncePerHeartbeat(1);
    }

    @Test
    void aFeedWhoseHeartbeatIsHeldBackIsStillPolled()
    {
        assertReportsWorkOncePerHeartbeat(0);
    }

    private void assertReportsWorkOncePerHeartbeat(final long decidedThrough)
    {
        final FeedTable feeds = new FeedTable((slot, into) ->
        {
            into.slot(slot).kind(EntryKind.BATCH).firstSequence(slot).commandCount(1).body(FRAME, 0, FRAME.capacity());
            return true;
        }, FRAME.capacity(), HEARTBEAT_NS, true);
        feeds.subscribe(7, new CommandsEncoder(new ClientIdentity(1, 1), 0, 7, first), 1, 1);

        int work = 0;
        for (nowNs = HEARTBEAT_NS; nowNs < 11 * HEARTBEAT_NS; nowNs++)
        {
            work += feeds.work(decidedThrough, nowNs);
        }

        assertEquals(10, work);
    }
}
