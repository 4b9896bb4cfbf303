// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.function.Consumer;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.store.engine.HeapShare;
import io.synod.store.engine.Keyspace;
import io.synod.store.engine.ShareLimit;

/** Keeps the store within its share of the heap. Above the limit, only puts and new leases are refused. */
final class StoreLimit extends ShareLimit
{
    /** When a member's heap is filling, the history is limited to the store's heap limit divided by this number. */
    private static final int HISTORY_PART = 4;

    private final ClientRules rules;
    private final Keyspace keyspace;
    private final long wantedHistory;
    private volatile long mostHistory = Keyspace.DEFAULT_HISTORY_BYTES;
    private volatile boolean exceedsWantedHistory;
    /** The revision to compact to, so that the history fits a limit that was lowered; 0 if it already fits. */
    private volatile long dueCompaction;

    /** Creates the limit. Once the history exceeds {@code wantedHistory} bytes, members cap it at that size. */
    StoreLimit(final Keyspace keyspace, final long wantedHistory, final KeyFolders folders)
    {
        rules = new ClientRules(folders);
        this.keyspace = keyspace;
        this.wantedHistory = wantedHistory;
    }

    /** Called after each command or timer. */
    void onApplied(final long timeNs)
    {
        share().onApplied(keyspace.heapBytes(), timeNs);
        publish();
    }

    void onRestored()
    {
        share().onUsed(keyspace.heapBytes());
        publish();
    }

    private void publish()
    {
        share().onRetained(keyspace.retainedBytes());
        rules.onState(keyspace.leases());
        mostHistory = keyspace.mostHistoryBytes();
        exceedsWantedHistory = keyspace.historyBytes() > wantedHistory && keyspace.mostHistoryBytes() > wantedHistory;
        final long within = keyspace.oldestWithinLimit();
        dueCompaction = within > keyspace.oldest() ? within : 0;
    }

    @Override
    public boolean reclaim()
    {
        final boolean hasFreed = keyspace.reclaim();
        if (hasFreed)
        {
            share().onUsed(keyspace.heapBytes());
            share().onRetained(keyspace.retainedBytes());
        }
        return hasFreed;
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return share().isReached() && CommandCost.mayGrow(new MessageReader(buffer, offset, length)) ?
            new UnsafeBuffer(Request.noSpace(share().used(), share().limit())) : null;
    }

    @Override
    public DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        return rules.authorize(caller, request, offset, length, refusals);
    }

    /**
     * Returns a command that shrinks the history or reports this member's heap limit, if either is due. The results of
     * commands depend on the history, so all members must shrink it at the same point in the log. A member that wants
     * less history therefore asks for that with a command.
     */
    @Override
    public byte[] ownCommand()
    {
        if (exceedsWantedHistory)
        {
            return Request.of(Request.KEEP_HISTORY, wantedHistory);
        }
        final long compaction = dueCompaction;
        if (compaction != 0)
        {
            return Request.of(Request.COMPACT, compaction);
        }
        if (!share().isFilling())
        {
            return null;
        }
        final long mostWanted = share().lastingLimit() / HISTORY_PART;
        if (mostHistory > mostWanted)
        {
            return Request.of(Request.KEEP_HISTORY, mostWanted);
        }
        return share().tryReport() ? Request.limit(share().memberId(), share().ownLimit()) : null;
    }

    @Override
    public String alarm()
    {
        return share().isReached() ? text(share().used(), share().limit()) : null;
    }

    static String text(final long used, final long limit)
    {
        return HeapShare.text("the store", used, limit);
    }
}
