// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import io.synod.Appender;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.UnknownOutcomeException;
import io.synod.client.ClientCore;
import io.synod.client.ProducerCore;
import io.synod.failure.Reason;
import io.synod.protocol.CommandList;

/** Turns the codes with which a client rejects a request into exceptions that give the cause and the next step. */
final class RequestFailures
{
    private RequestFailures()
    {
    }

    /** The exception for a code that rejects a request permanently; null for other codes. */
    static RuntimeException of(final Request<?> request, final long code, final ClientCore core, final int inFlight)
    {
        if (code == Appender.TOO_LONG)
        {
            return tooLong(request, core.maxCommandLength());
        }
        if (code == Appender.AFTER_GAP)
        {
            return afterGap();
        }
        if (code == Appender.REPLACED)
        {
            return SynodException.of(code);
        }
        if (code == ProducerCore.FAILED || code == ProducerCore.OUT_OF_ORDER || code == ProducerCore.NO_HISTORY)
        {
            return core.producer().explain(code, request.number, request.count, inFlight);
        }
        return null;
    }

    private static RuntimeException tooLong(final Request<?> request, final int maxCommandLength)
    {
        if (request.isTagged)
        {
            final int overhead = request.count == 1 ? 0 : OrderedLog.ATOMIC_COMMAND_OVERHEAD;
            return new TooLongException("an append that counts as " +
                (request.bytes.length + request.count * (overhead - CommandList.HEAD_LENGTH)) + " bytes, with " +
                "its subjects and headers, is too long for maxCommandLength=" + maxCommandLength + ": " +
                Appender.describe(Appender.TOO_LONG));
        }
        if (request.count > 1 && request.bytes.length + request.count *
            (long)(OrderedLog.ATOMIC_COMMAND_OVERHEAD - CommandList.HEAD_LENGTH) <= maxCommandLength)
        {
            return new TooLongException("the state machine's rejections of an atomic append of " + request.count +
                " commands do not fit into one entry: split it to see why they are rejected");
        }
        if (request.count > 1)
        {
            return new TooLongException("an atomic append of " + request.count + " commands has " +
                (request.bytes.length - request.count * CommandList.HEAD_LENGTH) + " bytes. With " +
                OrderedLog.ATOMIC_COMMAND_OVERHEAD + " more for each command, that exceeds maxCommandLength=" +
                maxCommandLength + ": split it, or raise limits.maxCommandLength");
        }
        return new TooLongException("a command of " + request.bytes.length +
            " bytes is longer than maxCommandLength=" + maxCommandLength + ": " +
            Appender.describe(Appender.TOO_LONG));
    }

    static RuntimeException afterGap()
    {
        return new UnknownOutcomeException(Reason.AFTER_GAP, Appender.describe(Appender.AFTER_GAP));
    }
}
