// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The buffer in which a state machine gets a command or query. The payload follows a prefix of equal length, which
 * alternates between a copy and its complement, to expose a state machine that ignores the offset. The buffer is
 * emptied after the call.
 */
final class CallBuffer
{
    final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);

    private boolean isPrefixCopy;

    CallBuffer(final boolean isPrefixCopy)
    {
        this.isPrefixCopy = isPrefixCopy;
    }

    void begin(final DirectBuffer from, final int offset, final int length)
    {
        buffer.wrap(new byte[2 * length]);
        buffer.putBytes(length, from, offset, length);
        for (int i = 0; i < length; i++)
        {
            final byte value = buffer.getByte(length + i);
            buffer.putByte(i, isPrefixCopy ? value : (byte)~value);
        }
        isPrefixCopy = !isPrefixCopy;
    }

    void end()
    {
        buffer.wrap(buffer, 0, 0);
    }
}
