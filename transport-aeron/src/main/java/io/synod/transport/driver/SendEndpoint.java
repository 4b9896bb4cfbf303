// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.io.File;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import io.synod.transport.keys.Party;
import io.synod.transport.keys.Session;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The media driver's sending socket, which is polled less often than in stock Aeron. It receives only feedback such as
 * status messages and NAKs, and a member has one such socket for each peer and client. Polling them all in each cycle
 * would take longer than polling the socket that receives commands. So a sending socket is read only when a selector
 * reports a datagram, or at intervals if there is no selector. The intervals are measured in time rather than cycles,
 * because a cycle may take milliseconds on a busy CPU.
 * <p>
 * A datagram that fails the checks of {@link AeronFrames} or {@link SentStream} is dropped, and counted as one of
 * Aeron's invalid packets. Data is sent and retransmitted through {@link StreamFlow}, which controls congestion. A
 * stream with a backlog is left to {@link BurstSender}.
 */
public class SendEndpoint extends SendChannelEndpoint
{
    /** The polling interval, far less than the time to send a whole receiver window. */
    private static final long INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /**
     * After the kernel rejects a burst (many datagrams in one system call), datagrams are sent one by one for this
     * long. Bursts are then tried again, because the route or the device may have changed.
     */
    private static final long BURST_PAUSE_NS = TimeUnit.SECONDS.toNanos(10);
    /** The most datagrams read per cycle, so that the member's other work is not starved. */
    private static final int MAX_READS = 256;

    private final CachedNanoClock clock;
    private final AtomicCounter invalidPackets;
    private final AtomicCounter naks;
    /** Keyed by Aeron's stream id and session id. */
    private final Long2ObjectHashMap<StreamFlow> streams = new Long2ObjectHashMap<>();
    private final File directory;
    private final ByteBuffer probeBuffer = ByteBuffer.allocateDirect(RttMeasurementFlyweight.HEADER_LENGTH);
    private final UnsafeBuffer received = new UnsafeBuffer();
    private final StatusMessageFlyweight receivedStatus = new StatusMessageFlyweight();
    private final NakFlyweight receivedNak = new NakFlyweight();
    private final RttMeasurementFlyweight receivedEcho = new RttMeasurementFlyweight();
    /** The congestion state that all streams share; null if each stream has its own destination. */
    private final PathFlow path;
    /** The paths that got a NAK or an echo in the current call of {@link #receive}. */
    private final List<PathFlow> pathsWithFeedback = new ArrayList<>(1);
    /** Null if the driver has dedicated threads, which datagrams do not wake. */
    private SocketWatcher sleeper;
    /** Null if {@link #sleeper} is. */
    private DriverCycle cycle;
    /** The socket's readiness flag; null if there is no sleeper to set it. */
    private ReadyFlag readyFlag;
    /** Encrypts and decrypts datagrams; null if the cluster has no key file. */
    private SealedSockets sealed;
    /** The encryption session of the latest datagram's sender; null if there are no keys. */
    private Session sender;
    private long nextReceiveNs;
    /** Whether Aeron's poller must handle the latest datagram. */
    private boolean isLeftToAeron;
    /** Null until Aeron passes it with the first status message. It has no public accessor. */
    private DriverConductorProxy conductor;
    /** Limits setup frames to unverified client addresses; null if this socket's receivers need no verification. */
    private SetupBudget budget;
    /** Null if UDP offload is not available. */
    private BurstSender bursts;
    private long nextBurstNs;

    /** Creates an endpoint without opening its socket. */
    public SendEndpoint(
        final UdpChannel udpChannel, final AtomicCounter statusIndicator, final MediaDriver.Context context)
    {
        super(udpChannel, statusIndicator, context);
        clock = context.senderCachedNanoClock();
        invalidPackets = context.systemCounters().get(SystemCounterDescriptor.INVALID_PACKETS);
        naks = context.systemCounters().get(SystemCounterDescriptor.NAK_MESSAGES_RECEIVED);
        nextReceiveNs = clock.nanoTime();
        nextBurstNs = clock.nanoTime();
        directory = context.aeronDirectory();
        path = connectAddress == null ? null : new PathFlow(clock.nanoTime());
    }

    /** Connects this endpoint to its media driver's shared objects. The budget may be null. */
    final void use(final SocketHelpers helpers, final SetupBudget newBudget)
    {
        bursts = helpers.bursts();
        if (path != null)
        {
            path.onOffload(bursts != null, 0);
        }
        budget = newBudget;
        sleeper = helpers.sleeper();
        cycle = helpers.cycle();
        sealed = helpers.sealed();
    }

    @Override
    public void registerForSend(final NetworkPublication publication)
    {
        final Session session =
            sealed == null ? null : sealed.sessionOf(publication.streamId(), udpChannel().remoteData().getPort());
        final StreamFlow flow = new StreamFlow(path == null ? new PathFlow(clock.nanoTime()) : path,
            new SentStream(session), publication, this::emit, probeBuffer, clock);
        final long key = SealedSockets.key(publication.streamId(), publication.sessionId());
        flow.stream.isUnverified = budget != null && connectAddress != null && session == null &&
            StreamIds.isClientsStreamId(publication.streamId());
        streams.put(key, flow);
        flow.path.streams.add(flow);
        StreamFlows.add(directory, key, flow);
        super.registerForSend(publication);
        if (cycle != null)
        {
            cycle.add(publication);
        }
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication)
    {
        super.unregisterForSend(publication);
        if (cycle != null)
        {
            cycle.remove(publication);
        }
        final long key = SealedSockets.key(publication.streamId(), publication.sessionId());
        final StreamFlow flow = streams.remove(key);
        if (flow != null)
        {
            flow.isDeferred = false;
            flow.path.streams.remove(flow);
            StreamFlows.remove(directory, key);
        }
    }

    /** Whether to drop a datagram, sent or received. Subclasses override this to simulate a faulty network. */
    protected boolean losesDatagram()
    {
        return false;
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator)
    {
        super.openDatagramChannel(statusIndicator);
        if (sleeper != null)
        {
            readyFlag = sleeper.register(receiveDatagramChannel);
            readyFlag.leaveTo(cycle);
        }
    }

    @Override
    public void close()
    {
        super.close();
        streams.forEachLong((key, flow) -> StreamFlows.remove(directory, key));
        if (sleeper != null)
        {
            sleeper.forgetClosed();
        }
    }

    @Override
    public int send(final ByteBuffer buffer)
    {
        return send(buffer, null);
    }

    /** The address is null if the socket is connected. */
    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress address)
    {
        // Data frames and setup frames have the stream id and session id at the same offsets.
        final StreamFlow flow = streams.get(SealedSockets.key(
            SentStream.intAt(buffer, DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET),
            SentStream.intAt(buffer, DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET)));
        // Until its first status message, a stream sends nothing but setup frames.
        if (flow != null && flow.stream.isUnverified &&
            !budget.trySpend(connectAddress.getAddress(), ++flow.stream.setups, buffer.remaining()))
        {
            return buffer.remaining();
        }
        if (flow == null)
        {
            return emit(buffer, null, address);
        }
        final boolean isDeferred = bursts != null && !bursts.isUsedBy(this) && clock.nanoTime() - nextBurstNs >= 0 &&
            flow.hasBacklog(buffer) && bursts.tryDefer(this, flow);
        return isDeferred ? 0 : flow.send(buffer, address);
    }

    /** The time of the sender's current cycle. */
    final long nowNs()
    {
        return clock.nanoTime();
    }

    /** Returns false if the socket buffer is full. The address is null if the socket is connected. */
    final boolean sendBurst(final Burst burst, final InetSocketAddress address)
    {
        final int bytes = burst.offloadedLength();
        final Burst.Outcome outcome = burst.send(sendDatagramChannel, address);
        if (path != null && bytes > 0 && outcome != Burst.Outcome.BLOCKED)
        {
            path.onOffload(outcome == Burst.Outcome.SENT, outcome == Burst.Outcome.SENT ? bytes : 0);
        }
        if (outcome == Burst.Outcome.REJECTED)
        {
            nextBurstNs = clock.nanoTime() + BURST_PAUSE_NS;
        }
        return outcome != Burst.Outcome.BLOCKED;
    }

    /** Encrypts and sends a datagram. The flow is null if the datagram's stream is unknown. */
    private int emit(final ByteBuffer buffer, final StreamFlow flow, final InetSocketAddress address)
    {
        final int length = buffer.remaining();
        if (losesDatagram())
        {
            return length;
        }
        final ByteBuffer datagram = sealed == null || sendDatagramChannel == null ? buffer :
            sealed.seal(buffer, flow, address == null ? connectAddress : address, sendDatagramChannel);
        return datagram != null && write(datagram, address) ? length : 0;
    }

    private boolean write(final ByteBuffer datagram, final InetSocketAddress address)
    {
        if (bursts != null && bursts.isUsedBy(this))
        {
            return bursts.add(datagram, address);
        }
        return (address == null ? super.send(datagram) : super.send(datagram, address)) > 0;
    }

    /**
     * Handles the waiting datagrams, and reports their total length to Aeron as the buffer's position. Aeron's poller
     * would read one per cycle. With long cycles, feedback would then queue up for seconds, and close the windows.
     * <p>
     * Retransmissions wait until the reading has ended, so a cycle resends at most one window. Each of them causes more
     * feedback, which would keep a sender that is slower than the round trip from its other work.
     */
    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        final InetSocketAddress source = readFeedback(buffer);
        while (!pathsWithFeedback.isEmpty())
        {
            pathsWithFeedback.remove(pathsWithFeedback.size() - 1).resendWaiting();
        }
        return source;
    }

    private void resendAfterReading(final PathFlow answered)
    {
        if (!pathsWithFeedback.contains(answered))
        {
            pathsWithFeedback.add(answered);
        }
    }

    private InetSocketAddress readFeedback(final ByteBuffer buffer)
    {
        final InetSocketAddress first =
            readyFlag == null ? receiveAtIntervals(buffer) : readyFlag.takeReady() ? super.receive(buffer) : null;
        int reads = 0;
        int bytes = 0;
        InetSocketAddress source = first;
        while (source != null)
        {
            bytes += buffer.position();
            isLeftToAeron = open(buffer, source) && !tryHandle(buffer.position(), source);
            if (isLeftToAeron)
            {
                return source;
            }
            source = ++reads < MAX_READS ? super.receive(buffer) : null;
        }
        buffer.clear().position(Math.min(bytes, buffer.capacity()));
        return first;
    }

    /** Makes Aeron's poller skip the datagrams that {@link #receive} has handled or dropped. */
    @Override
    public boolean isValidFrame(final UnsafeBuffer buffer, final int length)
    {
        return isLeftToAeron;
    }

    /** Decrypts and checks a datagram that ends at the buffer's position. Returns false if it must be dropped. */
    @SuppressWarnings("ReferenceEquality") // The poller always passes the same buffer.
    private boolean open(final ByteBuffer buffer, final InetSocketAddress source)
    {
        if (received.byteBuffer() != buffer)
        {
            received.wrap(buffer);
            receivedStatus.wrap(received);
            receivedNak.wrap(received);
            receivedEcho.wrap(received);
        }
        sender = sealed == null ? null : sealed.open(buffer, source, sendDatagramChannel);
        return (sealed == null || sender != null) && !losesDatagram() &&
            counted(AeronFrames.isWellFormed(received, buffer.position()) && isFromReceiver(received)) &&
            super.isValidFrame(received, buffer.position());
    }

    /** Handles the frequent kinds of feedback, and returns false for the others. */
    private boolean tryHandle(final int length, final InetSocketAddress source)
    {
        final int type = AeronFrames.typeAt(received, 0);
        if (type == HeaderFlyweight.HDR_TYPE_RTTM)
        {
            onRttMeasurement(receivedEcho, received, length, source);
        }
        else if (type == HeaderFlyweight.HDR_TYPE_NAK)
        {
            onNakMessage(receivedNak, received, length, source);
        }
        else if (type == HeaderFlyweight.HDR_TYPE_SM && conductor != null)
        {
            onStatusMessage(receivedStatus, received, length, source, conductor);
        }
        else
        {
            return false;
        }
        return true;
    }

    /** Only a member, or the client that a stream is for, may acknowledge the stream, end it or have it resent. */
    private boolean isFromReceiver(final UnsafeBuffer frame)
    {
        if (sender == null || sender.party().isMember())
        {
            return true;
        }
        // All frames that a receiver sends have the session id and stream id right after the common header.
        final StreamFlow flow = streams.get(SealedSockets.key(
            frame.getInt(HeaderFlyweight.MIN_HEADER_LENGTH + Integer.BYTES, LITTLE_ENDIAN),
            frame.getInt(HeaderFlyweight.MIN_HEADER_LENGTH, LITTLE_ENDIAN)));
        if (flow == null)
        {
            return true;
        }
        // Find the stream's intended receiver. On a client's driver, that is a member. The client's own party is used
        // in that case, because the client's sessions with members all carry the client's name.
        final Party receiver = flow.stream.session == null ? sealed.sessions.keys().party() :
            flow.stream.session.party();
        return receiver.name().equals(sender.party().name());
    }

    @Override
    public void onStatusMessage(
        final StatusMessageFlyweight status,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final DriverConductorProxy conductorProxy)
    {
        conductor = conductorProxy;
        final StreamFlow flow = streams.get(SealedSockets.key(status.streamId(), status.sessionId()));
        if (flow == null || (status.flags() & StatusMessageFlyweight.SEND_SETUP_FLAG) != 0)
        {
            super.onStatusMessage(status, buffer, length, source, conductor);
        }
        else if (counted(flow.stream.allowsStatus(status.consumptionTermOffset(), status.receiverWindowLength())))
        {
            super.onStatusMessage(status, buffer, length, source, conductor);
            flow.stream.isUnverified = false;
            flow.onStatus(status.consumptionTermId(), status.consumptionTermOffset());
        }
    }

    @Override
    public void onNakMessage(
        final NakFlyweight nak, final UnsafeBuffer buffer, final int length, final InetSocketAddress source)
    {
        final StreamFlow flow = streams.get(SealedSockets.key(nak.streamId(), nak.sessionId()));
        if (flow != null && counted(flow.stream.allowsNak(nak.termOffset(), nak.length())))
        {
            naks.incrementRelease();
            flow.onNak(nak.termId(), nak.termOffset(), nak.length());
            resendAfterReading(flow.path);
        }
    }

    @Override
    public void onRttMeasurement(
        final RttMeasurementFlyweight frame,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source)
    {
        final StreamFlow flow = streams.get(SealedSockets.key(frame.streamId(), frame.sessionId()));
        if (flow != null && (frame.flags() & RttMeasurementFlyweight.REPLY_FLAG) == 0)
        {
            flow.onEcho(frame.echoTimestampNs(), frame.receptionDelta());
            resendAfterReading(flow.path);
        }
        else
        {
            super.onRttMeasurement(frame, buffer, length, source);
        }
    }

    private boolean counted(final boolean isValid)
    {
        if (!isValid)
        {
            invalidPackets.increment();
        }
        return isValid;
    }

    private InetSocketAddress receiveAtIntervals(final ByteBuffer buffer)
    {
        final long nowNs = clock.nanoTime();
        if (nowNs - nextReceiveNs < 0)
        {
            return null;
        }
        final InetSocketAddress source = super.receive(buffer);
        if (source == null)
        {
            nextReceiveNs = nowNs + INTERVAL_NS;
        }
        return source;
    }
}
