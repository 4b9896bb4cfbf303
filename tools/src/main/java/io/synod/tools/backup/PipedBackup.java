// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.DirectBuffer;

import io.synod.backup.BackupOutput;
import io.synod.support.Daemon;
import io.synod.tools.cli.TimeOption;

/**
 * Writes a backup to a pipe, whose reader may be slow. The writes run on a separate thread, because the member that
 * supplies the backup would drop a client that blocks for too long. The backup's last bytes are withheld until
 * everything before them has been written, so that a partial backup is never mistaken for a complete one.
 */
final class PipedBackup implements BackupOutput
{
    /** Syncs the stream to disk, if it is a file. */
    interface Sync
    {
        void run() throws IOException;
    }

    private static final int BUFFER_LIMIT = 1 << 20;

    private final OutputStream stream;
    private final Sync sync;
    private final long timeoutNs;
    /** The writing thread. It is a daemon, because a reader that stops reading would block it forever. */
    private final ExecutorService thread = Executors.newSingleThreadExecutor(new Daemon("synod-backup-output"));
    private final AtomicLong queuedBytes = new AtomicLong();
    private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

    /** The latest piece, which is deferred because it may contain the end of the backup. */
    private byte[] buffered = {};
    private boolean isBegun;
    private long lastQueuedBytes;
    private long changedNs = System.nanoTime();

    /**
     * Creates an output that fails if the pipe's reader reads nothing for {@code timeoutNs}. The limit is needed
     * because the member that supplies the backup cannot truncate its log meanwhile.
     */
    PipedBackup(final OutputStream stream, final Sync sync, final long timeoutNs)
    {
        this.stream = stream;
        this.sync = sync;
        this.timeoutNs = timeoutNs;
    }

    @Override
    public boolean pollCapacity() throws IOException
    {
        if (written.isCompletedExceptionally())
        {
            await();
        }
        final long queued = queuedBytes.get();
        final long nowNs = System.nanoTime();
        if (queued < BUFFER_LIMIT || queued != lastQueuedBytes)
        {
            lastQueuedBytes = queued;
            changedNs = nowNs;
        }
        else if (nowNs - changedNs >= timeoutNs)
        {
            throw notRead();
        }
        return queued < BUFFER_LIMIT;
    }

    private IOException notRead()
    {
        return new IOException("the reader has read nothing for " + TimeOption.text(timeoutNs));
    }

    @Override
    public void write(final DirectBuffer buffer, final int index, final int length)
    {
        isBegun = true;
        final byte[] next = new byte[length];
        buffer.getBytes(index, next);
        enqueue(buffered);
        buffered = next;
    }

    private void enqueue(final byte[] piece)
    {
        queuedBytes.addAndGet(piece.length);
        chain(() ->
        {
            stream.write(piece);
            queuedBytes.addAndGet(-piece.length);
        });
    }

    /** Queues an action for the writing thread. It is skipped if an earlier action has failed. */
    private void chain(final Sync step)
    {
        written = written.thenRunAsync(() ->
        {
            try
            {
                step.run();
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }, thread);
    }

    @Override
    public void startAgain() throws IOException
    {
        if (isBegun)
        {
            throw new IOException("it has received part of this backup, which is unusable. Take a new backup");
        }
    }

    @Override
    public void finish() throws IOException
    {
        chain(sync);
        await();
        enqueue(buffered);
        chain(sync);
        await();
    }

    private void await() throws IOException
    {
        try
        {
            written.get(timeoutNs, TimeUnit.NANOSECONDS);
        }
        catch (final ExecutionException ex)
        {
            final Throwable cause = ex.getCause();
            throw new IOException(
                cause instanceof UncheckedIOException ? cause.getCause().getMessage() : cause.toString(), ex);
        }
        catch (final TimeoutException ex)
        {
            throw notRead();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("this thread was interrupted");
        }
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}
