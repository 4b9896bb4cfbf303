// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Set;
import java.util.function.IntFunction;

import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;

/**
 * Makes the new records of many journals durable with one fsync ({@code docs/internals/small-journals.md}). Their
 * syncers copy the records into a frame, and {@link #work} appends the frame to a ring in a file. A checkpoint forces
 * the journals themselves, a few between frames, and then releases the older part of the ring. All syncers and this
 * class run on one thread.
 */
@Internal
public final class WriteAhead implements AutoCloseable
{
    private static final int MAX_FRAME_LENGTH = 1 << 20;

    /** A frame takes at most this part of the ring, and a piece this part of a frame. */
    private static final int FRAME_PART = 8;
    private static final int PIECE_PART = 4;

    /** A checkpoint begins when half of the ring is used, and ends before this part more is. */
    private static final int CHECKPOINT_PART = 4;

    /** The pause after a wipe: this long at least, and longer if its checkpoint has forced many journals. */
    private static final long WIPE_PAUSE_NS = 2_000_000_000L;
    private static final long WIPE_PAUSE_PER_JOURNAL_NS = 30_000_000L;

    private final Storage storage;
    private final WriteAheadFile file;
    private final ByteBuffer bytes;
    private final UnsafeBuffer frame;
    private final ArrayList<SharedForce> staged = new ArrayList<>();

    /** The journals with pieces since the last checkpoint began, and those that it has yet to force. */
    private ArrayDeque<SharedForce> listed = new ArrayDeque<>();
    private ArrayDeque<SharedForce> unforced = new ArrayDeque<>();
    private int frameLength = WriteAheadFile.FRAME_HEADER_LENGTH;
    private long position;
    private long checkpointPosition;
    private int checkpointCount;
    private boolean isFailed;

    /** Frames before the first position are overwritten; those before the others must be, now and in the next wipe. */
    private long wipedPosition;
    private long wipingPosition;
    private long wantedPosition;
    private long nextWipeNs = Long.MIN_VALUE;

    private WriteAhead(final Storage storage, final WriteAheadFile file)
    {
        this.storage = storage;
        this.file = file;
        position = file.start();
        // An earlier life may have left frames anywhere in the ring.
        wipedPosition = position - file.ringLength();
        wipingPosition = wipedPosition;
        wantedPosition = wipedPosition;
        bytes = ByteBuffer.allocateDirect(Math.min(MAX_FRAME_LENGTH, file.ringLength() / FRAME_PART));
        frame = new UnsafeBuffer(bytes);
    }

    /**
     * Opens or creates the file, and writes its records back into the journals, none of which may be open. The storage
     * is closed with the result, or at once if this call fails.
     *
     * @param ringLength for a new file: a power of two, at least 4,096.
     * @param salt       for a new file: a random number.
     * @param groups     the groups that have a directory for their journal.
     * @param journals   opens one of these directories.
     * @throws StorageFault if the file is damaged, or is missing although a journal needs it.
     */
    public static WriteAhead open(
        final Storage storage,
        final int ringLength,
        final long salt,
        final Set<Integer> groups,
        final IntFunction<Storage> journals)
    {
        try
        {
            if (!storage.list().contains(WriteAheadFile.NAME))
            {
                WriteBack.refuseLostFile(groups, journals);
                WriteAheadFile.create(storage, ringLength, salt);
            }
            storage.forceDirectory();
            // The scan has a mapping of its own, so that its pages do not stay in this process.
            try (WriteAheadFile scanned = WriteAheadFile.open(storage))
            {
                WriteBack.run(scanned.read(), groups, journals);
                // Beyond all frames that may have been written: a torn one must not turn up in a later life.
                scanned.start(scanned.start() + scanned.ringLength());
            }
            return new WriteAhead(storage, WriteAheadFile.open(storage));
        }
        catch (final RuntimeException | Error refused)
        {
            CloseHelper.quietClose(storage);
            throw refused;
        }
    }

    /** Longer ranges are cheaper to force where they are. */
    int maxPieceLength()
    {
        return frame.capacity() / PIECE_PART;
    }

    /** Copies a range of a segment into the next frame. */
    void add(final SharedForce journal, final Segment segment, final long from, final long limit)
    {
        final int length = (int)(limit - from);
        frameLength = WriteAheadFile.putPiece(frame, frameLength, journal, segment, from, length);
        journal.stagedLimit = limit;
        staged.add(journal);
    }

    /** Makes sure that the longest piece fits into the next frame. May force any journal. */
    void makeRoom()
    {
        if (frameLength + WriteAheadFile.PIECE_HEADER_LENGTH + maxPieceLength() > frame.capacity())
        {
            work();
        }
    }

    /**
     * Makes the records durable that syncers have added, and continues a checkpoint. Returns 0 if there was nothing to
     * do.
     *
     * @throws StorageFault if the disk fails. All later calls fail too.
     */
    public int work()
    {
        if (isFailed)
        {
            throw Syncer.earlierFailure(WriteAheadFile.NAME);
        }
        final boolean isIdle = staged.isEmpty();
        isFailed = true;
        if (!isIdle)
        {
            commit();
        }
        final int workCount = checkpoint(isIdle) + (isIdle ? 0 : 1);
        isFailed = false;
        return workCount;
    }

    /** Has {@link #work(long)} overwrite all present frames, because they may have copies of expired records. */
    void wantWipe()
    {
        wantedPosition = position;
    }

    /** As {@link #work()}, and does one step of overwriting frames with expired records. */
    public int work(final long nowNs)
    {
        final int workCount = work();
        if (wipedPosition >= wipingPosition && wipedPosition < wantedPosition && nowNs >= nextWipeNs)
        {
            wipingPosition = position;
            nextWipeNs = nowNs + Math.max(WIPE_PAUSE_NS, WIPE_PAUSE_PER_JOURNAL_NS * listed.size());
        }
        if (wipedPosition >= wipingPosition)
        {
            return workCount;
        }
        isFailed = true;
        if (file.start() >= wipingPosition)
        {
            // Newer frames have replaced everything that is more than a ring behind.
            final long from = Math.max(wipedPosition, position - file.ringLength());
            wipedPosition = from < wipingPosition ? file.wipe(from, wipingPosition, bytes, frame) : from;
        }
        isFailed = false;
        return workCount + 1;
    }

    private void commit()
    {
        final long startNs = System.nanoTime();
        position = file.append(position, bytes, frame, frameLength);
        final long tookNs = System.nanoTime() - startNs;
        frameLength = WriteAheadFile.FRAME_HEADER_LENGTH;
        for (int i = 0; i < staged.size(); i++)
        {
            final SharedForce journal = staged.get(i);
            if (!journal.isListed)
            {
                journal.isListed = true;
                listed.add(journal);
            }
            journal.syncer.onShared(journal.stagedLimit, tookNs);
            journal.onDurable.run();
        }
        staged.clear();
    }

    /** Less than 3/4 of the ring and two frames are ever needed, which fits because a frame takes at most 1/8. */
    private int checkpoint(final boolean isIdle)
    {
        if (unforced.isEmpty())
        {
            if (position - file.start() < file.ringLength() / 2 && file.start() >= wipingPosition)
            {
                return 0;
            }
            beginCheckpoint();
        }
        final int span = file.ringLength() / CHECKPOINT_PART;
        final long allowed = checkpointCount - checkpointCount * (position - checkpointPosition) / span;
        for (long due = Math.max(isIdle ? 1 : 0, unforced.size() - allowed); due > 0 && !unforced.isEmpty(); due--)
        {
            unforced.remove().syncer.checkpoint();
        }
        if (unforced.isEmpty())
        {
            file.start(checkpointPosition);
        }
        return 1;
    }

    private void beginCheckpoint()
    {
        final ArrayDeque<SharedForce> empty = unforced;
        unforced = listed;
        listed = empty;
        unforced.forEach(journal -> journal.isListed = false);
        checkpointPosition = position;
        checkpointCount = unforced.size();
    }

    /** Call this after the journals were closed. If they all were forced, the next start has nothing to write back. */
    @Override
    public void close()
    {
        try
        {
            if (!isFailed && position > file.start() && areForced(unforced) && areForced(listed))
            {
                file.start(position);
            }
        }
        finally
        {
            isFailed = true;
            CloseHelper.closeAll(file, storage);
        }
    }

    private static boolean areForced(final ArrayDeque<SharedForce> journals)
    {
        return journals.stream().noneMatch(journal -> journal.syncer.needsCheckpoint());
    }
}
