// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.ArrayList;
import java.util.List;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The streams are in shared memory, where a frame has arrived as soon as it is offered. */
final class FrameSubscriptionTest
{
    private static final String CHANNEL = "aeron:ipc?term-length=64k|mtu=1408";
    private static final int STREAM_ID = 10;

    /** A term is no multiple of this frame, so it ends with padding. */
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[1000]);
    private final List<Integer> received = new ArrayList<>();
    private TransportDriver driver;
    private FrameSubscription subscription;
    private ExclusivePublication older;
    private ExclusivePublication newer;

    @BeforeEach
    void readUntilOnlyPaddingIsLeftOfATerm()
    {
        driver = TransportDriver.launch(TransportConfig.defaults(), error -> {});
        subscription = new FrameSubscription(driver.aeron(), CHANNEL, STREAM_ID, "option").oldestFirst();
        older = connect();
        newer = connect();
        for (long result = older.offer(frame); result != Publication.ADMIN_ACTION; result = older.offer(frame))
        {
            driver.doWork();
            assertEquals(result > 0 ? 1 : 0, poll());
        }
        received.clear();
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(subscription, driver);
    }

    /** A client polls a subscriber's stream again only if it has read something, or another datagram arrives. */
    @Test
    void onePollReadsTheFrameAfterThePadding()
    {
        offer(older, 1);
        assertEquals(1, poll());
        assertEquals(List.of(1), received);
    }

    @Test
    void aNewerStreamDoesNotOvertakeAtThePadding()
    {
        offer(older, 1);
        offer(newer, 2);
        poll();
        poll();
        assertEquals(List.of(1, 2), received);
    }

    private ExclusivePublication connect()
    {
        final ExclusivePublication publication = driver.aeron().addExclusivePublication(CHANNEL, STREAM_ID);
        Await.until("connected", driver::doWork, () -> publication.availableWindow() > 0);
        driver.doWork();
        return publication;
    }

    private void offer(final ExclusivePublication publication, final int number)
    {
        Await.until("the stream has room", driver::doWork, () -> publication.availableWindow() > 0);
        frame.putInt(0, number);
        assertTrue(publication.offer(frame) > 0);
    }

    private int poll()
    {
        return subscription.poll((buffer, offset, length) -> received.add(buffer.getInt(offset)), Member.LIMIT);
    }
}
