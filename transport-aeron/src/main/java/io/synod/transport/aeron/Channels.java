// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import org.agrona.BitUtil;

/**
 * Builds all Aeron channels. A channel string received from a client is never used directly; only its endpoint is
 * extracted. A <em>term</em> is one of the three fixed-size buffers of an Aeron stream.
 */
final class Channels
{
    private static final String UDP_PREFIX = "aeron:udp?endpoint=";

    private static final int SHORT_TERM_LENGTH = 1 << 20;

    private Channels()
    {
    }

    static String udp(final String endpoint)
    {
        return UDP_PREFIX + endpoint;
    }

    static StreamTarget publication(
        final String host, final int port, final int termLength, final TransportConfig config)
    {
        final int mtuLength =
            config.plainLength(Endpoint.isLoopback(host) ? config.loopbackMtuLength() : config.mtuLength());
        return new StreamTarget(host, port, termLength, mtuLength(termLength, mtuLength), true);
    }

    /** Returns the target with fully allocated terms, so that the stream keeps working when memory runs low. */
    static StreamTarget preallocated(final StreamTarget target)
    {
        return new StreamTarget(target.host(), target.port(), target.termLength(), target.mtuLength(), false);
    }

    /**
     * Returns a shorter term length, to save memory. It is at least twice the receiver window, because only half a term
     * can be in flight. However, it never exceeds {@code termLength}.
     */
    static int shortTermLength(final int termLength, final TransportConfig config)
    {
        return Math.min(termLength,
            Math.max(SHORT_TERM_LENGTH, BitUtil.findNextPositivePowerOfTwo(2 * config.receiverWindowLength())));
    }

    /** Caps the MTU at the maximum message length for this term length, as Aeron requires. */
    static int mtuLength(final int termLength, final int configured)
    {
        return Math.min(configured, TransportConfig.maxFrameLength(termLength));
    }

    /**
     * Returns a subscription's channel. {@code address} must be an IP address; see {@link HostNames}. A subscription
     * that is not reliable skips lost datagrams.
     */
    static String subscription(final String address, final int port, final boolean isReliable)
    {
        return new ChannelUriStringBuilder()
            .media(CommonContext.UDP_MEDIA)
            .endpoint(Endpoint.text(address, port))
            .reliable(isReliable)
            .sparse(true)
            .build();
    }

    /**
     * Returns a subscription's channel with a port that the system chooses. A second subscription can share that port
     * by using the same tag.
     */
    static String ephemeralSubscription(final String address, final long tag)
    {
        return new ChannelUriStringBuilder()
            .media(CommonContext.UDP_MEDIA)
            .endpoint(Endpoint.text(address, 0))
            .tags(tag, null)
            .sparse(true)
            .build();
    }

    /**
     * Parses a client's response channel. Returns null unless it is a single endpoint. The terms are fully allocated,
     * so that a lack of space makes opening the stream fail. With sparse files, the member could instead crash later,
     * when it writes to a page that the full file system cannot provide.
     */
    static StreamTarget responsePublication(
        final String channel, final int termLength, final TransportConfig config)
    {
        if (channel == null || !channel.startsWith(UDP_PREFIX))
        {
            return null;
        }
        final Endpoint endpoint = Endpoint.parse(channel.substring(UDP_PREFIX.length()));
        if (endpoint.problem() != null || Endpoint.isWildcardOrMulticast(endpoint.host()))
        {
            return null;
        }
        return preallocated(publication(endpoint.host(), endpoint.port(), termLength, config));
    }
}
