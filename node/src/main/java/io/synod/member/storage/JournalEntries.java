// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.function.LongSupplier;

import io.synod.feed.EntryReader;
import io.synod.journal.JournalReader;
import io.synod.protocol.Entry;

/**
 * Reads the member's journal for subscriptions and the state machine. This record does not close the {@link
 * JournalReader}; its owner must. Commands before {@code firstSequence} have been truncated.
 */
public record JournalEntries(JournalReader journal, LongSupplier firstSequence) implements EntryReader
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
