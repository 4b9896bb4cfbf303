// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;

/**
 * The target of a stream, and the lengths of its Aeron term buffers and datagrams.
 *
 * @param host     name or address.
 * @param isSparse whether memory is allocated page by page at the first write, and not all at once.
 */
record StreamTarget(String host, int port, int termLength, int mtuLength, boolean isSparse)
{
    StreamTarget withTermLength(final int newTermLength)
    {
        return new StreamTarget(host, port, newTermLength, Channels.mtuLength(newTermLength, mtuLength), isSparse);
    }

    StreamTarget withMtuLength(final int newMtuLength)
    {
        return new StreamTarget(host, port, termLength, newMtuLength, isSparse);
    }

    /** Whether the host is a name, which must be looked up first. */
    boolean isNamed()
    {
        return !Endpoint.isAddress(host);
    }

    /** The Aeron channel URI. The host must be an IP address. */
    String channel()
    {
        return channelAt(host);
    }

    String channelAt(final String address)
    {
        return new ChannelUriStringBuilder().termLength(termLength).mtu(mtuLength).sparse(isSparse)
            .media(CommonContext.UDP_MEDIA).endpoint(Endpoint.text(address, port)).build();
    }

    @Override
    public String toString()
    {
        return Endpoint.text(host, port);
    }
}
