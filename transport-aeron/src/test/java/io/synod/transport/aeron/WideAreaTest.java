// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.aeron.ExclusivePublication;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.codecs.peer.AcceptEncoder;
import io.synod.codecs.peer.FillEncoder;
import io.synod.codecs.peer.FrameHeaderEncoder;
import io.synod.codecs.peer.HeartbeatEncoder;
import io.synod.codecs.peer.PrepareEncoder;
import io.synod.codecs.peer.StandingHeartbeatEncoder;
import io.synod.transport.PeerAdapter;
import io.synod.transport.client.LinkStatus;
import io.synod.transport.driver.StreamFlow;
import io.synod.transport.driver.StreamIds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One member sends to another over a {@link SimulatedLink}. The media drivers are real, but their time is virtual. */
@Tag("slow")
@Tag("once")
class WideAreaTest
{
    private static final TransportConfig CONFIG = TransportConfig.defaults().withLoopbackMtuLength(1408);
    private static final long TICK_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(60);
    private static final long LEADER_TIMEOUT_MS = 300;
    private static final int HEARTBEAT_LENGTH = 160;
    private static final int NUMBER_OFFSET = FrameHeaderEncoder.ENCODED_LENGTH;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final UnsafeBuffer heartbeat = new UnsafeBuffer(new byte[HEARTBEAT_LENGTH]);
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[1 << 20]);
    private final List<Integer> numbers = new ArrayList<>();
    private SimulatedLink link;
    private TransportDriver senderDriver;
    private TransportDriver receiverDriver;
    private PeerChannels sender;
    private PeerChannels receiver;
    /** Null unless the test reads a stream of commands in place of the streams between members. */
    private FrameSubscriptions subscriber;
    /** If not null, frames are sent as a client sends them. */
    private ElasticStream requests;
    /** If not null, frames are sent as a member sends them to a subscriber. */
    private GrowingPublication commands;
    private boolean isReading = true;
    private MemberAddresses members;
    private int offered;
    private long receivedBytes;
    private long heartbeatDueNs;
    private long heardNs;
    private long longestSilenceNs;

    @BeforeEach
    void connect()
    {
        clock.update(TimeUnit.SECONDS.toNanos(1));
        new FrameHeaderEncoder().wrap(heartbeat, 0)
            .schemaId(FrameHeaderEncoder.SCHEMA_ID).templateId(HeartbeatEncoder.TEMPLATE_ID);
        members = Sockets.members("127.0.0.1", 2);
        link = new SimulatedLink(members.address(1).port());
        senderDriver = TransportDriver.launch(CONFIG, clock, errors::add);
        receiverDriver = TransportDriver.launch(CONFIG, clock, errors::add);
        sender = new PeerChannels(senderDriver, CONFIG,
            MemberAddresses.parse(members.address(0) + ",1=127.0.0.1:" + link.port()),
            ListenAddress.of(members.address(0), ""), HostNames.SYSTEM);
        receiver = new PeerChannels(receiverDriver, CONFIG, members, ListenAddress.of(members.address(1), ""),
            HostNames.SYSTEM);
        awaitStreams();
    }

    /** Aeron opens streams on another thread, so virtual time must not run ahead of real time meanwhile. */
    private void awaitStreams()
    {
        final long offsetNs = System.nanoTime() - clock.nanoTime();
        final long untilNs = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(300);
        Await.until("connected", () ->
        {
            if (System.nanoTime() - offsetNs > clock.nanoTime())
            {
                tick();
            }
        }, () -> sender.isConnected(1) && clock.nanoTime() > untilNs);
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(subscriber, requests, commands, sender, receiver, senderDriver, receiverDriver, link);
        assertEquals(List.of(), errors);
    }

    private void tick()
    {
        clock.advance(TICK_NS);
        if (clock.nanoTime() >= heartbeatDueNs && sender.offer(1, heartbeat, HEARTBEAT_LENGTH, heartbeat, 0, 0))
        {
            heartbeatDueNs = clock.nanoTime() + HEARTBEAT_NS;
        }
        if (requests != null)
        {
            requests.advance();
        }
        if (commands != null)
        {
            commands.advance();
        }
        int work = 1;
        for (int i = 0; work > 0 && i < 100; i++)
        {
            sender.poll(this::onFrame, Member.LIMIT);
            work = senderDriver.doWork() + link.poll(clock.nanoTime()) + receiverDriver.doWork() +
                (isReading ? receive() : 0);
        }
        longestSilenceNs = Math.max(longestSilenceNs, clock.nanoTime() - heardNs);
    }

    private int receive()
    {
        return subscriber == null ? receiver.poll(this::onFrame, Member.LIMIT) :
            subscriber.poll(this::onFrame, Member.LIMIT);
    }

    private boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId = PeerAdapter.templateId(buffer, offset, length);
        if (templateId == HeartbeatEncoder.TEMPLATE_ID)
        {
            heardNs = clock.nanoTime();
        }
        else if (templateId != StandingHeartbeatEncoder.TEMPLATE_ID)
        {
            numbers.add(buffer.getInt(offset + NUMBER_OFFSET));
            receivedBytes += length;
        }
        return true;
    }

    private boolean offer(final int length)
    {
        frame.putInt(NUMBER_OFFSET, offered);
        final boolean isTaken = commands != null ? offerCommands(length) : requests == null ?
            sender.offer(1, frame, length, frame, 0, 0) : requests.offer(frame, length, frame, 0, 0);
        offered += isTaken ? 1 : 0;
        return isTaken;
    }

    private boolean offerCommands(final int length)
    {
        final ExclusivePublication publication = commands.toSend();
        return publication != null && publication.offer(frame, 0, length) > 0;
    }

    private void subscribe(final Semaphore permits)
    {
        final int streamId = StreamIds.clientsStreamId(7);
        subscriber = new FrameSubscriptions(
            List.of(Channels.subscription("127.0.0.1", members.address(1).port(), true)),
            channel -> new FrameSubscription(receiverDriver.aeron(), channel, streamId, "option").oldestFirst());
        commands = new GrowingPublication(
            target -> new RenewedPublication(senderDriver.aeron(), HostNames.SYSTEM, target, streamId, 1L << 50),
            Channels.publication("127.0.0.1", link.port(), 1 << 20, CONFIG), permits, clock);
        Await.until("a first frame", this::tick, () -> offer(100));
    }

    /** Runs for a time, saturating the stream with frames unless their length is 0. Returns the megabytes a second. */
    private double run(final int seconds, final int frameLength)
    {
        final long before = receivedBytes;
        final long endNs = clock.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (clock.nanoTime() < endNs)
        {
            boolean hasRoom = frameLength > 0;
            while (hasRoom)
            {
                hasRoom = offer(frameLength);
            }
            tick();
        }
        return (receivedBytes - before) / 1e6 / seconds;
    }

    private void shape(final int roundTripMs, final double lossPercent, final double megabits)
    {
        link.roundTripMs = roundTripMs;
        link.lossPercent = lossPercent;
        link.megabits = megabits;
        run(1, 0);
        longestSilenceNs = 0;
        link.forwardBytes = 0;
    }

    private void assertAliveAndInOrder()
    {
        final long silenceMs = TimeUnit.NANOSECONDS.toMillis(longestSilenceNs);
        assertTrue(silenceMs < LEADER_TIMEOUT_MS, "no heartbeat for " + silenceMs + " ms");
        for (int i = 0; i < numbers.size(); i++)
        {
            assertEquals(i, numbers.get(i));
        }
    }

    @ParameterizedTest(name = "{0} ms, {1} % loss, {2} Mbit/s, queue of {3} ms, frames of {4} bytes")
    @CsvSource({
        "20, 0, 2, 50, 100000, 10, 0.19, 1.3",
        "150, 1, 2, 50, 1024, 10, 0.12, 1.5",
        "2, 0, 100, 50, 1000000, 2, 9, 1.3",
        "80, 0, 20, 5, 1024, 6, 1.0, 1.3",
        "80, 0, 250, 50, 16384, 2, 20, 1.3",
        "80, 1, 250, 50, 16384, 2, 10, 1.5",
        "150, 1, 100, 50, 1000000, 3, 5, 1.5" })
    void aSaturatedLinkIsUsedWellAndCarriesHeartbeats(
        final int roundTripMs,
        final double lossPercent,
        final double megabits,
        final int queueMs,
        final int frameLength,
        final int seconds,
        final double minMegabytesPerSecond,
        final double maxOverhead)
    {
        link.queueMs = queueMs;
        shape(roundTripMs, lossPercent, megabits);
        run(2, frameLength);
        final long bytesBefore = link.forwardBytes;
        final double rate = run(seconds, frameLength);
        final double overhead = (link.forwardBytes - bytesBefore) / 1e6 / seconds / rate;
        assertAliveAndInOrder();
        assertTrue(rate >= minMegabytesPerSecond, rate + " MB/s");
        assertTrue(overhead <= maxOverhead, overhead + " bytes on the link for each byte delivered");
    }

    /** An overloaded member runs its driver only once in each long step, whatever has accumulated. */
    @ParameterizedTest(name = "steps of {0} ms, with {1} frames each")
    @CsvSource({ "20, 100", "50, 100", "100, 1" })
    void aSenderWithLongStepsKeepsUpWithItsFeedback(final int stepMs, final int frames)
    {
        shape(6, 0, 1000);
        final long stepNs = TimeUnit.MILLISECONDS.toNanos(stepMs);
        for (int step = 0; step < 20_000 / stepMs; step++)
        {
            sender.offer(1, heartbeat, HEARTBEAT_LENGTH, heartbeat, 0, 0);
            for (int i = 0; i < frames; i++)
            {
                offer(200);
            }
            longStep(stepNs);
        }
        final long roundTripNs = sender.links().get(0).roundTripNs();
        assertTrue(roundTripNs <= 3 * stepNs, "a round trip of " + roundTripNs + " ns");
        assertAliveAndInOrder();
    }

    @Test
    void theStandingHeartbeatsOfAStarvedSenderDoNotDelayItsOtherHeartbeats()
    {
        shape(20, 0, 1000);
        label(StandingHeartbeatEncoder.TEMPLATE_ID);
        final long stepNs = TimeUnit.MILLISECONDS.toNanos(500);
        for (int step = 0; step < 20; step++)
        {
            for (int log = 0; log < 60; log++)
            {
                offer(HEARTBEAT_LENGTH);
            }
            assertTrue(sender.offer(1, heartbeat, HEARTBEAT_LENGTH, heartbeat, 0, 0));
            longStep(stepNs);
            assertTrue(longestSilenceNs < 2 * stepNs, longestSilenceNs + " ns without a heartbeat");
        }
    }

    private void longStep(final long stepNs)
    {
        sender.poll(this::onFrame, Member.LIMIT);
        senderDriver.doWork();
        for (long ns = 0; ns < stepNs; ns += 2 * TICK_NS)
        {
            clock.advance(2 * TICK_NS);
            link.poll(clock.nanoTime());
            receiverDriver.doWork();
            receive();
        }
        longestSilenceNs = Math.max(longestSilenceNs, clock.nanoTime() - heardNs);
    }

    @ParameterizedTest(name = "{0} ms, {1} Mbit/s")
    @CsvSource({ "20, 2, 0.19, 400", "80, 100, 9, 300" })
    void fillsUseTheLinkButDoNotHoldUpOtherFrames(
        final int roundTripMs, final double megabits, final double minMegabytesPerSecond, final int maxDelayMs)
    {
        link.queueMs = 50;
        shape(roundTripMs, 0, megabits);
        label(FillEncoder.TEMPLATE_ID);
        run(2, 8000);
        final double rate = run(2, 8000);

        label(PrepareEncoder.TEMPLATE_ID);
        assertTrue(offer(100));
        final long sentNs = clock.nanoTime();
        Await.until("the prepare", this::tick, () -> numbers.size() == offered);

        final long delayMs = TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - sentNs);
        assertTrue(delayMs <= maxDelayMs, "a prepare took " + delayMs + " ms");
        assertTrue(rate >= minMegabytesPerSecond, rate + " MB/s");
        assertAliveAndInOrder();
    }

    @Test
    void fillsShareALinkThatAcceptsSaturate()
    {
        shape(20, 0, 8);
        int fills = 0;
        for (int tick = 0; tick < 6000; tick++)
        {
            label(FillEncoder.TEMPLATE_ID);
            fills += offer(8000) ? 1 : 0;
            label(AcceptEncoder.TEMPLATE_ID);
            offer(8000);
            tick();
        }
        assertTrue(fills >= offered / 3, fills + " of " + offered + " frames were fills");
    }

    private void label(final int templateId)
    {
        new FrameHeaderEncoder().wrap(frame, 0).schemaId(FrameHeaderEncoder.SCHEMA_ID).templateId(templateId);
    }

    /** As after a restart of a node with many logs, which have more heartbeats to send than the link can carry. */
    @Test
    void aFloodOfStandingHeartbeatsLeavesRoomForOtherFramesAndHeartbeats()
    {
        final UnsafeBuffer standing = new UnsafeBuffer(new byte[HEARTBEAT_LENGTH]);
        new FrameHeaderEncoder().wrap(standing, 0)
            .schemaId(FrameHeaderEncoder.SCHEMA_ID).templateId(StandingHeartbeatEncoder.TEMPLATE_ID);
        link.queueMs = 200;
        shape(20, 0, 4);
        for (int tick = 0; tick < 8000; tick++)
        {
            if (tick % 20 == 0)
            {
                offer(1000);
            }
            sender.offer(1, standing, HEARTBEAT_LENGTH, standing, 0, 0);
            sender.offer(1, standing, HEARTBEAT_LENGTH, standing, 0, 0);
            tick();
        }
        assertTrue(numbers.size() >= 150, numbers.size() + " of 400 frames");
        assertAliveAndInOrder();
    }

    @Test
    void theTermsOfADistantClientGrowOnlyUnderLoad()
    {
        requests = new ElasticStream(
            new OutgoingStream(senderDriver.aeron(), HostNames.SYSTEM,
                Channels.publication("127.0.0.1", link.port(), 1 << 20, CONFIG), StreamIds.PEERS_STREAM_ID, "option"),
            clock, CONFIG.requestTermLength());
        awaitStreams();
        shape(80, 1, 250);
        assertTrue(offer(16384));
        run(1, 0);
        assertEquals(1 << 20, requests.current().termLength());

        Await.until("longer terms", () -> run(1, 16384), () -> requests.current().termLength() > 1 << 20);
        run(1, 16384);
        final double rate = run(1, 16384);
        assertTrue(rate > 10, rate + " MB/s");
        assertAliveAndInOrder();
    }

    @Test
    void theTermsOfADistantSubscriberGrowUnderLoadAndShrinkAgain()
    {
        final Semaphore permits = new Semaphore(0);
        subscribe(permits);
        shape(80, 0, 300);
        run(1, 16384);
        final double shortRate = run(1, 16384);
        assertTrue(shortRate < 7, shortRate + " MB/s without a permit");

        permits.release();
        // The subscriber is slow, so both streams hold frames that it has not read.
        Await.until("longer terms", () ->
        {
            isReading = clock.nanoTime() / TimeUnit.MILLISECONDS.toNanos(300) % 2 == 0;
            tick();
            offer(16384);
        }, () -> commands.termLength() > 1 << 20);
        isReading = false;
        run(1, 16384);
        isReading = true;
        run(1, 16384);
        final double rate = run(1, 16384);
        assertTrue(rate > 20, rate + " MB/s");

        Await.until("shorter terms", () ->
        {
            run(1, 0);
            offer(100);
        }, () -> commands.termLength() == 1 << 20);
        run(1, 0);
        assertEquals(1, permits.availablePermits());
        assertEquals(IntStream.range(0, offered).boxed().toList(), numbers);
    }

    @Test
    void theLinkStatusShowsRoundTripAndLoss()
    {
        shape(80, 2, 0);
        // Enough datagrams for a stable ratio, and slowly enough that no socket buffer overflows.
        for (int ticks = 0; offered < 5000; ticks++)
        {
            tick();
            if (ticks % 8 == 0)
            {
                offer(1024);
            }
        }
        final LinkStatus status = sender.links().get(0);
        assertEquals(1, status.peerId());
        assertEquals(80, status.roundTripNs() / 1e6, 3);
        assertEquals(0.02, status.lossRatio(), 0.01);
        assertEquals(0.02, (double)status.resentBytes() / status.sentBytes(), 0.01);
        assertEquals(0, status.reducedMtuLength());
    }

    @Test
    void aLostHeartbeatDoesNotDelayTheNextOnes()
    {
        shape(150, 1, 0);
        run(30, 0);
        // Waiting for a retransmission would take two intervals and a round trip.
        assertTrue(longestSilenceNs < 3.5 * HEARTBEAT_NS, longestSilenceNs + " ns without a heartbeat");
    }

    @ParameterizedTest(name = "{0} ms")
    @CsvSource({ "20", "80" })
    void aTcpFlowKeepsAQuarterOfTheLink(final int roundTripMs)
    {
        shape(roundTripMs, 0, 20);
        run(3, 16384);
        link.competitor = link.new RenoFlow();
        // The flow has no slow start, so it needs time to reach its share.
        run(15, 16384);
        link.competitor.deliveredBytes = 0;
        final double rate = run(25, 16384);
        final double tcpRate = link.competitor.deliveredBytes / 1e6 / 25;
        assertTrue(tcpRate >= 2.5 / 4 && rate >= 2.5 / 4, "TCP " + tcpRate + " MB/s, Synod " + rate + " MB/s");
        assertAliveAndInOrder();
    }

    @Test
    void shortAndLongFramesStayInOrderOnANarrowLossyLink()
    {
        shape(80, 1, 10);
        for (int round = 0; round < 3; round++)
        {
            for (final int length : new int[]{ 100_000, 100_000, 1_000_000, 100 })
            {
                Await.until("offered", this::tick, () -> offer(length));
                final long pauseEndNs = clock.nanoTime() + 2 * OutgoingPair.SILENCE_NS;
                Await.until("a pause", this::tick, () -> clock.nanoTime() > pauseEndNs);
            }
            run(8, 0);
        }
        assertEquals(offered, numbers.size());
        assertAliveAndInOrder();
    }

    @Test
    void aPathThatSilentlyDropsLongPacketsGetsShorterOnes()
    {
        link.maxPacketLength = 1280;
        shape(20, 0, 0);
        assertTrue(offer(2000));
        run(1, 0);
        awaitStreams();
        // The first frame is lost with its stream. The protocol would send it again.
        assertTrue(offer(2000));
        run(1, 0);
        assertEquals(List.of(1), numbers);
        assertEquals(StreamFlow.SAFE_MTU_LENGTH, sender.links().get(0).reducedMtuLength());
        assertTrue(TimeUnit.NANOSECONDS.toMillis(longestSilenceNs) < LEADER_TIMEOUT_MS);
    }
}
