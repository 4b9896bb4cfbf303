// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;

/**
 * Writes one machine's part of a snapshot, whose length is not known in advance, as length-prefixed chunks followed by
 * a 0. All chunks but the last are full, so the output does not depend on how the writes were split.
 */
final class PartOutput extends OutputStream
{
    static final int CHUNK_LENGTH = 1 << 13;

    private final DataOutputStream out;
    private final byte[] chunk = new byte[CHUNK_LENGTH];
    private int length;

    PartOutput(final DataOutputStream out)
    {
        this.out = out;
    }

    @Override
    public void write(final int value) throws IOException
    {
        if (length == CHUNK_LENGTH)
        {
            writeChunk();
        }
        chunk[length++] = (byte)value;
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int count) throws IOException
    {
        Objects.checkFromIndexSize(offset, count, bytes.length);
        int done = 0;
        while (done < count)
        {
            if (length == CHUNK_LENGTH)
            {
                writeChunk();
            }
            final int now = Math.min(count - done, CHUNK_LENGTH - length);
            System.arraycopy(bytes, offset + done, chunk, length, now);
            length += now;
            done += now;
        }
    }

    private void writeChunk() throws IOException
    {
        out.writeInt(length);
        out.write(chunk, 0, length);
        length = 0;
    }

    void finish() throws IOException
    {
        if (length > 0)
        {
            writeChunk();
        }
        out.writeInt(0);
    }
}
