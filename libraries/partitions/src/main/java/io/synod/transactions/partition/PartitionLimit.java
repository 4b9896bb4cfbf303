// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.messaging.codec.FieldReader;
import io.synod.store.engine.HeapShare;
import io.synod.store.engine.Keyspace;
import io.synod.store.engine.ShareLimit;
import io.synod.transactions.protocol.Wire;

/**
 * Checks clients' rights for a partition, and enforces its heap limit. A member reports a full heap by appending a
 * command to the log. For the next three seconds, all replicas reject transactions that may need more heap. In the
 * single-log store, the leader instead replaces a client's command with a rejection. That is impossible here, because a
 * prepare message arrives inside a batch of messages that must all be applied.
 */
final class PartitionLimit extends ShareLimit
{
    static final long REPORT_INTERVAL_NS = 1_000_000_000L;

    private final Keyspace keyspace;
    private final KeyHistory history;
    private final CommitTrail trail;
    /** The common prefix of the names of the store's partitions. */
    private final String prefix;
    private volatile String waiting;
    private boolean hasReported;
    private long reportedNs;

    PartitionLimit(final Keyspace keyspace, final String prefix, final Duration keep, final CommitTrail trail)
    {
        this.prefix = prefix;
        this.keyspace = keyspace;
        this.trail = trail;
        history = new KeyHistory(keyspace, keep);
    }

    void onStep(final long timeNs)
    {
        onChanged();
        history.onStep(timeNs, share());
    }

    void onSnapshotRead()
    {
        history.onRead(share());
    }

    /** Publishes the heap usage of the keys, and of the history that is compacted but not yet freed. */
    void onChanged()
    {
        share().onUsed(keyspace.heapBytes());
        share().onRetained(keyspace.retainedBytes() + trail.heapBytes());
    }

    @Override
    public boolean reclaim()
    {
        history.onIdle(share());
        final boolean hasFreed = keyspace.reclaim();
        if (hasFreed)
        {
            onChanged();
        }
        return hasFreed;
    }

    /** Sets the text of the alarm about transactions that are waiting too long; null clears the alarm. */
    void onWaiting(final String text)
    {
        waiting = text;
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return null;
    }

    @Override
    public DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        final int kind = length == 0 ? 0 : request.getByte(offset);
        final String why = kind == Wire.HEAP_FULL ? "only members may report a full heap" :
            kind == Wire.SPLIT && !caller.mayAdminister() ? "a split needs the right 'administer'" :
            !caller.mayRead() ? "a transaction needs the rights 'append' and 'read'" :
            !caller.prefix().isEmpty() ? "a partitioned store does not support credentials with a key prefix" : null;
        return why == null ? request : forbidden(why, refusals);
    }

    @Override
    public DirectBuffer authorizeTargets(
        final Predicate<String> targets,
        final DirectBuffer command,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        final int kind = length == 0 ? 0 : command.getByte(offset);
        final boolean isAllowed = targets.test(prefix) || (kind == Wire.COMMIT ?
            mayWriteToAll(targets, new FieldReader(command, offset + 1, length - 1)) : kind != Wire.SPLIT);
        return isAllowed ? command : forbidden("the request affects partitions on which the client lacks the right " +
            "'append' or 'read': issue credentials with 'synod keys client NAME --grant append,read=" + prefix +
            " ...'", refusals);
    }

    /** Checks the client's rights for each part of a commit, since the parts are forwarded with a member's rights. */
    private boolean mayWriteToAll(final Predicate<String> targets, final FieldReader commit)
    {
        try
        {
            return CommitRequest.read(commit).parts().stream()
                .allMatch(part -> targets.test(prefix + part.partition()));
        }
        catch (final IllegalArgumentException ex)
        {
            return false;
        }
    }

    private static DirectBuffer forbidden(final String why, final Consumer<String> refusals)
    {
        refusals.accept(why);
        return new UnsafeBuffer(Wire.begin(Wire.FORBIDDEN).writeText(why).toBytes());
    }

    @Override
    public byte[] ownCommand()
    {
        if (!share().isReached() || hasReported && System.nanoTime() - reportedNs < REPORT_INTERVAL_NS)
        {
            return null;
        }
        hasReported = true;
        reportedNs = System.nanoTime();
        return new byte[]{Wire.HEAP_FULL};
    }

    @Override
    public String alarm()
    {
        return share().isReached() ? HeapShare.text("the partition", share().used(), share().limit()) : waiting;
    }
}
