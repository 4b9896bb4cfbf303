// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import org.agrona.BitUtil;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.errors.DistinctErrorLog;

/** Reads each new error of a {@link DistinctErrorLog} once. Not thread-safe. */
final class NewErrors
{
    /** The prefix of errors that stopped a thread. They are skipped, because {@link NodeLog#onEnd} logs them. */
    private static final String FAULT = AgentTerminationException.class.getName();

    private final AtomicBuffer buffer;
    private int offset;

    NewErrors(final AtomicBuffer buffer)
    {
        this.buffer = buffer;
    }

    /** The first line of the next error; null if there is none now. */
    String next()
    {
        while (offset + DistinctErrorLog.ENCODED_ERROR_OFFSET < buffer.capacity())
        {
            final int length = buffer.getIntVolatile(offset + DistinctErrorLog.LENGTH_OFFSET);
            if (length <= 0)
            {
                return null;
            }
            final String text = buffer.getStringWithoutLengthUtf8(
                offset + DistinctErrorLog.ENCODED_ERROR_OFFSET, length - DistinctErrorLog.ENCODED_ERROR_OFFSET);
            offset += BitUtil.align(length, DistinctErrorLog.RECORD_ALIGNMENT);
            if (!text.startsWith(FAULT))
            {
                return text.lines().findFirst().orElse("");
            }
        }
        return null;
    }
}
