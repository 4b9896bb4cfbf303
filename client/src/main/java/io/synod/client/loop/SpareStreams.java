// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;

import io.synod.transport.aeron.CommandChannel;

/**
 * The dedicated command streams of subscriptions that have just closed, which new subscriptions reuse. Aeron frees a
 * stream's megabytes only seconds after it has closed. Without reuse, the shared memory of the client and the members
 * would grow with the rate of new subscriptions. A new reader ignores the frames that are left in a stream, because
 * they have another connection's id.
 */
final class SpareStreams
{
    private static final long KEEP_NS = TimeUnit.SECONDS.toNanos(2);

    /** {@code memberSeed} makes the next subscription prefer the same member, whose end may still be open. */
    record Spare(CommandChannel stream, long memberSeed, long sinceNs)
    {
    }

    /** The oldest first. */
    private final Deque<Spare> spares = new ArrayDeque<>();

    void add(final Spare spare)
    {
        spares.addLast(spare);
    }

    boolean isEmpty()
    {
        return spares.isEmpty();
    }

    /** Takes the newest stream, so that surplus ones expire. */
    Spare take()
    {
        return spares.removeLast();
    }

    void closeExpired(final long nowNs)
    {
        while (!spares.isEmpty() && nowNs - spares.getFirst().sinceNs() >= KEEP_NS)
        {
            spares.removeFirst().stream().close();
        }
    }

    void closeAll()
    {
        while (!spares.isEmpty())
        {
            CloseHelper.quietClose(take().stream());
        }
    }
}
