// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

import org.agrona.CloseHelper;

/**
 * One pass of the cleaner over a partition, in short steps. It first maps the keys of the dirty records, as far as they
 * fit, and then rewrites the segments in groups, oldest first. Each group takes effect at once, so a pass may be
 * abandoned at any step.
 */
final class Cleaning implements Closeable
{
    final CompactedLog log;

    private final Agenda.Plan plan;
    private final CleanerSettings settings;
    private final CleanerLimits limits;
    private final Outcomes outcomes;
    private final RecordKey key = new RecordKey();
    private final KeyMap latest;
    /** Null once the keys are mapped. */
    private RecordCursor dirty;
    private long mappedThrough;
    private long rewriteFrom;
    private long rewriteThrough;
    private Rewrite rewrite;
    private boolean hasReplaced;

    Cleaning(final CompactedLog log, final Agenda.Plan plan, final CleanerSettings settings, final CleanerLimits limits)
    {
        this.log = log;
        this.plan = plan;
        this.settings = settings;
        this.limits = limits;
        outcomes = log.decidedOutcomes();
        mappedThrough = plan.mapThrough();
        rewriteFrom = plan.rewriteFrom();
        rewriteThrough = plan.rewriteThrough();
        final CompactedLog.View view = log.view();
        final long cleanedThrough = view.times().cleanedThrough();
        latest = new KeyMap((int)Math.max(0, Math.min(limits.maxKeys(), mappedThrough - cleanedThrough)));
        if (mappedThrough > 0)
        {
            dirty = new RecordCursor(log.files, view.segments(), outcomes, cleanedThrough + 1, mappedThrough);
        }
    }

    /** Returns false if there is nothing left to do but {@link #finish}. */
    boolean step() throws IOException
    {
        if (dirty != null)
        {
            mapKeys();
            return true;
        }
        rewrite = rewrite == null ? nextGroup() : rewrite;
        if (rewrite == null)
        {
            return false;
        }
        if (!rewrite.step())
        {
            hasReplaced |= rewrite.commit();
            rewrite.close();
            rewrite = null;
        }
        return true;
    }

    private void mapKeys() throws IOException
    {
        final long workLimit = dirty.work + limits.stepLength();
        while (dirty.next())
        {
            if (dirty.kind == RecordCursor.Kind.RECORD && key.find(dirty.bytes) &&
                !latest.put(dirty.bytes, key, dirty.sequence))
            {
                mappedThrough = dirty.sequence - 1;
                rewriteThrough = mappedThrough;
                break;
            }
            if (dirty.work >= workLimit)
            {
                return;
            }
        }
        dirty.close();
        dirty = null;
    }

    /** Selects the next segments that together are short enough to merge. Returns null if there are none. */
    private Rewrite nextGroup()
    {
        final CompactedLog.View view = log.view();
        final List<Segment> segments = view.segments();
        final int first = Segment.find(segments, rewriteFrom);
        int limit = first;
        long length = 0;
        while (limit < view.sealedCount() && segments.get(limit).firstSequence() <= rewriteThrough)
        {
            length += segments.get(limit).length();
            if (limit > first && (length > settings.resolvedLength(limits) ||
                segments.get(limit).lastTimeNs() - segments.get(first).firstTimeNs() > settings.spanNs()))
            {
                break;
            }
            rewriteFrom = segments.get(limit++).lastSequence() + 1;
        }
        return limit == first ? null :
            new Rewrite(log, new Rewrite.Group(view, first, limit), new Rewrite.Rules(outcomes, latest,
                plan.tombstonesThrough(), settings.resolvedLength(limits)), limits);
    }

    /** {@code timeNs} is when the retention of the tombstones begins that this pass has mapped. */
    void finish(final long timeNs)
    {
        if (mappedThrough > 0)
        {
            log.onCleaned(mappedThrough, timeNs, settings.tombstoneNs());
        }
    }

    /** Whether the last snapshot may hold files that the partition no longer needs. */
    boolean hasReplaced()
    {
        return hasReplaced;
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(dirty, rewrite);
    }
}
