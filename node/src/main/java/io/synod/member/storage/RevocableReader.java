// SPDX-License-Identifier: Apache-2.0
package io.synod.member.storage;

import java.util.concurrent.atomic.AtomicLong;

import io.synod.feed.EntryReader;
import io.synod.protocol.Entry;

/**
 * The journal as a named log's applier reads it. Another thread can revoke this reader, so that the journal may close
 * while the state machine is still in a call, and may still use the mapped command.
 */
public final class RevocableReader implements EntryReader, AutoCloseable
{
    private static final long REVOKED = -1;

    private final JournalEntries entries;
    /** Twice the number of accesses, plus one during an access. */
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
    public long firstSequenceKept()
    {
        return entries.firstSequenceKept();
    }

    /** Changes with each entry that is read. For any thread. */
    public long progress()
    {
        return state.get();
    }

    /** Makes all later reads fail. Returns false, without effect, during a read. For any thread. */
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
