// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.Ballot;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.snapshot.SnapshotCheck;
import io.synod.snapshot.SnapshotDamage;

import static io.synod.backup.BackupFormat.ADVICE;
import static io.synod.backup.BackupFormat.END_LENGTH;
import static io.synod.backup.BackupFormat.ENTRY_HEAD_LENGTH;
import static io.synod.backup.BackupFormat.HEAD_LENGTH;

/**
 * Verifies every byte of a backup in file order, and passes the valid parts to a {@link Contents} handler. This class
 * is used both when a backup is received from a member and when a backup file is read.
 */
final class BackupCheck
{
    /** Receives the verified contents of a backup. */
    interface Contents
    {
        /** Receives bytes of the snapshot file. The file may still turn out to be damaged or truncated. */
        default void onSnapshot(final BackupHead head, final DirectBuffer buffer, final int index, final int length)
            throws IOException
        {
        }

        /** Receives the next slot's entry, which is valid only during the call. */
        default void onEntry(final BackupHead head, final Entry entry) throws IOException
        {
        }
    }

    static final Contents DISCARD = new Contents()
    {
    };

    private final String file;
    private final Contents contents;
    private final EntryChecksum entryChecksum = new EntryChecksum();
    private final Entry entry = new Entry();

    /** Buffers the current part: the file header, an entry, or the trailer. It grows to the longest entry. */
    private UnsafeBuffer part = new UnsafeBuffer(new byte[1 << 16]);
    private int partLength = HEAD_LENGTH;
    private int filled;

    private BackupHead head;
    private BlockChecksum checksums;
    private SnapshotCheck snapshot;
    private long snapshotLeft;
    /** The file offset of the current part. */
    private long offset;
    private long slot;

    /** Whether the current entry's header was read, so that {@link #partLength} includes the body. */
    private boolean isBodyKnown;
    private long digest;
    private BackupSummary summary;
    private final SequenceCheck sequences = new SequenceCheck();

    BackupCheck(final String file, final Contents contents)
    {
        this.file = file;
        this.contents = contents;
    }

    /** Accepts the next bytes, in chunks of any length. Throws a {@link BackupDamage} at the first invalid part. */
    void accept(final DirectBuffer buffer, final int index, final int length) throws IOException
    {
        int taken = 0;
        while (taken < length)
        {
            if (summary != null)
            {
                throw new BackupDamage(file, offset, "there is extra data after the end of the backup. " + ADVICE);
            }
            taken += snapshotLeft > 0 ?
                takeSnapshot(buffer, index + taken, length - taken) : takePart(buffer, index + taken, length - taken);
        }
    }

    /** Returns a summary of the backup. Throws a {@link BackupDamage} if the file's trailer has not arrived. */
    BackupSummary finish() throws BackupDamage
    {
        if (summary == null)
        {
            throw new BackupDamage(file, offset + filled, "the file is truncated. " + ADVICE);
        }
        return summary;
    }

    boolean isComplete()
    {
        return summary != null;
    }

    /** Returns the number of bytes accepted so far. */
    long length()
    {
        return offset + filled;
    }

    private int takeSnapshot(final DirectBuffer buffer, final int index, final int available) throws IOException
    {
        final int length = (int)Math.min(available, snapshotLeft);
        try
        {
            snapshot.accept(buffer, index, length);
        }
        catch (final SnapshotDamage damage)
        {
            throw new BackupDamage(file, offset, "the snapshot in it is damaged: " + damage.reason(), damage);
        }
        if (length == snapshotLeft && !snapshot.isComplete())
        {
            throw new BackupDamage(file, offset, "the snapshot in it is incomplete. " + ADVICE);
        }
        contents.onSnapshot(head, buffer, index, length);
        snapshotLeft -= length;
        offset += length;
        return length;
    }

    private int takePart(final DirectBuffer buffer, final int index, final int available) throws IOException
    {
        final int length = Math.min(available, partLength - filled);
        if (filled + length > part.capacity())
        {
            // Grow the buffer only as bytes arrive, rather than trusting the length in the entry's header.
            final int capacity = (int)Math.min(partLength, Math.max(filled + length, 2L * part.capacity()));
            final UnsafeBuffer longer = new UnsafeBuffer(new byte[capacity]);
            longer.putBytes(0, part, 0, filled);
            part = longer;
        }
        part.putBytes(filled, buffer, index, length);
        filled += length;
        if (filled == partLength)
        {
            onPart();
        }
        return length;
    }

    private void onPart() throws IOException
    {
        if (head == null)
        {
            onHead();
        }
        else if (slot > head.lastSlot())
        {
            onEnd();
        }
        else if (!isBodyKnown)
        {
            onEntryHead();
        }
        if (isBodyKnown && filled == partLength)
        {
            onEntry();
        }
    }

    private void nextPart()
    {
        offset += filled;
        filled = 0;
        isBodyKnown = false;
        partLength = slot > head.lastSlot() ? END_LENGTH : ENTRY_HEAD_LENGTH;
    }

    private void onHead() throws BackupDamage
    {
        final BackupHead read = BackupFormat.decodeHead(file, part);
        final int skippedLength = BackupFormat.skippedLength(part);
        if (!read.isValid() || skippedLength < 0 || skippedLength > BackupFormat.MAX_BODY_LENGTH)
        {
            throw new BackupDamage(file, 0, "the header is invalid: " + read + ". " + ADVICE);
        }
        partLength = HEAD_LENGTH + skippedLength;
        if (filled < partLength)
        {
            // This method is called again when the skipped lines have arrived.
            return;
        }
        checksums = new BlockChecksum(BackupFormat.headChecksum(part));
        digest = BackupFormat.addToDigest(0, BackupFormat.headChecksum(part));
        snapshotLeft = read.snapshotLength();
        snapshot = read.snapshot() == null ? null : new SnapshotCheck(file, read.snapshot());
        slot = read.firstSlot();
        sequences.begin(read);
        head = read.with(BackupFormat.decodeSkipped(file, part));
        nextPart();
    }

    private void onEntryHead() throws BackupDamage
    {
        final int length = BackupFormat.bodyLength(part);
        if (!BackupFormat.isIntact(part, checksums, offset) || length < 0 || length > BackupFormat.MAX_BODY_LENGTH)
        {
            throw new BackupDamage(file, offset, "the entry of slot " + slot + " has a checksum mismatch. " + ADVICE);
        }
        isBodyKnown = true;
        partLength = ENTRY_HEAD_LENGTH + length;
    }

    private void onEntry() throws IOException
    {
        BackupFormat.decode(part, entry);
        entry.body(part, ENTRY_HEAD_LENGTH, partLength - ENTRY_HEAD_LENGTH);
        final boolean isValid = entry.slot() == slot && Ballot.isValid(entry.ballot()) &&
            Ballot.isValid(entry.originBallot()) && EntryKind.isStorable(entry.kind()) &&
            entryChecksum.matches(entry) && BatchDescriptor.isWellFormed(entry);
        if (!isValid || !sequences.accept(entry))
        {
            throw new BackupDamage(file, offset, "the entry of slot " + slot + " is damaged. " + ADVICE);
        }
        contents.onEntry(head, entry);
        digest = BackupFormat.addToDigest(digest, BackupFormat.checksumOf(part));
        slot++;
        nextPart();
    }

    private void onEnd() throws BackupDamage
    {
        final BackupFormat.End end = BackupFormat.decodeEnd(part);
        final long length = offset + END_LENGTH;
        final long entries = head.lastSlot() - head.firstSlot() + 1;
        if (!BackupFormat.isEnd(part) || !BackupFormat.isIntact(part, checksums, offset) || end.length() != length ||
            end.entries() != entries || end.nextSequence() != sequences.next() || end.digest() != digest)
        {
            throw new BackupDamage(file, offset, "the trailer is missing or damaged. " + ADVICE);
        }
        offset = length;
        filled = 0;
        summary = sequences.summarize(head, length, digest);
    }
}
