// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.messaging.AtomicAppender;

/** A log, as a single partition that is always assigned. */
final class LogSource<T> extends Source<Message<T>>
{
    private final OrderedLog log;
    private final Codec<T> codec;
    private Receiver<Message<T>> receiver;
    private CommandHandler handler;
    /** Null while paused. */
    private Subscription subscription;

    LogSource(final OrderedLog log, final Codec<T> codec)
    {
        this.log = log;
        this.codec = codec;
    }

    @Override
    int partitions()
    {
        return 1;
    }

    @Override
    OrderedLog log(final int partition)
    {
        return log;
    }

    @Override
    void open(final Receiver<Message<T>> newReceiver)
    {
        receiver = newReceiver;
        handler = counting(codec).handler(
            message -> receiver.onItem(0, new Item<>(message.sequence(), message.timeNs(), message, null)),
            failure -> receiver.onItem(0, new Item<>(failure.sequence(), Offset.NO_TIME, null, failure)));
        receiver.onAssigned(0);
    }

    @Override
    int poll(final int limit, final Duration timeout) throws InterruptedException
    {
        if (subscription == null)
        {
            TimeUnit.NANOSECONDS.sleep(timeout.toNanos());
            return 0;
        }
        try
        {
            return timeout.isZero() ? subscription.poll(limit) : subscription.poll(limit, timeout);
        }
        catch (final LogTruncatedException ex)
        {
            receiver.onTruncated(0, ex.firstSequence());
            return 0;
        }
    }

    @Override
    void seek(final int partition, final long sequence)
    {
        close();
        subscription = log.subscribe(sequence == Offset.OLDEST ? Start.beginning() : Start.sequence(sequence),
            AtomicAppender.unwrap(log, handler));
    }

    @Override
    void pause(final int partition)
    {
        close();
    }

    @Override
    void onOffset(final int partition, final long nextSequence)
    {
        // The cluster keeps no state for the sink of a log.
    }

    @Override
    void close()
    {
        if (subscription != null)
        {
            subscription.close();
            subscription = null;
        }
    }
}
