// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.List;

/** Decides what is due in a partition at one time, and notes when that may change without a command. */
final class Agenda
{
    /**
     * What a {@link Cleaning} does. It rewrites the segments that have a sequence from {@code rewriteFrom} to {@code
     * rewriteThrough}.
     *
     * @param mapThrough        the records up to this sequence replace earlier ones; 0 if none do.
     * @param tombstonesThrough the tombstones up to this sequence have expired.
     */
    record Plan(long mapThrough, long tombstonesThrough, long rewriteFrom, long rewriteThrough)
    {
    }

    private final CleanerSettings settings;
    private final CleanerLimits limits;
    private final long nowNs;
    private long nextNs = Long.MAX_VALUE;

    Agenda(final CleanerSettings settings, final CleanerLimits limits, final long nowNs)
    {
        this.settings = settings;
        this.limits = limits;
        this.nowNs = nowNs;
    }

    /** The time until one of the answers so far changes; {@link Long#MAX_VALUE} if none will. */
    long restNs()
    {
        return nextNs == Long.MAX_VALUE ? nextNs : nextNs - nowNs;
    }

    private boolean hasPassed(final long sinceNs, final long durationNs)
    {
        if (durationNs == CleanerSettings.NEVER)
        {
            return false;
        }
        if (sinceNs + durationNs > nowNs)
        {
            nextNs = Math.min(nextNs, sinceNs + durationNs);
            return false;
        }
        return true;
    }

    boolean isSealDue(final CompactedLog.View log)
    {
        final Segment active = log.sealedCount() < log.segments().size() ? log.segments().get(log.sealedCount()) : null;
        return active != null &&
            (active.length() >= settings.rawLength(limits) || hasPassed(active.firstTimeNs(), settings.sealNs()));
    }

    /** The sealed segments before the first open transaction. */
    private static List<Segment> stable(final CompactedLog.View log)
    {
        return log.segments().subList(0, Math.min(log.sealedCount(), Segment.find(log.segments(), log.firstOpen())));
    }

    /** The oldest segments, which the topic's retention no longer keeps. */
    List<Segment> expired(final CompactedLog.View log)
    {
        final List<Segment> stable = stable(log);
        long excess = Segment.lengthOf(log.segments()) - settings.retentionBytes();
        int count = 0;
        for (final Segment segment : stable)
        {
            excess -= segment.length();
            if (excess < 0 && !hasPassed(segment.lastTimeNs(), settings.retentionNs()))
            {
                break;
            }
            count++;
        }
        final long firstRun = log.openRuns().isEmpty() ? Segment.NONE : log.openRuns().first();
        while (count > 0 && stable.get(count - 1).lastSequence() >= Math.min(firstRun, log.fragmentsFrom(count)))
        {
            count--;
        }
        return stable.subList(0, count);
    }

    /** Returns null if no cleaning is due. {@code isForced} ignores how little is dirty. */
    Plan plan(final CompactedLog.View log, final boolean isForced)
    {
        final List<Segment> stable = stable(log);
        final long tombstones = settings.isCompacting() ? expiredTombstones(log, stable) : 0;
        final int clean = Segment.find(stable, log.times().cleanedThrough() + 1);
        final List<Segment> dirty = stable.stream().skip(clean)
            .takeWhile(segment -> settings.minLagNs() == 0 || hasPassed(segment.lastTimeNs(), settings.minLagNs()))
            .toList();
        if (settings.isCompacting() && !dirty.isEmpty() &&
            (isForced || isWorthCleaning(dirty, stable.subList(0, clean))))
        {
            final long through = dirty.get(dirty.size() - 1).lastSequence();
            return new Plan(through, tombstones, 0, through);
        }
        if (tombstones > 0)
        {
            return new Plan(0, tombstones, firstTombstone(stable), tombstones);
        }
        final List<Segment> raw = stable.stream().filter(Segment::isRaw).toList();
        return raw.size() > limits.maxRawFiles() || !raw.isEmpty() && log.abortedCount() > limits.maxAborted() ?
            new Plan(0, 0, raw.get(0).firstSequence(), raw.get(raw.size() - 1).lastSequence()) : null;
    }

    /** The sequence up to which tombstones have expired; 0 if no existing one has. */
    private long expiredTombstones(final CompactedLog.View log, final List<Segment> stable)
    {
        final long first = firstTombstone(stable);
        return first <= log.times().cleanedThrough() && hasPassed(log.times().timeOf(first), settings.tombstoneNs()) ?
            log.times().cleanedBy(nowNs - settings.tombstoneNs()) : 0;
    }

    private static long firstTombstone(final List<Segment> segments)
    {
        return segments.stream().mapToLong(Segment::firstTombstone).min().orElse(Segment.NONE);
    }

    /** Snapshots seal small files, and each cleaning causes a snapshot. So a few dirty bytes wait for their age. */
    private boolean isWorthCleaning(final List<Segment> dirty, final List<Segment> clean)
    {
        final long dirtyBytes = Segment.lengthOf(dirty);
        final long sinceNs = dirty.get(0).firstTimeNs();
        return hasPassed(sinceNs, settings.dueNs()) ||
            dirtyBytes >= settings.dirtyRatio() * (dirtyBytes + Segment.lengthOf(clean)) &&
            (dirtyBytes >= settings.rawLength(limits) || hasPassed(sinceNs, settings.segmentNs()));
    }
}
