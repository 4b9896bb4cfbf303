// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.LogPosition;
import io.synod.LogTruncatedException;
import io.synod.Message;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.FutureLog;

/** Presents a log to the sink as a single partition, which is always assigned to this instance. */
final class LogSource<T> extends Source<Message<T>>
{
    private static final long PASS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private volatile OrderedLog log;
    private final Codec<T> codec;
    private Receiver<Message<T>> receiver;
    private CommandHandler handler;
    /** Null while paused. */
    private Subscription subscription;
    /** The sequence after the last item, or where the subscription has started. */
    private long nextSequence;
    private long passedAtNs = System.nanoTime();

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
    Optional<List<String>> filter()
    {
        return Optional.of(FutureLog.filterOf(log));
    }

    @Override
    void open(final Receiver<Message<T>> newReceiver)
    {
        receiver = newReceiver;
        final Codec<T> counting = counting(codec);
        handler = (sequence, timeNs, sessionId, buffer, offset, length) -> counting.handler(
            message -> add(new Item<>(sequence, timeNs, message, null)),
            failure -> add(new Item<>(sequence, timeNs, null, failure)))
            .onCommand(sequence, timeNs, sessionId, buffer, offset, length);
        receiver.onAssigned(0);
    }

    private void add(final Item<Message<T>> item)
    {
        nextSequence = item.sequence() + 1;
        receiver.onItem(0, item);
    }

    /** Moves the offset past the commands that a filter has dropped, so that retention does not overtake it. */
    private void passSkipped()
    {
        passedAtNs = System.nanoTime();
        final LogPosition position = subscription.position(log);
        if (position.nextSequence() > nextSequence)
        {
            add(new Item<>(position.nextSequence() - 1, position.timeNs(), null, null));
        }
    }

    @Override
    void reopen(final NamedLogs logs) throws InterruptedException
    {
        if (!(log instanceof FutureLog old) || log.logId() == 0)
        {
            throw new SynodException(Reason.UNSUPPORTED, "after a restore, the sink cannot open a " +
                log.getClass().getName() + " again: open the log again, and start a new sink");
        }
        log = FutureLog.filteredLike(old, await(logs.logAsync(log.logName())));
    }

    @Override
    int poll(final int limit, final Duration timeout) throws InterruptedException
    {
        if (subscription == null)
        {
            TimeUnit.NANOSECONDS.sleep(timeout.toNanos());
            return 0;
        }
        if (System.nanoTime() - passedAtNs >= PASS_INTERVAL_NS)
        {
            passSkipped();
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
        catch (final PositionException ex)
        {
            receiver.onInvalid(0, ex);
            return 0;
        }
    }

    @Override
    void seek(final int partition, final long sequence)
    {
        close();
        subscription = log.subscribe(Start.sequence(sequence), handler);
        nextSequence = sequence;
    }

    @Override
    void seek(final int partition, final LogPosition position)
    {
        close();
        subscription = log.subscribe(Start.position(position), handler);
        nextSequence = position.nextSequence();
    }

    @Override
    void pause(final int partition)
    {
        close();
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
