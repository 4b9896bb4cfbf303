// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.aeron.Publication;
import io.aeron.Subscription;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.testkit.LoopbackPorts;
import io.synod.transport.driver.ReadyFlag;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each sleep here is so long that the test fails if nobody ends it. */
final class SocketSleeperTest
{
    private static final long LONG_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long SOON_NS = TimeUnit.SECONDS.toNanos(20);
    private static final int STREAM_ID = 10;
    private static final int DATAGRAMS = 3;

    private final InetAddress host = InetAddress.getLoopbackAddress();
    private final List<Thread> threads = new ArrayList<>();
    private TransportDriver driver;
    private Subscription subscription;
    private int port;

    @BeforeEach
    void open() throws IOException
    {
        port = LoopbackPorts.find(host, 1)[0];
        driver = TransportDriver.launch(TransportConfig.defaults(), error ->
        {
            throw new AssertionError(error);
        });
        subscription = driver.aeron().addSubscription("aeron:udp?endpoint=127.0.0.1:" + port, STREAM_ID);
        Await.until("the socket is open", driver::doWork, () -> subscription.channelStatus() == 1);
    }

    @AfterEach
    void close() throws InterruptedException
    {
        for (final Thread thread : threads)
        {
            thread.join();
        }
        driver.close();
    }

    private void start(final Runnable action)
    {
        final Thread thread = new Thread(action);
        threads.add(thread);
        thread.start();
    }

    private void send()
    {
        sendTo(port);
    }

    private void sendTo(final int to)
    {
        try (DatagramSocket socket = new DatagramSocket())
        {
            socket.send(new DatagramPacket(new byte[1], 1, host, to));
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private static void assertWoken(final Sleeper sleeper)
    {
        final long startNs = System.nanoTime();
        sleeper.sleep(LONG_NS);
        assertTrue(System.nanoTime() - startNs < SOON_NS);
        sleeper.cancel();
        assertFalse(sleeper.isPrepared());
    }

    @Test
    void aDatagramWakesTheThreadThatRunsTheDriver()
    {
        driver.sleeper().prepare();
        start(this::send);
        assertWoken(driver.sleeper());
    }

    @Test
    void anotherThreadWakesIt()
    {
        driver.sleeper().prepare();
        start(driver.sleeper()::wake);
        assertWoken(driver.sleeper());
    }

    @Test
    void aClosedSocketLeavesItsPort()
    {
        subscription.close();
        Await.until("the port is free", driver::doWork, this::isFree);
    }

    private boolean isFree()
    {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(host, port)))
        {
            return socket.isBound();
        }
        catch (final SocketException ex)
        {
            return false;
        }
    }

    @Test
    void tellsWhichSocketsHaveADatagram() throws IOException
    {
        final int[] ports = LoopbackPorts.find(host, 2);
        try (SocketSleeper sleeper = new SocketSleeper();
            DatagramChannel quiet = open(ports[0]);
            DatagramChannel other = open(ports[1]))
        {
            final ReadyFlag ofQuiet = sleeper.register(quiet);
            final ReadyFlag ofOther = sleeper.register(other);
            assertTrue(ofQuiet.takeReady() && ofOther.takeReady(), "nothing is known before they are read once");
            sleeper.listen();
            assertFalse(ofQuiet.takeReady() || ofOther.takeReady());

            sendTo(ports[1]);
            Await.until("the datagram is there", sleeper::listen, ofOther::takeReady);
            assertFalse(ofQuiet.takeReady());
        }
    }

    @Test
    void aSleepTellsWhichSocketsHaveADatagram() throws IOException
    {
        final int[] ports = LoopbackPorts.find(host, 1);
        try (SocketSleeper sleeper = new SocketSleeper(); DatagramChannel socket = open(ports[0]))
        {
            final ReadyFlag ear = sleeper.register(socket);
            ear.takeReady();
            sendTo(ports[0]);
            sleeper.prepare();
            sleeper.listen();
            assertFalse(ear.takeReady(), "the sleep is about to tell");
            sleeper.sleep(TimeUnit.SECONDS.toNanos(10));
            assertTrue(ear.takeReady());

            sleeper.cancel();
            sleeper.listen();
            assertFalse(ear.takeReady(), "the sleep has just told");
            sleeper.listen();
            assertTrue(ear.takeReady(), "the datagram is still there");
        }
    }

    @Test
    void theStepAfterASleepReadsAllThatHasCome()
    {
        final TransportDriver other = TransportDriver.launch(TransportConfig.defaults(), error ->
        {
            throw new AssertionError(error);
        });
        try (other)
        {
            final Publication publication =
                other.aeron().addPublication("aeron:udp?endpoint=127.0.0.1:" + port, STREAM_ID);
            Await.until("both ends are connected", () ->
            {
                driver.doWork();
                other.doWork();
            }, () -> publication.isConnected() && subscription.isConnected());
            driver.sleeper().prepare();
            for (int i = 0; i < DATAGRAMS; i++)
            {
                assertTrue(publication.offer(new UnsafeBuffer(new byte[1])) > 0);
                other.doWork();
            }
            driver.sleeper().sleep(LONG_NS);
            driver.doWork();
            assertEquals(DATAGRAMS, subscription.poll((buffer, offset, length, header) ->
            {
                // Only their number counts.
            }, DATAGRAMS));
        }
    }

    @Test
    void lookingForDatagramsTakesNobodysCall()
    {
        final Sleeper sleeper = driver.sleeper();
        sleeper.prepare();
        CompletableFuture.runAsync(sleeper::wake).join();
        driver.doWork();
        assertWoken(sleeper);
    }

    @Test
    void closingASocketCancelsAnAnnouncedSleep()
    {
        try (SocketSleeper sleeper = new SocketSleeper())
        {
            sleeper.prepare();
            sleeper.forgetClosed();
            assertFalse(sleeper.isPrepared(), "a wake-up may have been consumed");
        }
    }

    private DatagramChannel open(final int at) throws IOException
    {
        final DatagramChannel channel = DatagramChannel.open();
        channel.configureBlocking(false);
        return channel.bind(new InetSocketAddress(host, at));
    }
}
