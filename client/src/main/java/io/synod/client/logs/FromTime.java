// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.time.Duration;
import java.util.function.Function;

import io.synod.CommandHandler;
import io.synod.DelegatingSubscription;
import io.synod.Subscription;

/**
 * A subscription that drops the commands before a given time. Its start was looked up with that timestamp, so it drops
 * commands only if the time is in the future, or if the members that answered the lookup were lagging.
 */
final class FromTime extends DelegatingSubscription
{
    private int dropped;

    /** {@code reader} opens the underlying subscription with a handler. */
    FromTime(final long fromTimeNs, final CommandHandler handler, final Function<CommandHandler, Subscription> reader)
    {
        commands = reader.apply((sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            if (timeNs < fromTimeNs)
            {
                dropped++;
            }
            else
            {
                handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
            }
        });
    }

    @Override
    public int poll(final int limit)
    {
        final int before = dropped;
        return commands.poll(limit) - (dropped - before);
    }

    @Override
    public int poll(final int limit, final Duration timeout) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        Duration left = timeout;
        while (true)
        {
            final int before = dropped;
            final int read = commands.poll(limit, left);
            final int delivered = read - (dropped - before);
            if (read == 0 || delivered > 0 || returnsOnSkip || left.isNegative())
            {
                return delivered;
            }
            left = timeout.minusNanos(System.nanoTime() - startNs);
        }
    }

    @Override
    public boolean savePosition(final Duration timeout) throws InterruptedException
    {
        return commands.savePosition(timeout);
    }
}
