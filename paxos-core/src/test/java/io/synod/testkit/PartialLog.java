// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.synod.Append;
import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.Querier;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;

/** A log for tests that use a part of it. It rejects all other calls. */
public abstract class PartialLog implements OrderedLog
{
    /** Opens the subscription on which {@link #subscribe(Start, CommandHandler)} is built. */
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        return start.subscribeTo(this, handler, sequence -> subscribe(sequence, handler));
    }

    @Override
    public int logId()
    {
        return 0;
    }

    @Override
    public String logName()
    {
        return "@default";
    }

    @Override
    public CompletableFuture<Long> endSequence()
    {
        return CompletableFuture.failedFuture(
            new SynodException(Reason.UNSUPPORTED, "this log does not report its end"));
    }

    @Override
    public Appender newAppender()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Appender newSubmitter()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Querier newQuerier()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription subscribe(final String name, final Start start, final CommandHandler handler)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command) throws InterruptedException
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> appendAsync(final byte[] command)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> appendAll(final List<byte[]> commands)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> appendAllAsync(final List<byte[]> commands)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> publish(final Append append)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> publishAsync(final Append append)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command) throws InterruptedException
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<byte[]> submitAsync(final byte[] command)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
        throws InterruptedException
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<byte[]> queryAsync(final byte[] query, final Consistency consistency)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public OrderedLog filter(final String... patterns)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isOwn(final long sessionId)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<LogProducer> openProducer(final String name, final ProducerOptions options)
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close()
    {
        throw new UnsupportedOperationException();
    }
}
