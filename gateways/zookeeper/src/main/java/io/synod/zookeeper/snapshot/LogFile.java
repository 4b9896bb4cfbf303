// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.snapshot;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Adler32;

/**
 * Reads a ZooKeeper transaction log, which has this layout:
 *
 * <pre>
 *   "ZKLG", format, database id
 *   for each transaction: checksum, length, bytes, "B"
 *   zeros, because servers preallocate their files
 * </pre>
 */
final class LogFile implements AutoCloseable
{
    private static final int MAGIC = 0x5a4b4c47;
    private static final int FORMAT = 2;
    private static final int HEAD_LENGTH = 16;
    private static final int END_OF_TRANSACTION = 'B';
    private static final int BUFFER_LENGTH = 1 << 16;

    private final Path path;
    private final InputStream in;
    private long lastZxid;

    /** Opens a log. Its header may be incomplete if the server crashed right after creating it. */
    LogFile(final Path path) throws IOException
    {
        this.path = path;
        in = new BufferedInputStream(Files.newInputStream(path), BUFFER_LENGTH);
        final ByteBuffer head = ByteBuffer.wrap(in.readNBytes(HEAD_LENGTH));
        if (head.remaining() == HEAD_LENGTH && head.getInt() != MAGIC)
        {
            in.close();
            throw new IOException(path + " is not a ZooKeeper transaction log");
        }
        if (head.remaining() > Integer.BYTES && head.getInt() != FORMAT)
        {
            in.close();
            throw new IOException(path + " has an unsupported format; this release reads format " + FORMAT);
        }
    }

    /**
     * Returns the next transaction, or null at the end. A transaction that the server was writing when it crashed is
     * treated as the end, because it was never acknowledged.
     *
     * @throws IOException if the log is damaged.
     */
    Transaction next() throws IOException
    {
        final byte[] head = in.readNBytes(Long.BYTES + Integer.BYTES);
        if (head.length == 0)
        {
            return null;
        }
        if (head.length < Long.BYTES + Integer.BYTES)
        {
            throw damaged("ends in the middle of a transaction");
        }
        final int length = ByteBuffer.wrap(head).getInt(Long.BYTES);
        final byte[] bytes = in.readNBytes(Math.max(0, length));
        final int end = length == 0 ? 0 : in.read();
        if (length < 0 || end < 0)
        {
            throw damaged("ends in the middle of a transaction");
        }
        if (end != END_OF_TRANSACTION)
        {
            checkNothingFollows();
            return null;
        }
        final Adler32 checksum = new Adler32();
        checksum.update(bytes);
        if (checksum.getValue() != ByteBuffer.wrap(head).getLong())
        {
            throw damaged("has a transaction with a checksum mismatch");
        }
        final Transaction next = new Transaction(bytes);
        lastZxid = next.zxid;
        return next;
    }

    private void checkNothingFollows() throws IOException
    {
        final byte[] bytes = new byte[BUFFER_LENGTH];
        for (int count = in.read(bytes); count >= 0; count = in.read(bytes))
        {
            for (int i = 0; i < count; i++)
            {
                if (bytes[i] != 0)
                {
                    throw damaged("has a gap");
                }
            }
        }
    }

    private IOException damaged(final String how)
    {
        return new IOException(path + " " + how + (lastZxid == 0 ? "" : ", after zxid 0x" +
            Long.toHexString(lastZxid)) + ": copy it again, or use another server's data");
    }

    @Override
    public void close() throws IOException
    {
        in.close();
    }
}
