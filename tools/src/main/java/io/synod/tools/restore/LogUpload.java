// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.backup.BackupInput;
import io.synod.failure.Reason;
import io.synod.tools.cli.TimeOption;

/** Appends a backup file to a temporary log for {@link LogImport}, in pieces that each fit into one command. */
final class LogUpload implements AckHandler
{
    private static final int MAX_PIECE_LENGTH = 64 << 10;
    private static final double SECOND_NS = 1e9;

    private final Appender appender;
    private final long timeoutNs;
    private long progressNs = System.nanoTime();
    private boolean hasLostPiece;

    private LogUpload(final Appender appender, final long timeoutNs)
    {
        this.appender = appender;
        this.timeoutNs = timeoutNs;
    }

    /** Uploads a backup, and returns its length once all pieces are acknowledged. The timeout applies to each piece. */
    static long send(final BackupInput input, final OrderedLog log, final long bytesPerSecond, final long timeoutNs)
        throws IOException, InterruptedException
    {
        try (ReadableByteChannel channel = input.opener().open())
        {
            final Appender appender = log.newAppender();
            try
            {
                return new LogUpload(appender, timeoutNs).send(channel, bytesPerSecond);
            }
            finally
            {
                // Pieces are left only if the upload has failed.
                appender.abort();
            }
        }
    }

    private long send(final ReadableByteChannel channel, final long bytesPerSecond)
        throws IOException, InterruptedException
    {
        while (!appender.isConnected())
        {
            awaitProgress();
        }
        final ByteBuffer piece = ByteBuffer.allocate(Math.min(MAX_PIECE_LENGTH, appender.maxCommandLength()));
        final UnsafeBuffer bytes = new UnsafeBuffer(piece);
        final long startNs = System.nanoTime();
        long sent = 0;
        for (int length = channel.read(piece); length >= 0; length = channel.read(piece.clear()))
        {
            while (System.nanoTime() - startNs < sent * SECOND_NS / bytesPerSecond)
            {
                poll();
            }
            progressNs = System.nanoTime();
            offer(bytes, length);
            sent += length;
        }
        while (appender.inFlight() > 0)
        {
            awaitProgress();
        }
        return sent;
    }

    private void offer(final UnsafeBuffer bytes, final int length) throws IOException, InterruptedException
    {
        for (long code = appender.offer(bytes, 0, length); code < 0; code = appender.offer(bytes, 0, length))
        {
            if (code == Appender.TOO_LONG || code == Appender.CLOSED)
            {
                throw new IOException("the upload failed: " + Appender.describe(code));
            }
            awaitProgress();
        }
    }

    private void awaitProgress() throws IOException, InterruptedException
    {
        poll();
        if (System.nanoTime() - progressNs >= timeoutNs)
        {
            final long obstacle = appender.obstacle();
            throw new SynodException(Reason.TIMED_OUT, "the upload made no progress for " + TimeOption.text(timeoutNs) +
                ": " + (obstacle < 0 && obstacle != Appender.BACK_PRESSURED ?
                Appender.describe(obstacle) : "run 'synod doctor'"));
        }
    }

    private void poll() throws IOException, InterruptedException
    {
        if (appender.poll(this) == 0)
        {
            Thread.sleep(1);
        }
        if (hasLostPiece)
        {
            throw new IOException("the upload lost its connection: run 'synod doctor', and repeat the command");
        }
        if (appender.obstacle() == Appender.JOURNAL_FULL)
        {
            throw new IOException("a member's disk is full: run 'synod doctor', and free some space");
        }
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        progressNs = System.nanoTime();
    }

    @Override
    public void onUnknown(final long requestId)
    {
        hasLostPiece = true;
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        hasLostPiece = true;
    }
}
