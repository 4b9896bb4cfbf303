// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

import io.aeron.Aeron;
import org.agrona.CloseHelper;

import io.synod.transport.driver.SealedSockets;
import io.synod.transport.driver.StreamIds;
import io.synod.transport.keys.Session;

/** Polls the subscriptions to one stream at several addresses as one, in round-robin order so that none starves. */
final class FrameSubscriptions implements AutoCloseable
{
    final List<String> channels;
    private final FrameSubscription[] all;
    private int first;
    private FrameSubscription polled;
    private FrameHandler acceptingHandler;
    private final ControlledFrameHandler acceptingAll = (buffer, offset, length) ->
    {
        acceptingHandler.onFrame(buffer, offset, length);
        return true;
    };

    FrameSubscriptions(final List<String> channels, final Function<String, FrameSubscription> open)
    {
        this.channels = channels;
        all = channels.stream().map(open).toArray(FrameSubscription[]::new);
        polled = all[0];
    }

    /** Subscribes to a stream at a member's address. */
    static FrameSubscriptions of(
        final Aeron aeron,
        final HostNames names,
        final MemberAddresses members,
        final ListenAddress own,
        final int streamId)
    {
        final String option = own.option();
        final String forOthers =
            own.isApart() ? null : OwnHost.addressForOthers(names, own.host(), members, option);
        final boolean isReliable = streamId != StreamIds.HEARTBEATS_STREAM_ID;
        final List<String> channels = Stream.of(names.addressOf(own.host(), option), forOthers).filter(Objects::nonNull)
            .map(address -> Channels.subscription(address, own.port(), isReliable)).toList();
        return new FrameSubscriptions(channels, channel -> new FrameSubscription(aeron, channel, streamId, option));
    }

    /** The first address, with the port that the system chose; null while they are unknown. */
    String resolvedEndpoint()
    {
        return all[0].resolvedEndpoint();
    }

    boolean areOpen()
    {
        boolean areOpen = true;
        for (final FrameSubscription subscription : all)
        {
            areOpen &= subscription.isOpen();
        }
        return areOpen;
    }

    /** Polls for a handler that never applies back pressure. */
    int pollAll(final FrameHandler newHandler, final int fragmentLimit)
    {
        acceptingHandler = newHandler;
        return poll(acceptingAll, fragmentLimit);
    }

    int poll(final ControlledFrameHandler handler, final int fragmentLimit)
    {
        first = first + 1 < all.length ? first + 1 : 0;
        int fragments = 0;
        for (int i = first; i < all.length && fragments < fragmentLimit; i++)
        {
            fragments += poll(all[i], handler, fragmentLimit - fragments);
        }
        for (int i = 0; i < first && fragments < fragmentLimit; i++)
        {
            fragments += poll(all[i], handler, fragmentLimit - fragments);
        }
        return fragments;
    }

    private int poll(final FrameSubscription next, final ControlledFrameHandler handler, final int fragmentLimit)
    {
        final FrameSubscription last = polled;
        polled = next;
        final int fragments = next.poll(handler, fragmentLimit);
        polled = fragments == 0 ? last : next;
        return fragments;
    }

    /** Returns the encryption session of the latest frame's sender; null without a key file. */
    Session sender(final SealedSockets sealed)
    {
        return sealed == null ? null : polled.sender(sealed);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(all);
    }
}
