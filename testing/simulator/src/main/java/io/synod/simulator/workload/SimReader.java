// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.workload;

import org.agrona.DirectBuffer;

import io.synod.CommandHandler;
import io.synod.simulator.check.OrderChecker;
import io.synod.simulator.check.Violation;

/** Reads the log through a production subscription or listener, and checks each command. */
final class SimReader implements CommandHandler
{
    private final OrderChecker order;
    /** 0 until the first command of a reader that resumes at a saved position. */
    private long expected;

    SimReader(final OrderChecker order, final long fromSequence)
    {
        this.order = order;
        expected = fromSequence;
    }

    @Override
    public void onCommand(
        final long sequence,
        final long timeNs,
        final long sessionId,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        Violation.check(expected == 0 || sequence == expected, "I9",
            "a subscription delivered sequence {} instead of {}", sequence, expected);
        order.onRead(sequence, timeNs, sessionId, buffer, offset, length);
        expected = sequence + 1;
    }

    long expected()
    {
        return expected;
    }
}
