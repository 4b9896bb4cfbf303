// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.aeron.AeronCounters;
import io.aeron.Publication;
import io.aeron.Subscription;
import org.agrona.CloseHelper;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.testkit.LoopbackPorts;
import io.synod.transport.driver.EndpointSuppliers;
import io.synod.transport.driver.ReceiveEndpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The drivers' clock stands still unless a test advances it, so no timer can make up for a missed event. */
final class DriverCycleTest
{
    private static final int STREAM_ID = 10;
    private static final int TERM_LENGTH = 64 << 10;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final CachedNanoClock clock = new CachedNanoClock();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[100]);
    private final List<Throwable> errors = new ArrayList<>();
    private TransportDriver sender;
    private TransportDriver receiver;
    private Publication publication;
    private Subscription subscription;
    private boolean losesNext;
    private int received;

    @BeforeEach
    void connect() throws IOException
    {
        new EndpointSuppliers(EndpointSuppliers.DEFAULT.senders(), (channel, dispatcher, status, context) ->
            new ReceiveEndpoint(channel, dispatcher, status, context)
            {
                @Override
                protected boolean losesDatagram(final InetSocketAddress source)
                {
                    final boolean isLost = losesNext;
                    losesNext = false;
                    return isLost;
                }
            }).install();
        sender = TransportDriver.launch(TransportConfig.defaults(), clock, errors::add);
        receiver = TransportDriver.launch(TransportConfig.defaults(), clock, errors::add);
        final String channel = "aeron:udp?endpoint=127.0.0.1:" +
            LoopbackPorts.find(InetAddress.getLoopbackAddress(), 1)[0] + "|term-length=" + TERM_LENGTH;
        subscription = receiver.aeron().addSubscription(channel, STREAM_ID);
        publication = sender.aeron().addExclusivePublication(channel, STREAM_ID);
        Await.until("both ends are connected", Await.idling(this::stepAfterInterval),
            () -> publication.availableWindow() > 0 && subscription.isConnected());
        // The first datagram is followed by a probe, whose echo causes a full cycle.
        sendAndReceive();
        stepAfterInterval();
        stepAfterInterval();
    }

    @AfterEach
    void close()
    {
        EndpointSuppliers.DEFAULT.install();
        CloseHelper.closeAll(sender, receiver);
        assertEquals(List.of(), errors);
    }

    /** Only a full cycle raises a publication's limit. */
    @Test
    void aShortMessageLeavesInOneStepWithoutAFullCycle()
    {
        final long limit = publication.positionLimit();
        sendAndReceive();
        assertEquals(limit, publication.positionLimit());

        stepAfterInterval();
        assertTrue(publication.positionLimit() > limit);
    }

    @Test
    void aStreamOfShortMessagesNeedsFewFullCycles()
    {
        final int messages = 2000;
        int raises = 0;
        for (int i = 0; i < messages; i++)
        {
            final long limit = publication.positionLimit();
            Await.until("the message fits", this::step, () -> publication.offer(message) > 0);
            step();
            raises += publication.positionLimit() > limit ? 1 : 0;
        }
        assertTrue(raises < messages / 4, raises + " full cycles");
    }

    @Test
    void aStreamDoesNotWaitForTheIntervalWhenItsWindowCloses()
    {
        Await.until("many terms have arrived", () ->
        {
            publication.offer(message);
            step();
        }, () -> received * message.capacity() > 8 * TERM_LENGTH);
    }

    @Test
    void aCommandDoesNotWaitForTheInterval()
    {
        final long id = sender.aeron().asyncAddSubscription("aeron:ipc", STREAM_ID);
        Await.until("the driver has answered", this::step, () -> sender.aeron().getSubscription(id) != null);
    }

    @Test
    void aGapIsReportedWithinTheInterval()
    {
        losesNext = true;
        offerAndSend();
        offerAndSend();
        Await.until("the gap has been seen", this::step, () -> !losesNext);
        // Longer than Aeron's delay before a NAK.
        clock.advance(INTERVAL_NS / 2);
        offerAndSend();
        Await.until("the sender has a NAK", this::step, () ->
            sender.aeron().countersReader().getCounterValue(AeronCounters.SYSTEM_COUNTER_ID_NAK_MESSAGES_RECEIVED) > 0);
    }

    private void offerAndSend()
    {
        assertTrue(publication.offer(message) > 0);
        assertTrue(sender.send() > 0);
    }

    private void sendAndReceive()
    {
        final int before = received;
        offerAndSend();
        Await.until("the message has arrived", () ->
        {
            receiver.receive();
            poll();
        }, () -> received > before);
    }

    private void stepAfterInterval()
    {
        clock.advance(INTERVAL_NS);
        step();
    }

    private void step()
    {
        sender.doWork();
        receiver.doWork();
        poll();
    }

    private void poll()
    {
        subscription.poll((buffer, offset, length, header) -> received++, Integer.MAX_VALUE);
    }
}
