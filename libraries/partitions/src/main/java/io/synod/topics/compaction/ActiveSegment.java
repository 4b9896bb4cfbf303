// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.agrona.DirectBuffer;

/**
 * The raw segment to which commands are added. While the disk rejects writes, the entries wait in the heap, up to a
 * limit for the whole node. A full disk soon stops the journal too, so the replica usually outlasts it.
 */
final class ActiveSegment implements Spool.Sink
{
    private final SegmentFiles files;
    private final CleanerLimits limits;
    private final Executor background;
    private final Consumer<Segment> onSealed;
    /** The bytes that wait because of a failure, in all partitions of the node. */
    private AtomicLong allUnwritten;
    private long unwritten;
    private long sealLength;
    /** Null while there are no entries. */
    private SegmentWriter writer;
    private IOException failure;

    ActiveSegment(final SegmentFiles files, final Cleaner cleaner, final Consumer<Segment> onSealed)
    {
        this.files = files;
        limits = cleaner.limits;
        background = cleaner.executor;
        allUnwritten = cleaner.unwritten;
        this.onSealed = onSealed;
        sealLength = limits.rawLength();
    }

    @Override
    public void add(
        final long sequence, final long timeNs, final int kind, final long transaction, final DirectBuffer bytes)
    {
        writer = writer == null ? new SegmentWriter(files, true, limits.blockLength()) : writer;
        writer.add(sequence, timeNs, kind, transaction, bytes);
        if (failure != null)
        {
            keep(SegmentWriter.HEADER_LENGTH + bytes.capacity());
        }
        else if (writer.isBlockFull() && flush() && writer.fileLength() >= sealLength)
        {
            seal();
        }
    }

    private void keep(final int length)
    {
        unwritten += length;
        if (allUnwritten.addAndGet(length) > limits.maxUnwritten() && !flush())
        {
            throw new UncheckedIOException("the compacted partition cannot write its files (" + failure + "). Do " +
                "not skip this command: free disk space, and restart the member", failure);
        }
    }

    /** Returns false if the entries could not be written; see {@link #failure}. */
    private boolean flush()
    {
        try
        {
            if (writer != null)
            {
                writer.flush();
                if (writer.takeSyncDue())
                {
                    final long number = writer.number();
                    background.execute(() -> files.syncRaw(number));
                }
            }
            if (failure != null)
            {
                allUnwritten.addAndGet(-unwritten);
                unwritten = 0;
                failure = null;
            }
            return true;
        }
        catch (final IOException ex)
        {
            failure = ex;
            return false;
        }
    }

    /** Writes the entries, and frees their buffer. */
    void rest()
    {
        if (flush() && writer != null)
        {
            writer.rest();
        }
    }

    /** Returns false if the entries could not be written. */
    boolean seal()
    {
        if (flush() && writer != null)
        {
            onSealed.accept(writer.segment());
            writer = null;
        }
        return failure == null;
    }

    void sealAt(final long length)
    {
        sealLength = length;
    }

    /** Why the last write has failed; null if it has not. */
    IOException failure()
    {
        return failure;
    }

    Optional<Segment> segment()
    {
        return Optional.ofNullable(writer).map(SegmentWriter::segment);
    }

    /** Stops counting against the node's limit. Commands may still arrive, until the applier has stopped. */
    void close()
    {
        allUnwritten.addAndGet(-unwritten);
        allUnwritten = new AtomicLong(unwritten);
    }
}
