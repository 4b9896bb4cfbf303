// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import io.synod.annotation.Internal;
import io.synod.transport.keys.Session;

/**
 * The socket of a receiver, whose datagrams wake the media driver's thread. It is read only if it has one. Also replies
 * to probes and passes on the datagrams of return routes, which are not for Aeron.
 * <p>
 * A datagram that fails the checks of {@link AeronFrames} or {@link ReceivedStream} is dropped, and counted as one of
 * Aeron's invalid packets unless it may be an ordinary duplicate.
 */
@Internal
public class ReceiveEndpoint extends ReceiveChannelEndpoint
{
    private final CachedNanoClock clock;
    private final AtomicCounter invalidPackets;
    private final AtomicCounter overRuns;
    private final AtomicCounter underRuns;
    private final ReceivedStreams streams;
    private final ReceiverFeedback.Naks naks = super::sendNakMessage;
    /** Null if the driver has threads of its own. */
    private SocketSleeper sleeper;
    private ProbeResponder probes;
    private RouteSockets routes;
    private SetupBudget budget;
    /** Null if there are no keys. */
    private SealedSockets sealed;
    private SocketSleeper.Ear ear;
    /** Who sent the latest datagram. */
    private Session session;

    /** A socket that is not open yet. */
    public ReceiveEndpoint(
        final UdpChannel udpChannel,
        final DataPacketDispatcher dispatcher,
        final AtomicCounter statusIndicator,
        final MediaDriver.Context context)
    {
        super(udpChannel, dispatcher, statusIndicator, context);
        clock = context.receiverCachedNanoClock();
        invalidPackets = context.systemCounters().get(SystemCounterDescriptor.INVALID_PACKETS);
        overRuns = context.systemCounters().get(SystemCounterDescriptor.FLOW_CONTROL_OVER_RUNS);
        underRuns = context.systemCounters().get(SystemCounterDescriptor.FLOW_CONTROL_UNDER_RUNS);
        streams = new ReceivedStreams(clock.nanoTime());
    }

    /** What it needs of its media driver. Sleeper and keys may be null. */
    final void use(
        final SocketSleeper newSleeper,
        final ProbeResponder newProbes,
        final SealedSockets newSealed,
        final RouteSockets newRoutes,
        final SetupBudget newBudget)
    {
        budget = newBudget;
        routes = newRoutes;
        sleeper = newSleeper;
        probes = newProbes;
        sealed = newSealed;
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator)
    {
        super.openDatagramChannel(statusIndicator);
        ear = sleeper == null ? null : sleeper.hear(receiveDatagramChannel);
        probes.listen(receiveDatagramChannel);
        routes.listen(receiveDatagramChannel);
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        final InetSocketAddress source = ear == null || ear.takeReady() ? super.receive(buffer) : null;
        if (source == null || routes.forward(buffer, source, receiveDatagramChannel))
        {
            return null;
        }
        if (sealed != null)
        {
            session = sealed.open(buffer, source, receiveDatagramChannel);
            if (session == null)
            {
                return null;
            }
        }
        return probes.take(buffer, source, receiveDatagramChannel) ||
            routes.take(buffer, source, receiveDatagramChannel) ? null : source;
    }

    @Override
    public boolean isValidFrame(final UnsafeBuffer buffer, final int length)
    {
        return counted(AeronFrames.isWellFormed(buffer, length)) && super.isValidFrame(buffer, length);
    }

    private boolean counted(final boolean isValid)
    {
        if (!isValid)
        {
            invalidPackets.increment();
        }
        return isValid;
    }

    @Override
    public void sendStatusMessage(
        final ImageConnection[] connections,
        final int sessionId,
        final int streamId,
        final int termId,
        final int termOffset,
        final int windowLength,
        final short flags)
    {
        streams.onStatus(streamId, sessionId, termId, termOffset);
        final ReceivedStream stream = streams.find(streamId, sessionId);
        final int window =
            stream == null ? windowLength : stream.feedback.onStatus(connections, sessionId, streamId, windowLength);
        super.sendStatusMessage(connections, sessionId, streamId, termId, termOffset, window, flags);
    }

    @Override
    public void sendNakMessage(
        final ImageConnection[] connections,
        final int sessionId,
        final int streamId,
        final int termId,
        final int termOffset,
        final int length)
    {
        final ReceivedStream stream = streams.find(streamId, sessionId);
        if (stream != null && stream.feedback.isActive())
        {
            stream.feedback.onFirstGap(termId, termOffset, length, naks, clock.nanoTime());
        }
        else
        {
            super.sendNakMessage(connections, sessionId, streamId, termId, termOffset, length);
        }
    }

    @Override
    public void onRttMeasurement(
        final RttMeasurementFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        final ReceivedStream stream = streams.find(header.streamId(), header.sessionId());
        if (stream != null && (sealed == null || sealed.admit(session, header.streamId(), header.sessionId())))
        {
            stream.source.onReceived(source, length);
            stream.feedback.onProbe(header.receptionDelta());
            super.onRttMeasurement(header, buffer, length, source, transportIndex);
        }
    }

    /** Echoes a probe. Aeron leaves the reception delta at 0; here it is the position that is complete, plus 1. */
    @Override
    public void sendRttMeasurement(
        final int transportIndex,
        final InetSocketAddress address,
        final int sessionId,
        final int streamId,
        final long echoTimestampNs,
        final long receptionDelta,
        final boolean isReply)
    {
        final ReceivedStream stream = streams.find(streamId, sessionId);
        super.sendRttMeasurement(transportIndex, address, sessionId, streamId, echoTimestampNs,
            stream == null ? receptionDelta : stream.completePosition() + 1, isReply);
    }

    @Override
    public int sendTo(final ByteBuffer buffer, final InetSocketAddress remoteAddress)
    {
        // All frames that a receiver sends have the ids right after the common header.
        final int streamId = SentStream.intAt(buffer, HeaderFlyweight.MIN_HEADER_LENGTH + Integer.BYTES);
        final ReceivedStream stream =
            streams.find(streamId, SentStream.intAt(buffer, HeaderFlyweight.MIN_HEADER_LENGTH));
        if (stream != null && !stream.source.trySpend(buffer.remaining()))
        {
            return buffer.remaining();
        }
        final boolean followsClient = stream != null && streamId == Channels.REQUESTS_STREAM_ID;
        return sealAndSend(buffer, followsClient ? stream.source.address() : remoteAddress);
    }

    private int sealAndSend(final ByteBuffer buffer, final InetSocketAddress remoteAddress)
    {
        final int length = buffer.remaining();
        if (sealed == null)
        {
            return super.sendTo(buffer, remoteAddress);
        }
        final ByteBuffer datagram = sealed.sealReply(buffer, remoteAddress);
        return datagram != null && super.sendTo(datagram, remoteAddress) > 0 ? length : 0;
    }

    @Override
    public void onSetupMessage(
        final SetupFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        final boolean isAdmitted = sealed == null || sealed.admit(session, header.streamId(), header.sessionId());
        if (isAdmitted && counted(streams.onSetup(
            header.streamId(), header.sessionId(), header.initialTermId(), header.termLength(), clock.nanoTime())))
        {
            streams.find(header.streamId(), header.sessionId()).source.onReceived(source, length);
            super.onSetupMessage(header, buffer, length, source, transportIndex);
        }
    }

    @Override
    public int onDataPacket(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        if (sealed != null && !sealed.admit(session, header.streamId(), header.sessionId()))
        {
            return 0;
        }
        final int received = store(header, buffer, length, source, transportIndex);
        if (sleeper != null && Channels.isClientsStreamId(header.streamId()))
        {
            sleeper.localClients.wakeAll();
        }
        return received;
    }

    /** Gives a datagram to Aeron if it fits its stream, and records it if Aeron has stored it. */
    private int store(
        final DataHeaderFlyweight header,
        final UnsafeBuffer buffer,
        final int length,
        final InetSocketAddress source,
        final int transportIndex)
    {
        final ReceivedStream stream = streams.find(header.streamId(), header.sessionId());
        if (stream == null)
        {
            // Without an image Aeron only asks for a setup frame.
            return super.onDataPacket(header, buffer, length, source, transportIndex);
        }
        stream.source.onReceived(source, length);
        if (header.streamId() == Channels.REQUESTS_STREAM_ID)
        {
            budget.onRequests(source.getAddress(), length);
        }
        if (stream.source.isFirstData())
        {
            routes.onStreamWorks(source, receiveDatagramChannel);
        }
        final int termId = header.termId();
        final int termOffset = header.termOffset();
        final int termBytes = AeronFrames.termBytes(buffer, length);
        if (!counted(stream.fits(termOffset, termBytes)) ||
            termBytes > 0 && !stream.isNew(termId, termOffset, termBytes))
        {
            return 0;
        }
        // Only these counters show that Aeron has dropped a datagram outside its window. No other thread writes them.
        final long dropped = overRuns.get() + underRuns.get();
        final int received = super.onDataPacket(header, buffer, length, source, transportIndex);
        if (received == 0)
        {
            stream.onNoImage();
        }
        else if (termBytes > 0 && overRuns.get() + underRuns.get() == dropped)
        {
            stream.onStored(termId, termOffset, termBytes);
            if (header.streamId() != Channels.HEARTBEATS_STREAM_ID)
            {
                stream.feedback.onStored(naks);
            }
        }
        return received;
    }

    @Override
    public void close()
    {
        super.close();
        if (sleeper != null)
        {
            sleeper.forgetClosed();
        }
    }
}
