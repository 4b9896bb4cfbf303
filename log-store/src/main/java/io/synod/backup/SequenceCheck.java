// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.MembershipDescriptor;
import io.synod.snapshot.SnapshotHead;

/** Checks that a backup's entries and snapshot agree: sequences have no gaps, and time never decreases. */
final class SequenceCheck
{
    private static final long UNKNOWN = 0;

    private SnapshotHead snapshot;
    private long first = 1;
    private long next = UNKNOWN;
    private long timeNs;
    private int longestBody;
    private int epoch = 1;

    void begin(final BackupHead head)
    {
        snapshot = head.snapshot() == null ? null : head.snapshot().head();
        final boolean followsSnapshot = snapshot != null && snapshot.slot() == head.firstSlot() - 1;
        if (followsSnapshot)
        {
            next = snapshot.nextSequence();
            timeNs = snapshot.timeNs();
        }
        else
        {
            // If the entries begin after slot 1, but at a slot that the snapshot covers, their first sequence is
            // unknown until the first entry arrives.
            next = head.firstSlot() == 1 ? 1 : UNKNOWN;
        }
        first = next;
        epoch = snapshot == null ? 1 : snapshot.epoch();
    }

    /** Returns false if the entry cannot follow the previous entries. */
    boolean accept(final Entry entry)
    {
        if (next == UNKNOWN)
        {
            next = entry.firstSequence();
            first = next;
        }
        if (entry.firstSequence() != next || entry.timeNs() < timeNs || entry.epoch() < 1 ||
            next < 1 || next > BackupHead.MAX_NUMBER)
        {
            return false;
        }
        next = entry.nextSequence();
        timeNs = entry.timeNs();
        longestBody = Math.max(longestBody, entry.length());
        epoch = Math.max(epoch, entry.kind() == EntryKind.MEMBERSHIP ?
            MembershipDescriptor.epoch(entry.buffer(), entry.offset()) : entry.epoch());
        return snapshot == null || entry.slot() != snapshot.slot() ||
            next == snapshot.nextSequence() && timeNs == snapshot.timeNs();
    }

    /** Describes the backup, once all its entries were accepted. */
    BackupSummary summarize(final BackupHead head, final long length, final long digest)
    {
        return new BackupSummary(head, length, first, next, longestBody, epoch, digest);
    }

    /** Returns the sequence after the last command so far. */
    long next()
    {
        return next;
    }
}
