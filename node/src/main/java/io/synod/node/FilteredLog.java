// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;

import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.client.futures.LogFutures;
import io.synod.client.logs.LogAccess;
import io.synod.client.logs.Starts;
import io.synod.failure.Reason;
import io.synod.support.FilteredView;
import io.synod.support.SubjectFilter;

/** Implements {@link OrderedLog#filter}. All other ways to read are built on the subscriptions here. */
final class FilteredLog extends FutureLog implements FilteredView
{
    private final FutureLog log;
    private final SubjectFilter filter;
    private final int filterId;

    FilteredLog(final FutureLog log, final SubjectFilter filter)
    {
        this.log = log;
        this.filter = filter;
        filterId = filter.shortId();
    }

    @Override
    public int filterId()
    {
        return filterId;
    }

    String[] patterns()
    {
        return filter.patterns();
    }

    @Override
    public Subscription subscribe(final String name, final long fromSequence, final CommandHandler handler)
    {
        return access().subscribe(this, name, fromSequence, filter, handler);
    }

    @Override
    public Subscription subscribe(final Start start, final CommandHandler handler)
    {
        if (Starts.needsLookup(start))
        {
            return starts().subscribe(start, handler);
        }
        // The check of a position needs the command before it, whatever its subject.
        final OrderedLog view =
            start.position().isPresent() ? new FilteredLog(log, filter.from(start.sequence())) : this;
        return start.subscribeTo(view, handler, sequence -> log.subscribe(sequence, filter, handler));
    }

    @Override
    public OrderedLog filter(final String... patterns)
    {
        throw new SynodException(Reason.MISUSE, "this view has a filter already: pass all patterns in one call");
    }

    @Override
    LogAccess access()
    {
        return log.access();
    }

    @Override
    LogFutures futures()
    {
        return log.futures();
    }

    @Override
    public int logId()
    {
        return log.logId();
    }

    @Override
    public String logName()
    {
        return log.logName();
    }

    @Override
    public boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        return log.awaitLeader(timeout);
    }

    @Override
    public void close()
    {
        // The log has other users.
    }

    @Override
    public String toString()
    {
        return log.toString();
    }
}
