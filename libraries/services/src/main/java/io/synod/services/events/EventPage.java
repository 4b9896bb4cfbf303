// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * The response to an {@link EventQuery}: the byte 1, three longs, and the events. Each event is its position as a long,
 * its key as in the query, and its JSON with an int for the length.
 *
 * @param floor   a position after which the member has all events for the query's keys.
 * @param head    the position of the newest event.
 * @param through the position through which the member has searched.
 */
public record EventPage(long floor, long head, long through, List<Item> items)
{
    static final int HEADER_LENGTH = 1 + 3 * Long.BYTES;

    /** An event. Its key is empty if it is for all listeners. */
    public record Item(long position, String key, ByteBuffer json)
    {
    }

    /** Whether a response is a page, and not an error. */
    public static boolean isOne(final byte[] response)
    {
        return response.length >= HEADER_LENGTH && response[0] == EventQuery.MARK;
    }

    /** Throws a {@link SynodException} if the response only begins like a page. */
    public static EventPage decode(final byte[] response)
    {
        final ByteBuffer in = ByteBuffer.wrap(response).position(1);
        final EventPage page = new EventPage(in.getLong(), in.getLong(), in.getLong(), new ArrayList<>());
        while (in.hasRemaining())
        {
            require(in, Long.BYTES + Short.BYTES);
            final long position = in.getLong();
            final String key = StandardCharsets.UTF_8.decode(take(in, in.getShort())).toString();
            require(in, Integer.BYTES);
            page.items.add(new Item(position, key, take(in, in.getInt())));
        }
        return page;
    }

    private static ByteBuffer take(final ByteBuffer in, final int length)
    {
        require(in, length);
        final ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }

    private static void require(final ByteBuffer in, final int length)
    {
        if (length < 0 || length > in.remaining())
        {
            throw new SynodException(Reason.UNDECODABLE,
                "the response is not a page of events: check that the members run a service on this log");
        }
    }
}
