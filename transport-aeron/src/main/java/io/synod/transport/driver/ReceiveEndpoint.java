// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.io.File;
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
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import io.synod.transport.keys.Session;

/**
 * The media driver's receiving socket. An arriving datagram wakes the driver's thread, and the socket is read only if a
 * datagram is waiting. This class also handles datagrams that are not for Aeron: it answers probes, and
 * forwards the datagrams of {@link ReturnRoute}s.
 * <p>
 * Aeron's poller would read only one datagram per cycle. So {@link #read} handles all datagrams itself, until the
 * socket is empty. Commands that are received together are also processed together, which saves system calls.
 * <p>
 * A datagram that fails the checks of {@link AeronFrames} or {@link ReceivedStream} is dropped. It counts as one of
 * Aeron's invalid packets, unless it could be an ordinary duplicate.
 */
public class ReceiveEndpoint extends ReceiveChannelEndpoint
{
    /** A shorter read takes too little time to measure how fast this process reads. */
    private static final int LONG_READ = 1024;

    /** The most bytes read per cycle, so that the member's other work is not starved. */
    private static final int MAX_BYTES = 256 << 10;
    private static final int MAX_READS = MAX_BYTES / LONG_READ;
    /**
     * The most datagrams taken from one read, which bounds the work that a forged datagram causes. Linux coalesces
     * fewer than this into one read.
     */
    private static final int MAX_DATAGRAMS_PER_READ = 128;

    private final UnsafeBuffer frame = new UnsafeBuffer();
    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final RttMeasurementFlyweight probe = new RttMeasurementFlyweight();
    private final CachedNanoClock clock;
    /** Unlike {@link #clock}, it advances within a cycle. */
    private final NanoClock exactClock;
    private final AtomicCounter invalidPackets;
    private final AtomicCounter overRuns;
    private final AtomicCounter underRuns;
    private final ReceivedStreams streams;
    private final File directory;
    private final ReceiverFeedback.Naks naks = super::sendNakMessage;

    private SocketHelpers helpers;
    private SetupBudget budget;
    private ReadBudget readBudget;
    private boolean hasClientStreams;

    /** Encrypts and decrypts datagrams; null if the cluster has no key file. */
    private SealedSockets sealed;
    private ReadyFlag readyFlag;
    /** The encryption session of the latest datagram's sender. */
    private Session session;
    /** Whether one read may return several datagrams. */
    private boolean isCoalescing;
    /** The sender of the first datagram of the latest {@link #read}; null if there was none. */
    private InetSocketAddress first;

    /** Creates an endpoint without opening its socket. */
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
        exactClock = context.nanoClock();
        directory = context.aeronDirectory();
        streams = new ReceivedStreams(clock.nanoTime());
    }

    final void use(final SocketHelpers newHelpers, final SetupBudget newBudget, final ReadBudget newReadBudget)
    {
        readBudget = newReadBudget;
        helpers = newHelpers;
        budget = newBudget;
        sealed = newHelpers.sealed();
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator)
    {
        super.openDatagramChannel(statusIndicator);
        isCoalescing = helpers.bursts() != null && UdpOffload.tryCoalesce(receiveDatagramChannel);
        if (helpers.sleeper() != null)
        {
            readyFlag = helpers.sleeper().register(receiveDatagramChannel);
            helpers.cycle().add(this);
        }
        helpers.probes().listen(receiveDatagramChannel);
        helpers.routes().listen(receiveDatagramChannel);
    }

    /** Handles the waiting datagrams, and reports their total length to Aeron as the buffer's position. */
    @Override
    public InetSocketAddress receive(final ByteBuffer buffer)
    {
        final int bytes = read(buffer);
        buffer.clear().position(Math.min(bytes, buffer.capacity()));
        return first;
    }

    /** Whether a datagram may be waiting. Only for a socket that has a {@link SocketWatcher}. */
    final boolean isReady()
    {
        return readyFlag.isReady();
    }

    /** Handles the waiting datagrams, and returns their total length. */
    final int read(final ByteBuffer buffer)
    {
        first = readyFlag == null || readyFlag.takeReady() ? super.receive(buffer) : null;
        final boolean isTimed = first != null && hasClientStreams;
        final long startNs = isTimed ? exactClock.nanoTime() : 0;
        int reads = 0;
        int bytes = 0;
        boolean isAtLimit = false;
        InetSocketAddress source = first;
        while (source != null)
        {
            final int length = buffer.position();
            bytes += length;
            onRead(buffer, length, source);
            isAtLimit = bytes >= MAX_BYTES || ++reads >= MAX_READS;
            source = isAtLimit ? null : super.receive(buffer);
        }
        if (isAtLimit && readyFlag != null)
        {
            readyFlag.setReady();
        }
        if (isTimed && bytes >= LONG_READ)
        {
            readBudget.onRead(bytes, exactClock.nanoTime() - startNs);
        }
        return bytes;
    }

    /** Returns false so that Aeron's poller skips the datagram, which {@link #receive} has already handled. */
    @Override
    public boolean isValidFrame(final UnsafeBuffer buffer, final int length)
    {
        return false;
    }

    @SuppressWarnings("ReferenceEquality") // The poller always passes the same buffer.
    private void onRead(final ByteBuffer buffer, final int limit, final InetSocketAddress source)
    {
        if (frame.byteBuffer() != buffer)
        {
            frame.wrap(buffer);
            data.wrap(frame);
            setup.wrap(frame);
            probe.wrap(frame);
        }
        int offset = 0;
        int datagrams = 0;
        do
        {
            final int length = isCoalescing ? Coalesced.lengthAt(frame, offset, limit) : limit;
            if (offset > 0)
            {
                // Move the datagram to offset 0, where the handlers expect it. This overwrites only datagrams that have
                // been handled.
                frame.putBytes(0, frame, offset, length);
            }
            onDatagram(buffer.clear().position(length), source);
            offset += length;
        }
        while (offset < limit && ++datagrams < MAX_DATAGRAMS_PER_READ);
    }

    /** Whether to drop a received datagram. Subclasses override this to simulate a faulty network. */
    protected boolean losesDatagram(final InetSocketAddress source)
    {
        return false;
    }

    /** Handles a datagram that ends at the buffer's position. */
    private void onDatagram(final ByteBuffer buffer, final InetSocketAddress source)
    {
        if (losesDatagram(source) || helpers.routes().forward(buffer, source, receiveDatagramChannel))
        {
            return;
        }
        if (sealed != null)
        {
            session = sealed.open(buffer, source, receiveDatagramChannel);
            if (session == null)
            {
                return;
            }
        }
        final int length = buffer.position();
        if (!helpers.probes().take(buffer, source, receiveDatagramChannel) &&
            !helpers.routes().take(buffer, source, receiveDatagramChannel) &&
            counted(AeronFrames.isWellFormed(frame, length)) && super.isValidFrame(frame, length))
        {
            switch (AeronFrames.typeAt(frame, 0))
            {
                case HeaderFlyweight.HDR_TYPE_DATA, HeaderFlyweight.HDR_TYPE_PAD ->
                    onDataPacket(data, frame, length, source, 0);
                case HeaderFlyweight.HDR_TYPE_SETUP -> onSetupMessage(setup, frame, length, source, 0);
                case HeaderFlyweight.HDR_TYPE_RTTM -> onRttMeasurement(probe, frame, length, source, 0);
                default ->
                {
                    // The other frame types are meant for senders.
                }
            }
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
        final int scaled =
            stream == null ? windowLength : stream.feedback.onStatus(connections, sessionId, streamId, windowLength);
        final int window = StreamIds.isClientsStreamId(streamId) ?
            (int)Math.min(scaled, Math.max(windowLength, readBudget.bytes())) : scaled;
        if (stream == null || flags != 0 || StreamIds.isBetweenMembers(streamId) ||
            stream.feedback.takeStatusDue(stream.position(termId, termOffset) + window, clock.nanoTime()))
        {
            super.sendStatusMessage(connections, sessionId, streamId, termId, termOffset, window, flags);
        }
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
            stream.onDatagram(source, length);
            stream.feedback.onProbe(header.receptionDelta());
            super.onRttMeasurement(header, buffer, length, source, transportIndex);
        }
    }

    /**
     * Echoes an RTT probe. The reception delta field, which Aeron leaves at 0, carries 1 plus the position up to which
     * the stream has no gaps.
     */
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
        // All frames that a receiver sends have the session id and stream id right after the common header.
        final int streamId = SentStream.intAt(buffer, HeaderFlyweight.MIN_HEADER_LENGTH + Integer.BYTES);
        final ReceivedStream stream =
            streams.find(streamId, SentStream.intAt(buffer, HeaderFlyweight.MIN_HEADER_LENGTH));
        if (stream != null && !stream.source.trySpend(buffer.remaining()))
        {
            return buffer.remaining();
        }
        final boolean followsClient = stream != null && streamId == StreamIds.REQUESTS_STREAM_ID;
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
        requestFullCycle();
        final boolean isAdmitted = sealed == null || sealed.admit(session, header.streamId(), header.sessionId());
        if (isAdmitted && counted(streams.onSetup(
            header.streamId(), header.sessionId(), header.initialTermId(), header.termLength(), clock.nanoTime())))
        {
            final ReceivedStream stream = streams.find(header.streamId(), header.sessionId());
            hasClientStreams |= StreamIds.isClientsStreamId(header.streamId());
            if (stream.watcher == null)
            {
                stream.watcher = StreamWatchers.onSender(directory, header.streamId(), header.sessionId());
            }
            stream.onDatagram(source, length);
            stream.feedback.onSenderHeard();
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
        return store(header, buffer, length, source, transportIndex);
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
        final int termBytes = AeronFrames.termBytes(buffer, length);
        if (stream == null || termBytes == 0)
        {
            // The stream may be new, or a heartbeat may end it.
            requestFullCycle();
        }
        if (stream == null)
        {
            // Aeron has no buffers (image) for this stream yet, and only asks the sender for a setup frame.
            return super.onDataPacket(header, buffer, length, source, transportIndex);
        }
        stream.onDatagram(source, length);
        stream.feedback.onSenderHeard();
        if (header.streamId() == StreamIds.REQUESTS_STREAM_ID)
        {
            budget.onRequests(source.getAddress(), length);
        }
        if (stream.source.isFirstData())
        {
            helpers.routes().onStreamWorks(source, receiveDatagramChannel);
        }
        final int termId = header.termId();
        final int termOffset = header.termOffset();
        if (!counted(stream.fits(termOffset, termBytes)) ||
            termBytes > 0 && !stream.isNew(termId, termOffset, termBytes))
        {
            return 0;
        }
        // Aeron silently drops a datagram outside its window, and only increments one of these counters. So compare
        // them before and after the call. No other thread writes them.
        final long dropped = overRuns.get() + underRuns.get();
        final int received = super.onDataPacket(header, buffer, length, source, transportIndex);
        if (received == 0)
        {
            stream.onNoImage();
        }
        else if (termBytes > 0 && overRuns.get() + underRuns.get() == dropped)
        {
            stream.onStored(termId, termOffset, termBytes);
            if (header.streamId() != StreamIds.HEARTBEATS_STREAM_ID)
            {
                stream.feedback.onStored(naks);
            }
        }
        if (helpers.cycle() != null && stream.position(termId, termOffset) > stream.completePosition())
        {
            // Something before this datagram is missing, and Aeron takes several cycles to send a NAK.
            helpers.cycle().requestFullCycles();
        }
        return received;
    }

    private void requestFullCycle()
    {
        if (helpers.cycle() != null)
        {
            helpers.cycle().requestFullCycle();
        }
    }

    @Override
    public void close()
    {
        super.close();
        if (helpers.sleeper() != null)
        {
            helpers.cycle().remove(this);
            helpers.sleeper().forgetClosed();
        }
    }
}
