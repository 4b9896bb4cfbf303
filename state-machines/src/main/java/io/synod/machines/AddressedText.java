// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A command or query with the name of its machine before it. The buffer is reused. */
final class AddressedText
{
    private static final int INITIAL_ROOM = 256;

    private final MachineName name;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[INITIAL_ROOM]);

    AddressedText(final MachineName name)
    {
        this.name = name;
        name.putPrefix(buffer, 0);
    }

    /** Copies a text behind the name. The whole has {@link MachineName#PREFIX_LENGTH} bytes more. */
    DirectBuffer of(final DirectBuffer text, final int offset, final int length)
    {
        final int whole = MachineName.PREFIX_LENGTH + length;
        if (whole > buffer.capacity())
        {
            buffer.wrap(new byte[Math.max(whole, 2 * buffer.capacity())]);
            name.putPrefix(buffer, 0);
        }
        buffer.putBytes(MachineName.PREFIX_LENGTH, text, offset, length);
        return buffer;
    }
}
