// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.concurrent.atomic.AtomicLong;

import io.synod.feed.EntryReader;
import io.synod.protocol.Entry;

/**
 * The reader through which a named log's applier reads the journal. If the state machine is stuck in a call, another
 * thread can revoke the reader and close the journal. The current command stays mapped, because the call may still be
 * using it.
 */
public final class RevocableReader implements EntryReader, AutoCloseable
{
    private static final long REVOKED = -1;

    private final JournalEntries entries;
    /** Incremented before and after each access, so it is odd during an access; or {@link #REVOKED}. */
    private final AtomicLong state = new AtomicLong();

    public RevocableReader(final JournalEntries entries)
    {
        this.entries = entries;
    }

    @Override
    public boolean read(final long slot, final Entry into)
    {
        if (!enter())
        {
            return false;
        }
        try
        {
            return entries.read(slot, into);
        }
        finally
        {
            exit();
        }
    }

    @Override
    public void releaseTruncated()
    {
        if (enter())
        {
            try
            {
                entries.releaseTruncated();
            }
            finally
            {
                exit();
            }
        }
    }

    private boolean enter()
    {
        final long idle = state.get();
        return idle != REVOKED && state.compareAndSet(idle, idle + 1);
    }

    private void exit()
    {
        state.setRelease(state.getPlain() + 1);
    }

    @Override
    public long firstSlotKept()
    {
        return entries.firstSlotKept();
    }

    @Override
    public long latestTimeBefore(final long firstSlotKept)
    {
        return entries.latestTimeBefore(firstSlotKept);
    }

    @Override
    public long firstSequenceKept()
    {
        return entries.firstSequenceKept();
    }

    /** A counter that changes with each entry that is read. Any thread may call this. */
    public long progress()
    {
        return state.get();
    }

    /** Makes all later reads fail. During a read, does nothing and returns false. Any thread may call this. */
    public boolean tryRevoke()
    {
        final long idle = state.get();
        final boolean isRevoked = idle % 2 == 0 && state.compareAndSet(idle, REVOKED);
        if (isRevoked)
        {
            entries.journal().detach();
        }
        return isRevoked;
    }

    /** Unmaps the files. Call this after {@link #tryRevoke}, once the state machine has returned. */
    @Override
    public void close()
    {
        entries.journal().close();
    }
}
