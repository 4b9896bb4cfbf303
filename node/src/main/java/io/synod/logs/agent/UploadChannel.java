// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.function.BooleanSupplier;

import org.agrona.ExpandableArrayBuffer;

import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;

/**
 * Reads a backup that a client has uploaded as the commands of a log. It returns their concatenated bytes, up to a
 * given length. Reads block, and the class is not thread-safe.
 */
final class UploadChannel implements ReadableByteChannel
{
    /** How long to wait for the uploaded backup before the restore fails. */
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration POLL = Duration.ofMillis(100);
    private static final int COMMANDS_PER_POLL = 16;

    private final ExpandableArrayBuffer received = new ExpandableArrayBuffer();
    private final BooleanSupplier isCancelled;
    private final Subscription subscription;
    private long remaining;
    private int position;
    private int limit;

    UploadChannel(final OrderedLog upload, final long length, final BooleanSupplier isCancelled)
    {
        this.isCancelled = isCancelled;
        remaining = length;
        subscription = upload.subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, bytes) ->
        {
            received.putBytes(limit, buffer, offset, bytes);
            limit += bytes;
        });
    }

    @Override
    public int read(final ByteBuffer into) throws IOException
    {
        if (remaining == 0)
        {
            return -1;
        }
        if (position == limit)
        {
            receive();
        }
        final int length = (int)Math.min(remaining, Math.min(into.remaining(), limit - position));
        into.put(received.byteArray(), position, length);
        position += length;
        remaining -= length;
        return length;
    }

    private void receive() throws IOException
    {
        position = 0;
        limit = 0;
        final long startNs = System.nanoTime();
        while (limit == 0)
        {
            if (isCancelled.getAsBoolean())
            {
                throw new IOException("the restore was cancelled");
            }
            if (System.nanoTime() - startNs >= TIMEOUT.toNanos())
            {
                throw new IOException("the uploaded backup is incomplete or unavailable: run 'synod doctor', and " +
                    "repeat the restore");
            }
            try
            {
                subscription.poll(COMMANDS_PER_POLL, POLL);
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the restore was interrupted");
            }
        }
    }

    @Override
    public boolean isOpen()
    {
        return !subscription.isClosed();
    }

    @Override
    public void close()
    {
        subscription.close();
    }
}
