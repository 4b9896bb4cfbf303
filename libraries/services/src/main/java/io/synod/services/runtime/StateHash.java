// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.CRC32C;

/** Hashes an encoded state, and fails once that exceeds a length. */
final class StateHash extends OutputStream
{
    private final CRC32C checksum = new CRC32C();
    private final long maxLength;
    private final Runnable onProgress;
    private long length;

    StateHash(final long maxLength, final Runnable onProgress)
    {
        this.maxLength = maxLength;
        this.onProgress = onProgress;
    }

    @Override
    public void write(final int next) throws IOException
    {
        write(new byte[] {(byte)next}, 0, 1);
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int count) throws IOException
    {
        length += count;
        if (isTooLong())
        {
            throw new IOException("the state is too large to hash now");
        }
        checksum.update(bytes, offset, count);
        onProgress.run();
    }

    boolean isTooLong()
    {
        return length > maxLength;
    }

    /** At most one more than the limit, however the encoder has split its writes. */
    long length()
    {
        return isTooLong() ? maxLength + 1 : length;
    }

    long value()
    {
        return checksum.getValue();
    }
}
