// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.synod.ReadMark;
import io.synod.Subscription;
import io.synod.spi.UnnamedSubscription;

/**
 * Lets a subscription's handler wait for the result of a query to the subscribed log, as a {@link
 * io.synod.MachineKind#reader} may do. A simulation cannot block, so waiting for the query's future throws an
 * exception, which ends the poll. Once the result has arrived, a later poll delivers the same command again. The
 * handler then repeats its query, and gets the result at once.
 */
final class WaitingSubscription implements UnnamedSubscription
{
    private final Subscription subscription;
    private final Query query;
    /** The query that the handler waits for; null if there is none. {@code result} is its future. */
    private byte[] awaited;
    private CompletableFuture<byte[]> result;

    /**
     * Intercepts a connection's queries. If a handler sends one, the subscription that is being polled remembers it.
     */
    static final class Query
    {
        private WaitingSubscription polled;

        CompletableFuture<byte[]> resume(final byte[] bytes, final Supplier<CompletableFuture<byte[]>> send)
        {
            if (polled == null)
            {
                return send.get();
            }
            polled.result = Arrays.equals(bytes, polled.awaited) ? polled.result : send.get();
            polled.awaited = polled.result.isDone() ? null : bytes.clone();
            return polled.result;
        }
    }

    WaitingSubscription(final Subscription subscription, final Query query)
    {
        this.subscription = subscription;
        this.query = query;
    }

    @Override
    public int poll(final int limit)
    {
        if (awaited != null && !result.isDone())
        {
            return 0;
        }
        final long before = nextSequence();
        query.polled = this;
        try
        {
            final int delivered = subscription.poll(limit);
            awaited = null;
            return delivered;
        }
        catch (final IllegalStateException ex)
        {
            if (awaited == null || result.isDone())
            {
                throw ex;
            }
            return (int)(nextSequence() - before);
        }
        finally
        {
            query.polled = null;
        }
    }

    @Override
    public boolean isServed()
    {
        return subscription.isServed();
    }

    @Override
    public long nextSequence()
    {
        return subscription.nextSequence();
    }

    @Override
    public void advance(final ReadMark mark)
    {
        subscription.advance(mark);
    }

    @Override
    public boolean isClosed()
    {
        return subscription.isClosed();
    }

    @Override
    public void close()
    {
        subscription.close();
    }
}
