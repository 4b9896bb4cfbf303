// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.util.function.LongSupplier;

import io.synod.feed.EntryReader;
import io.synod.journal.JournalReader;
import io.synod.protocol.Entry;

/**
 * Reads the member's journal for subscriptions and the state machine, and leaves closing it to its owner. No command
 * below {@code firstSequence} is kept.
 */
record JournalEntries(JournalReader journal, LongSupplier firstSequence) implements EntryReader
{
    @Override
    public boolean read(final long slot, final Entry into)
    {
        return journal.read(slot, into);
    }

    @Override
    public long firstSlotKept()
    {
        return journal.firstSlotKept();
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
