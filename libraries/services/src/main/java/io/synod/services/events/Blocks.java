// SPDX-License-Identifier: Apache-2.0
package io.synod.services.events;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;

/** Writes and reads the byte arrays of a snapshot, each with its length. */
public final class Blocks
{
    private Blocks()
    {
    }

    public static void write(final DataOutputStream out, final byte[] bytes) throws IOException
    {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /** Allocates memory only for bytes that have arrived, whatever the length says. */
    public static byte[] read(final DataInputStream in) throws IOException
    {
        final int length = in.readInt();
        final byte[] bytes = in.readNBytes(Math.max(0, length));
        if (bytes.length != length)
        {
            throw new EOFException("the service's snapshot ends within a block of " + length + " bytes");
        }
        return bytes;
    }
}
