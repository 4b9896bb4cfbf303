// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.backup.BackupOutput;
import io.synod.backup.BackupWriter;

/** Writes a {@link SetStream}. The caller closes the output. */
final class StreamedSet implements SetOutput
{
    private final String name;
    private final BackupOutput output;
    private long position;

    /** {@code name} identifies the output in error messages. */
    StreamedSet(final String name, final BackupOutput output)
    {
        this.name = name;
        this.output = output;
    }

    @Override
    public BackupWriter open(final int id)
    {
        return new BackupWriter(name, new BackupOutput()
        {
            private boolean isBegun;

            @Override
            public boolean pollCapacity() throws IOException
            {
                return output.pollCapacity();
            }

            @Override
            public void write(final DirectBuffer buffer, final int index, final int length) throws IOException
            {
                if (!isBegun)
                {
                    append(SetStream.BEGIN, SetStream.bodyOfBegin(id));
                    isBegun = true;
                }
                final byte[] body = new byte[length];
                buffer.getBytes(index, body);
                append(SetStream.DATA, body);
            }

            @Override
            public void startAgain()
            {
                isBegun = false;
            }

            @Override
            public void finish()
            {
                // Nothing marks the end of a copy. The manifest lists the copies that are complete.
            }

            @Override
            public void close()
            {
                // The stream continues with the next log.
            }
        });
    }

    void finish(final BackupSet set) throws IOException
    {
        append(SetStream.MANIFEST, set.text().getBytes(StandardCharsets.US_ASCII));
        output.finish();
    }

    private void append(final int kind, final byte[] body) throws IOException
    {
        if (position == 0)
        {
            send(SetStream.head());
        }
        send(SetStream.frame(position, kind, body));
    }

    private void send(final byte[] bytes) throws IOException
    {
        output.write(new UnsafeBuffer(bytes), 0, bytes.length);
        position += bytes.length;
    }
}
