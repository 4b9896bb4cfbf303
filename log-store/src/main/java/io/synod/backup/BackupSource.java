// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;

import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Entry;
import io.synod.snapshot.SnapshotReader;

import static io.synod.backup.BackupFormat.END_LENGTH;
import static io.synod.backup.BackupFormat.ENTRY_HEAD_LENGTH;
import static io.synod.backup.BackupFormat.HEAD_LENGTH;

/**
 * Produces the bytes of a backup incrementally from a running member's snapshot and log. The receiver verifies them.
 * Not thread-safe.
 */
public final class BackupSource implements AutoCloseable
{
    @FunctionalInterface
    public interface Log
    {
        /** Reads a decided entry, valid until the next call. Returns false if it is damaged or no longer in the log. */
        boolean read(long slot, Entry into);
    }

    private final BackupHead head;
    private final SnapshotReader snapshot;
    private final Log log;
    private final BlockChecksum checksums;
    private final Entry entry = new Entry();

    /** The block that is being copied: the file's head, an entry's header, or the end block. */
    private final UnsafeBuffer block;
    private int blockLength;
    private int blockOffset;

    private long offset;
    private long snapshotOffset;
    private long slot;
    private int bodyOffset;
    private int bodyLength;
    private long nextSequence;
    private long digest;
    private boolean isEnded;
    private boolean isFormatTooLow;

    /**
     * Begins a backup of the snapshot and entries that {@code head} describes. {@code snapshot} is null if the backup
     * has no snapshot; otherwise it is closed with this source.
     */
    public BackupSource(final BackupHead head, final SnapshotReader snapshot, final Log log)
    {
        this.head = head;
        this.snapshot = snapshot;
        this.log = log;
        blockLength = HEAD_LENGTH + head.skipped().encode().length;
        block = new UnsafeBuffer(new byte[blockLength]);
        final int headChecksum = BackupFormat.encode(head, block);
        checksums = new BlockChecksum(headChecksum);
        digest = BackupFormat.addToDigest(0, headChecksum);
        slot = head.firstSlot();
        nextSequence = snapshot == null ? 1 : snapshot.head().nextSequence();
    }

    /**
     * Copies the next bytes of the file, and returns how many, or 0 at its end.
     *
     * @throws IOException if the snapshot or an entry cannot be read, so that the backup cannot continue.
     */
    public int read(final MutableDirectBuffer into, final int index, final int maxLength) throws IOException
    {
        int copied = 0;
        while (copied < maxLength && !isComplete())
        {
            final int length = readPart(into, index + copied, maxLength - copied);
            copied += length;
            offset += length;
        }
        return copied;
    }

    /** The first slot whose entry is still needed. */
    public long neededSlot()
    {
        return bodyOffset < bodyLength ? slot - 1 : slot;
    }

    /** Whether the last byte of the file was read. */
    public boolean isComplete()
    {
        return isEnded && blockOffset == blockLength;
    }

    /** Whether {@link #read} has failed at an entry that needs a higher format than the head's. */
    public boolean isFormatTooLow()
    {
        return isFormatTooLow;
    }

    /** Copies as much of the current part as fits, or prepares the next part and returns 0. */
    private int readPart(final MutableDirectBuffer into, final int index, final int maxLength) throws IOException
    {
        if (blockOffset < blockLength)
        {
            final int length = Math.min(maxLength, blockLength - blockOffset);
            into.putBytes(index, block, blockOffset, length);
            blockOffset += length;
            return length;
        }
        if (snapshotOffset < head.snapshotLength())
        {
            final int length = snapshot.readPiece(snapshotOffset, into, index, maxLength);
            snapshotOffset += length;
            return length;
        }
        if (bodyOffset < bodyLength)
        {
            // Read the entry again, because other code may have used the log's reader since the last call.
            find(slot - 1);
            final int length = Math.min(maxLength, bodyLength - bodyOffset);
            into.putBytes(index, entry.buffer(), entry.offset() + bodyOffset, length);
            bodyOffset += length;
            return length;
        }
        if (slot <= head.lastSlot())
        {
            beginEntry();
        }
        else
        {
            final long entries = head.lastSlot() - head.firstSlot() + 1;
            BackupFormat.encode(
                new BackupFormat.End(offset + END_LENGTH, entries, nextSequence, digest), checksums, offset, block);
            beginBlock(END_LENGTH);
            isEnded = true;
        }
        return 0;
    }

    private void beginEntry() throws IOException
    {
        find(slot);
        isFormatTooLow = head.format() < BackupHead.FORMAT && head.format() < BackupHead.formatOf(entry);
        if (isFormatTooLow)
        {
            throw new IOException("slot " + slot + " has an entry that is new in 2.0.0, but the backup has a format " +
                "for 1.1.0: repeat it with the 'synod' command of 2.0.0");
        }
        slot++;
        bodyLength = entry.length();
        bodyOffset = 0;
        nextSequence = entry.nextSequence();
        digest = BackupFormat.addToDigest(digest, BackupFormat.encode(entry, checksums, offset, block));
        beginBlock(ENTRY_HEAD_LENGTH);
    }

    private void beginBlock(final int length)
    {
        blockOffset = 0;
        blockLength = length;
    }

    private void find(final long wanted) throws IOException
    {
        if (!log.read(wanted, entry))
        {
            throw new IOException("slot " + wanted + " cannot be read: its entry is damaged, or was truncated");
        }
    }

    @Override
    public void close()
    {
        CloseHelper.close(snapshot);
    }
}
