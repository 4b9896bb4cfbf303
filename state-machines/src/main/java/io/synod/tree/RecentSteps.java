// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.collections.Long2ObjectHashMap;

/**
 * The last steps of a {@link TreeMachine}, for those that copy its tree. They are kept while somebody does. A command
 * says so, hence all members keep them, and a copy that has lost its member goes on at another one.
 */
final class RecentSteps
{
    /** How long steps are kept after a command has asked for it. */
    private static final long KEPT_NS = TimeUnit.SECONDS.toNanos(60);

    /** A step, and the digest of the tree behind it. */
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares them.
    private record Kept(byte[] step, long digest)
    {
    }

    private final Long2ObjectHashMap<Kept> steps = new Long2ObjectHashMap<>();
    private final long maxBytes;
    private long bytes;
    private long first;
    private long last;
    private long digestBefore;
    /** Behind the last step; null while none are kept. */
    private TreeView view;
    private long untilNs;

    /** Keeps at most this many bytes, but always one step. */
    RecentSteps(final long maxBytes)
    {
        this.maxBytes = maxBytes;
    }

    /** Whether each step is kept at this replicated time. */
    boolean areKept(final long timeNs)
    {
        return timeNs < untilNs;
    }

    /** Keeps steps from now on, for a copy. {@code now} and the digest are those of the tree after the last step. */
    void keep(final long timeNs, final TreeView now, final long digest)
    {
        if (!areKept(timeNs))
        {
            forget(now, digest);
        }
        untilNs = timeNs + KEPT_NS;
    }

    /** Drops all steps. */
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

    /** Frees the memory when nobody has copied the tree for a while. */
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

    /** Whether a copy of the tree behind this step can go on. */
    boolean canFollow(final long step, final long digest)
    {
        return step >= first - 1 && step <= last && digest == digestBehind(step);
    }

    /** Of the tree behind a step that is kept, or the one before. */
    long digestBehind(final long step)
    {
        return step < first ? digestBefore : steps.get(step).digest;
    }

    byte[] get(final long step)
    {
        return steps.get(step).step;
    }
}
