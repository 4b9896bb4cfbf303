// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.lang.System.Logger.Level;

/**
 * A subscription that starts at the oldest retained command. It first asks for command 1. Whenever the log reports that
 * the requested command was truncated, it warns and subscribes again at the log's first command. Once a command has
 * been delivered, a truncation would leave a gap, so the exception is passed to the caller.
 */
final class FromOldest extends Resubscribing
{
    private final OrderedLog log;
    private final CommandHandler handler;
    private long fromSequence = 1;
    private boolean hasDelivered;

    FromOldest(final OrderedLog log, final CommandHandler handler)
    {
        this.log = log;
        this.handler = (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            hasDelivered = true;
            handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
        };
        commands = log.subscribe(Start.sequence(fromSequence), this.handler);
    }

    @Override
    public int poll(final int limit)
    {
        while (true)
        {
            try
            {
                return commands.poll(limit);
            }
            catch (final LogTruncatedException ex)
            {
                resubscribe(ex);
            }
        }
    }

    @Override
    void resubscribe(final LogTruncatedException truncation)
    {
        // Check the position too: a filtered view of the log can skip commands without calling the handler.
        if (hasDelivered || commands.nextSequence() != fromSequence)
        {
            throw truncation;
        }
        switchTo(log.subscribe(Start.sequence(truncation.firstSequence()), handler));
        fromSequence = truncation.firstSequence();
        new ErrorReports(Level.ALL).onStartTruncated("a reader of the log '" + log.logName() + "'", truncation);
    }
}
