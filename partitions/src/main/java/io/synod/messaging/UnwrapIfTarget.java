// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.Set;

import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;

/**
 * The handler for one subscription to a log whose options the reader does not know. At the first envelope it asks the
 * log whether it is a target. If so, it works like {@link AtomicAppender#unwrap}; if not, it passes on every command.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public final class UnwrapIfTarget implements CommandHandler
{
    /** How other state machines, and logs without one, respond to the query of a target. */
    private static final Set<Reason> NO_TARGET = Set.of(Reason.NO_STATE_MACHINE, Reason.QUERY_FAILED, Reason.REJECTED);

    private final OrderedLog log;
    private CommandHandler handler;
    private boolean isDecided;

    public UnwrapIfTarget(final OrderedLog log, final CommandHandler handler)
    {
        this.log = log;
        this.handler = handler;
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (!isDecided && Envelope.isOne(buffer, offset, length))
        {
            handler = isTarget(sequence) ? AtomicAppender.unwrap(log, handler) : handler;
            isDecided = true;
        }
        handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
    }

    private boolean isTarget(final long sequence)
    {
        try
        {
            TargetReader.ask(log, sequence);
            return true;
        }
        catch (final SynodException ex)
        {
            if (NO_TARGET.contains(ex.reason()))
            {
                return false;
            }
            throw ex;
        }
    }
}
