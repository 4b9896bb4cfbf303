// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.collections.Long2ObjectHashMap;

/**
 * The most recent steps ({@link Applied} updates) of a {@link TreeMachine}, retained while some process keeps a copy of
 * the tree up to date. A replicated command turns retention on, so all members retain the steps. If the member that
 * serves a copy fails, the copy can resume at another member.
 */
final class RecentSteps
{
    /** How long retention lasts after a command has requested it. */
    private static final long KEPT_NS = TimeUnit.SECONDS.toNanos(60);

    /** A step, and the tree's digest after it. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Kept(byte[] step, long digest)
    {
    }

    private final Long2ObjectHashMap<Kept> steps = new Long2ObjectHashMap<>();
    private final long maxBytes;
    private long bytes;
    private long first;
    private long last;
    private long digestBefore;
    /** The tree after the last step; null while no steps are retained. */
    private TreeView view;
    private long untilNs;

    /** Retains at most this many bytes, but always at least one step. */
    RecentSteps(final long maxBytes)
    {
        this.maxBytes = maxBytes;
    }

    boolean areKept(final long timeNs)
    {
        return timeNs < untilNs;
    }

    /** Starts or extends retention. {@code now} and {@code digest} describe the tree after the last step. */
    void keep(final long timeNs, final TreeView now, final long digest)
    {
        if (!areKept(timeNs))
        {
            forget(now, digest);
        }
        untilNs = timeNs + KEPT_NS;
    }

    void forget(final TreeView now, final long digest)
    {
        steps.clear();
        bytes = 0;
        first = now.step() + 1;
        last = now.step();
        digestBefore = digest;
        view = now;
    }

    /** Adds the next step, with the keys of all nodes that it has changed and the digest of the tree after it. */
    void add(final Applied step, final List<byte[]> keys, final long digest)
    {
        final Kept kept = new Kept(StepRecord.of(step, view, keys), digest);
        view = step.view();
        last++;
        steps.put(last, kept);
        bytes += kept.step.length;
        while (bytes > maxBytes && first < last)
        {
            final Kept oldest = steps.remove(first);
            bytes -= oldest.step.length;
            digestBefore = oldest.digest;
            first++;
        }
    }

    void dropOld(final long timeNs)
    {
        if (!areKept(timeNs))
        {
            steps.clear();
            view = null;
        }
    }

    long last()
    {
        return last;
    }

    /** Whether a copy with this last step and digest can resume from the retained steps. */
    boolean canFollow(final long step, final long digest)
    {
        return step >= first - 1 && step <= last && digest == digestAfter(step);
    }

    /** The tree's digest after a retained step, or after the step that precedes the first retained one. */
    long digestAfter(final long step)
    {
        return step < first ? digestBefore : steps.get(step).digest;
    }

    byte[] get(final long step)
    {
        return steps.get(step).step;
    }
}
