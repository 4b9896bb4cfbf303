// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.codecs.client.ClientHeaderEncoder;
import io.synod.codecs.client.CommandsEncoder;
import io.synod.transport.driver.EndpointSuppliers;
import io.synod.transport.driver.ReceiveEndpoint;
import io.synod.transport.driver.StreamIds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A member sends commands and responses to a client over a {@link SimulatedLink}. The media drivers are real, but their
 * time is virtual.
 */
@Tag("slow")
@Tag("once")
final class ClientPathTest
{
    private static final TransportConfig CONFIG = TransportConfig.defaults().withLoopbackMtuLength(1408);
    private static final long MS = 1_000_000L;
    private static final int MEMBER_ID = 2;
    private static final int COMMANDS_STREAM_ID = StreamIds.clientsStreamId(7);
    /** The streams besides the one for commands. The first has responses, and the others are idle. */
    private static final int OTHER_STREAMS = 3;
    private static final int RESPONSE_LENGTH = 96;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final UnsafeBuffer commands = new UnsafeBuffer(new byte[16 << 10]);
    private final UnsafeBuffer response = new UnsafeBuffer(new byte[RESPONSE_LENGTH]);
    private final List<OutgoingStream> senders = new ArrayList<>();
    private final List<FrameSubscription> receivers = new ArrayList<>();
    private SimulatedLink link;
    private TransportDriver member;
    private TransportDriver client;
    private Arrivals arrivals;
    private boolean isReplaying;
    /** The CPU time that the client needs for each datagram. */
    private long datagramNs;
    private long responseDueNs;
    private long longestResponseNs;
    private long receivedBytes;
    private long datagrams;
    private long heardNs;
    private long longestSilenceNs;

    @BeforeEach
    void connect()
    {
        clock.update(System.nanoTime());
        new ClientHeaderEncoder().wrap(commands, 0).templateId(CommandsEncoder.TEMPLATE_ID).memberId(MEMBER_ID);
        final int port = Sockets.members("127.0.0.1", 1).address(0).port();
        link = new SimulatedLink(port);
        member = TransportDriver.launch(CONFIG, clock, errors::add);
        new EndpointSuppliers(EndpointSuppliers.DEFAULT.senders(), (channel, dispatcher, status, context) ->
            new ReceiveEndpoint(channel, dispatcher, status, context)
            {
                @Override
                protected boolean losesDatagram(final InetSocketAddress source)
                {
                    if (datagramNs > 0)
                    {
                        clock.advance(datagramNs);
                        runMember();
                    }
                    return false;
                }
            }).install();
        client = TransportDriver.launch(CONFIG, clock, errors::add);
        arrivals = new Arrivals(client.aeron().context().aeronDirectory(), COMMANDS_STREAM_ID);
        for (int streamId = COMMANDS_STREAM_ID; streamId <= COMMANDS_STREAM_ID + OTHER_STREAMS; streamId++)
        {
            receivers.add(new FrameSubscription(
                client.aeron(), Channels.subscription("127.0.0.1", port, true), streamId, "option"));
            senders.add(new OutgoingStream(member.aeron(), HostNames.SYSTEM,
                Channels.publication("127.0.0.1", link.port(), 1 << 20, CONFIG), streamId, "option"));
        }
        receivers.get(0).reportTo(arrivals);
        // Aeron opens streams on another thread, so virtual time must not run ahead of real time meanwhile.
        Await.until("connected", () ->
        {
            clock.update(System.nanoTime());
            runBoth();
        }, () -> senders.stream().allMatch(sender -> sender.path() != null));
        run(1);
    }

    @AfterEach
    void close()
    {
        EndpointSuppliers.DEFAULT.install();
        datagramNs = 0;
        arrivals.close();
        CloseHelper.closeAll(senders);
        CloseHelper.closeAll(receivers);
        CloseHelper.closeAll(member, client, link);
        assertEquals(List.of(), errors);
    }

    private void runMember()
    {
        senders.forEach(OutgoingStream::advance);
        if (isReplaying)
        {
            senders.get(0).offer(commands, commands.capacity(), commands, 0, 0);
        }
        response.putLong(0, clock.nanoTime());
        if (clock.nanoTime() >= responseDueNs && senders.get(1).offer(response, RESPONSE_LENGTH, response, 0, 0))
        {
            // As often as a client sends keep-alives.
            responseDueNs = clock.nanoTime() + Math.max(200 * MS, senders.get(1).quietNs());
        }
        link.poll(clock.nanoTime());
        member.doWork();
        link.poll(clock.nanoTime());
    }

    private void runBoth()
    {
        runMember();
        client.doWork();
        receivers.get(0).poll((buffer, offset, length) ->
        {
            receivedBytes += length;
            return true;
        }, Integer.MAX_VALUE);
        receivers.get(1).poll((buffer, offset, length) ->
        {
            longestResponseNs = Math.max(longestResponseNs, clock.nanoTime() - buffer.getLong(offset));
            return true;
        }, Integer.MAX_VALUE);
        // On a congested path, a subscription waits half of the quiet interval beyond the member timeout.
        longestSilenceNs = Math.max(longestSilenceNs, clock.nanoTime() - heardNs - senders.get(1).quietNs() / 2);
        heardNs = arrivals.datagrams(MEMBER_ID) == datagrams ? heardNs : clock.nanoTime();
        datagrams = arrivals.datagrams(MEMBER_ID);
    }

    /** Returns the bytes of commands per second. */
    private long run(final int seconds)
    {
        receivedBytes = 0;
        longestResponseNs = 0;
        longestSilenceNs = 0;
        final long startNs = clock.nanoTime();
        while (clock.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(seconds))
        {
            clock.advance(2 * MS);
            runBoth();
        }
        return receivedBytes * 1000 * MS / (clock.nanoTime() - startNs);
    }

    @Test
    void commandsGetMostOfANarrowLinkAndTheMemberIsNeverSilent()
    {
        link.megabits = 0.064;
        link.queueMs = 900;
        isReplaying = true;
        run(10);
        assertTrue(longestSilenceNs < 1000 * MS, longestSilenceNs / MS + " ms");

        final long rate = run(40);

        assertTrue(rate >= 8000 * 0.8, rate + " bytes a second");
        assertTrue(longestSilenceNs < 1000 * MS, longestSilenceNs / MS + " ms");
        assertTrue(arrivals.commandBytes(MEMBER_ID) >= receivedBytes);
        assertTrue(senders.stream().allMatch(OutgoingStream::isConnected));

        link.megabits = 0;
        run(10);
        assertEquals(0, senders.get(1).quietNs(), "the usual intervals return with the bandwidth");
    }

    @Test
    void theWindowDoesNotFillADeepQueue()
    {
        link.megabits = 0.064;
        link.queueMs = 60_000;
        isReplaying = true;
        run(20);

        assertTrue(longestResponseNs < 5000 * MS, longestResponseNs / MS + " ms");
    }

    @Test
    void responsesDoNotWaitLongBehindAReplayInAClientThatIsShortOfCpu()
    {
        isReplaying = true;
        run(1);
        datagramNs = 10 * MS;
        // What was granted while the client was fast must be read first.
        run(8);

        final long rate = run(20);

        // The windows hold 200 ms of commands, but heartbeats and probes take more than half of the client's hundred
        // datagrams a second. With full windows, a response waits for three seconds or more.
        assertTrue(longestResponseNs < 1000 * MS, longestResponseNs / MS + " ms");
        assertTrue(rate > 40_000, rate + " bytes a second");
    }
}
