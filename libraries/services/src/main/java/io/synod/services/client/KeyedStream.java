// SPDX-License-Identifier: Apache-2.0
package io.synod.services.client;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjLongConsumer;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.events.EventPage;
import io.synod.services.events.EventQuery;

/** Has the methods of {@code EventStream}. An {@link EventPoller} passes events to it, on its thread. */
public class KeyedStream
{
    private static final System.Logger LOG = System.getLogger(KeyedStream.class.getName());

    /** Empty if the stream wants only the events for all listeners. */
    final String key;

    private final ObjLongConsumer<ByteBuffer> handler;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Object handling = new Object();
    private volatile boolean isStopped;
    private volatile long position;

    /** The handler takes an event's JSON and position. */
    public KeyedStream(final String key, final long position, final ObjLongConsumer<ByteBuffer> handler)
    {
        // An unpaired surrogate comes back from the members as a question mark.
        this.key = key == null ? "" : new String(EventQuery.keyBytes(key), StandardCharsets.UTF_8);
        this.position = position;
        this.handler = handler;
    }

    boolean isStopped()
    {
        return isStopped;
    }

    /** Stops the stream if the member cannot continue at its position. */
    public void check(final EventPage page)
    {
        if (position > page.head())
        {
            stop(new SynodException(Reason.INVALID_POSITION, "the position " + position + " is beyond the service's " +
                "newest event, so it is from another log: listen from now, and query the current state"));
        }
        else if (position < page.floor() && position != EventQuery.OLDEST)
        {
            stop(new SynodException(Reason.TRUNCATED, "the service no longer has the events after position " +
                position + ": the listener fell behind its event buffer, or the log was restored or replaced. Listen " +
                "from now, and query the current state"));
        }
    }

    void deliver(final EventPage.Item item)
    {
        try
        {
            synchronized (handling)
            {
                if (!isStopped && item.position() > position)
                {
                    handler.accept(item.json(), item.position());
                    position = item.position();
                }
            }
        }
        catch (final Throwable ex)
        {
            stop(ex);
        }
        // An interrupt that a handler has left would fail the other streams' query.
        Thread.interrupted();
    }

    /** Called when all events through a position have been passed to {@link #deliver}. */
    void advance(final long through)
    {
        if (!isStopped && through > position)
        {
            position = through;
        }
    }

    /** {@code failure} is null if the stream or its log was closed. */
    void stop(final Throwable failure)
    {
        final boolean wasStopped = isStopped;
        isStopped = true;
        if (failure == null || wasStopped)
        {
            ended.complete(null);
        }
        else
        {
            LOG.log(System.Logger.Level.ERROR, "an event stream has stopped at position " + position, failure);
            ended.completeExceptionally(failure);
        }
    }

    public long position()
    {
        return position;
    }

    public CompletableFuture<Void> completion()
    {
        return ended.copy();
    }

    public void close()
    {
        synchronized (handling)
        {
            isStopped = true;
        }
        ended.complete(null);
    }
}
