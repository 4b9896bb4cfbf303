// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The buffer in which a state machine receives a command or query. To expose a state machine that ignores the offset,
 * the payload is preceded by a prefix of the same length. From call to call, the prefix alternates between a copy of
 * the payload and the payload's bitwise complement. A machine that reads the prefix therefore behaves inconsistently.
 * The buffer is emptied after each call.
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
