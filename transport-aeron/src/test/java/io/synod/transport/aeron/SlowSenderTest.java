// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.transport.driver.EndpointSuppliers;
import io.synod.transport.driver.SendEndpoint;
import io.synod.transport.driver.StreamIds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A sender that needs longer for each datagram than its receiver needs to respond, as when it is starved of CPU. */
final class SlowSenderTest
{
    private static final int MTU_LENGTH = 1408;
    private static final TransportConfig CONFIG = TransportConfig.defaults().withLoopbackMtuLength(MTU_LENGTH);

    private final CachedNanoClock clock = new CachedNanoClock();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private SimulatedLink link;
    private TransportDriver senderDriver;
    private TransportDriver receiverDriver;
    private OutgoingStream sender;
    private FrameSubscription receiver;
    private boolean isSlow;

    @BeforeEach
    void connect()
    {
        clock.update(System.nanoTime());
        final int port = Sockets.members("127.0.0.1", 1).address(0).port();
        link = new SimulatedLink(port);
        receiverDriver = TransportDriver.launch(CONFIG, clock, errors::add);
        new EndpointSuppliers((channel, status, context) -> new SendEndpoint(channel, status, context)
        {
            @Override
            protected boolean losesDatagram()
            {
                if (isSlow)
                {
                    letAMillisecondPass();
                }
                return false;
            }
        }, EndpointSuppliers.DEFAULT.receivers()).install();
        senderDriver = TransportDriver.launch(CONFIG, clock, errors::add);
        receiver = new FrameSubscription(receiverDriver.aeron(), Channels.subscription("127.0.0.1", port, true),
            StreamIds.PEERS_STREAM_ID, "option");
        sender = new OutgoingStream(senderDriver.aeron(), HostNames.SYSTEM,
            Channels.publication("127.0.0.1", link.port(), 1 << 20, CONFIG), StreamIds.PEERS_STREAM_ID, "option");
        Await.until("connected", () ->
        {
            clock.update(System.nanoTime());
            sender.advance();
            senderDriver.doWork();
            runReceiver();
        }, sender::isConnected);
    }

    @AfterEach
    void close()
    {
        EndpointSuppliers.DEFAULT.install();
        isSlow = false;
        CloseHelper.closeAll(sender, receiver, senderDriver, receiverDriver, link);
        assertEquals(List.of(), errors);
    }

    private void runReceiver()
    {
        link.poll(clock.nanoTime());
        receiverDriver.doWork();
        link.poll(clock.nanoTime());
    }

    private void letAMillisecondPass()
    {
        clock.advance(TimeUnit.MILLISECONDS.toNanos(1));
        runReceiver();
    }

    /** Returns the most datagrams that one of the sender's duty cycles has sent. */
    private long runSender(final int cycles)
    {
        long most = 0;
        for (int cycle = 0; cycle < cycles; cycle++)
        {
            link.forwardBytes = 0;
            senderDriver.doWork();
            letAMillisecondPass();
            most = Math.max(most, link.forwardBytes / MTU_LENGTH);
        }
        return most;
    }

    @Test
    void lostRetransmissionsDoNotKeepItFromItsOtherWork()
    {
        link.maxPacketLength = 1280;
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[100_000]);
        Await.until("offered", () -> runSender(1), () -> sender.offer(frame, frame.capacity(), frame, 0, 0));
        // The losses shrink the window to a few datagrams.
        runSender(500);

        isSlow = true;
        final long datagrams = runSender(30);

        // A duty cycle runs the driver up to eight times.
        assertTrue(datagrams > 0 && datagrams <= 8 * 16, datagrams + " datagrams in one duty cycle");
    }
}
