// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.TimeUnit;

import io.aeron.Aeron;
import io.aeron.ControlledFragmentAssembler;
import io.aeron.ErrorCode;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.concurrent.NanoClock;

import io.synod.protocol.ConfigException;
import io.synod.transport.driver.SealedSockets;
import io.synod.transport.keys.Session;

/** An Aeron subscription that reassembles fragments into frames. */
final class FrameSubscription implements AutoCloseable
{
    private static final long RETRY_FOR_NS = TimeUnit.SECONDS.toNanos(10);

    private final ControlledFragmentAssembler assembler = new ControlledFragmentAssembler(this::onWhole);
    private final ControlledFragmentHandler fragments = this::onFragment;
    /** The offset in Aeron's term buffer of the first fragment of each sender's latest frame, by Aeron session id. */
    private final Int2IntHashMap firstOffsets = new Int2IntHashMap(-1);
    private final Aeron aeron;
    private final String option;
    /** Null while the driver is opening it, for {@link #registrationId}. */
    private Subscription subscription;
    private long registrationId;
    private ControlledFrameHandler handler;
    private int streamId;
    private int sessionId;
    private boolean isRefused;
    private boolean isOldestFirst;
    /** Null unless this is a stream of commands. */
    private Arrivals arrivals;

    /**
     * Opens the subscription and blocks until the driver has done so. The Aeron client must belong to this thread.
     * {@code option} is the configuration option that the channel comes from, for error messages.
     */
    FrameSubscription(final Aeron aeron, final String channel, final int streamId, final String option)
    {
        this(aeron, option);
        subscription = subscribe(channel, streamId);
    }

    private FrameSubscription(final Aeron aeron, final String option)
    {
        this.aeron = aeron;
        this.option = option;
    }

    /**
     * Begins to open a stream on a channel that is bound already, without waiting for the driver. {@code arrivals} is
     * null unless it is a stream of commands.
     */
    static FrameSubscription begin(
        final Aeron aeron, final String channel, final int streamId, final String option, final Arrivals arrivals)
    {
        final FrameSubscription frames = new FrameSubscription(aeron, option).reportTo(arrivals);
        frames.registrationId = aeron.asyncAddSubscription(
            channel, streamId, arrivals == null ? null : image -> arrivals.onArrival(), frames::onUnavailable);
        return frames;
    }

    boolean isOpen()
    {
        try
        {
            subscription = subscription == null ? aeron.getSubscription(registrationId) : subscription;
            return subscription != null;
        }
        catch (final RegistrationException ex)
        {
            throw new ConfigException(option + " cannot be bound: " + ex.getMessage());
        }
    }

    private Subscription subscribe(final String channel, final int streamId)
    {
        final NanoClock clock = aeron.context().nanoClock();
        final long deadlineNs = clock.nanoTime() + RETRY_FOR_NS;
        while (true)
        {
            try
            {
                return aeron.addSubscription(channel, streamId, null, this::onUnavailable);
            }
            catch (final RegistrationException ex)
            {
                // Retry if the socket of an earlier subscription to the same endpoint is still being closed.
                if (ex.errorCode() != ErrorCode.RESOURCE_TEMPORARILY_UNAVAILABLE ||
                    deadlineNs - clock.nanoTime() < 0)
                {
                    throw new ConfigException(option + " cannot be bound: " + ex.getMessage());
                }
            }
        }
    }

    private void onUnavailable(final Image image)
    {
        assembler.freeSessionBuffer(image.sessionId());
        firstOffsets.remove(image.sessionId());
        if (arrivals != null)
        {
            arrivals.forget(image.sessionId());
        }
    }

    /**
     * Passes a fragment to Aeron's assembler, unless its frame is too long. The assembler has no length limit of its
     * own, so skipping a fragment is the way to make it drop the frame.
     */
    private Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        if (arrivals != null)
        {
            arrivals.onFragment(buffer, offset, length, header);
        }
        final int flags = header.flags() & FrameDescriptor.UNFRAGMENTED;
        if (flags == FrameDescriptor.BEGIN_FRAG_FLAG)
        {
            firstOffsets.put(header.sessionId(), header.termOffset());
        }
        else if (flags != FrameDescriptor.UNFRAGMENTED)
        {
            // The distance between the offsets includes the fragments' headers. Allow twice the maximum frame length,
            // because a fragment's header is at most as long as its payload.
            final int limit = 2 * TransportConfig.maxFrameLength(buffer.capacity());
            if (header.termOffset() - firstOffsets.get(header.sessionId()) > limit)
            {
                return Action.CONTINUE;
            }
        }
        return assembler.onFragment(buffer, offset, length, header);
    }

    private Action onWhole(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        streamId = header.streamId();
        sessionId = header.sessionId();
        isRefused = !handler.onFrame(buffer, offset, length);
        return isRefused ? Action.ABORT : Action.CONTINUE;
    }

    /** Returns the encryption session of the latest frame's sender. */
    Session sender(final SealedSockets sealed)
    {
        return sealed.owner(streamId, sessionId);
    }

    int poll(final ControlledFrameHandler newHandler, final int fragmentLimit)
    {
        if (subscription == null && !isOpen())
        {
            return 0;
        }
        handler = newHandler;
        return isOldestFirst ? pollOldest(fragmentLimit) : subscription.controlledPoll(fragments, fragmentLimit);
    }

    /** Makes {@link #poll} read the oldest nonempty stream, so that a {@link GrowingPublication} stays in order. */
    FrameSubscription oldestFirst()
    {
        isOldestFirst = true;
        return this;
    }

    FrameSubscription reportTo(final Arrivals newArrivals)
    {
        arrivals = newArrivals;
        return this;
    }

    private int pollOldest(final int fragmentLimit)
    {
        int count = 0;
        isRefused = false;
        for (int i = 0; count == 0 && !isRefused && i < subscription.imageCount(); i++)
        {
            count = pollPastPadding(subscription.imageAtIndex(i), fragmentLimit);
        }
        return count;
    }

    /** Aeron's poll stops at the end of a term, and does not count the padding there. The stream would seem empty. */
    private int pollPastPadding(final Image image, final int fragmentLimit)
    {
        final long position = image.position();
        final int count = image.controlledPoll(fragments, fragmentLimit);
        return count == 0 && !isRefused && image.position() != position ?
            image.controlledPoll(fragments, fragmentLimit) : count;
    }

    /** The local address and the port that the system chose; null while they are unknown. */
    String resolvedEndpoint()
    {
        return subscription.resolvedEndpoint();
    }

    @Override
    public void close()
    {
        if (subscription != null)
        {
            subscription.close();
        }
        else if (!aeron.isClosed())
        {
            aeron.asyncRemoveSubscription(registrationId);
        }
        assembler.clear();
    }
}
