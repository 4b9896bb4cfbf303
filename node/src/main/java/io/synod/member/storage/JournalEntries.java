// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.function.LongSupplier;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.feed.EntryReader;
import io.synod.journal.JournalReader;
import io.synod.protocol.Entry;

/**
 * Reads the member's journal for subscriptions and the state machine. This record does not close the {@link
 * JournalReader}; its owner must. Commands before {@code firstSequence} have been truncated. A state machine can
 * neither skip an entry nor read elsewhere, so with {@code isForMachine}, reading an entry that {@link #isLost} throws.
 */
public record JournalEntries(JournalReader journal, LongSupplier firstSequence, boolean isForMachine)
    implements EntryReader
{
    /** Creates a reader for subscriptions and backups. */
    public JournalEntries(final JournalReader journal, final LongSupplier firstSequence)
    {
        this(journal, firstSequence, false);
    }

    public JournalEntries forMachine()
    {
        return new JournalEntries(journal, firstSequence, true);
    }

    @Override
    public boolean read(final long slot, final Entry into)
    {
        final boolean isRead = journal.read(slot, into);
        if (!isRead && isForMachine && journal.isLost(slot))
        {
            throw new SynodException(Reason.DAMAGED, "the state machine cannot continue: the entry of slot " + slot +
                " is damaged on disk, and no other member has a copy. Check the disk. If another member has applied " +
                "the entry, restart this member, which then fetches a snapshot; otherwise restore a backup");
        }
        return isRead;
    }

    @Override
    public boolean readHeader(final long slot, final Entry into)
    {
        return journal.readHeader(slot, into);
    }

    @Override
    public boolean isLost(final long slot)
    {
        return journal.isLost(slot);
    }

    @Override
    public long firstSlotKept()
    {
        return journal.firstSlotKept();
    }

    @Override
    public long latestTimeBefore(final long firstSlotKept)
    {
        return journal.latestTimeBefore(firstSlotKept);
    }

    @Override
    public long firstSequenceKept()
    {
        return firstSequence.getAsLong();
    }

    @Override
    public void releaseTruncated()
    {
        journal.releaseTruncated();
    }
}
