// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Prefixes commands and queries with a state machine's name, in a reused buffer. */
final class AddressedText
{
    private static final int INITIAL_CAPACITY = 256;

    private final MachineName name;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[INITIAL_CAPACITY]);

    AddressedText(final MachineName name)
    {
        this.name = name;
        name.putPrefix(buffer, 0);
    }

    /** Returns the reused buffer, which has the name's {@link MachineName#PREFIX_LENGTH} bytes and then the text. */
    DirectBuffer of(final DirectBuffer text, final int offset, final int length)
    {
        final int totalLength = MachineName.PREFIX_LENGTH + length;
        if (totalLength > buffer.capacity())
        {
            buffer.wrap(new byte[Math.max(totalLength, 2 * buffer.capacity())]);
            name.putPrefix(buffer, 0);
        }
        buffer.putBytes(MachineName.PREFIX_LENGTH, text, offset, length);
        return buffer;
    }
}
