// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.agrona.CloseHelper;

import io.synod.LogOptions;
import io.synod.spi.ReplicaHost;

/**
 * The background work of one replica, on the {@link Cleaner}'s executor: it seals, deletes and cleans segments when the
 * {@link Agenda} says so. It runs shortly after a command, and then only at the agenda's next deadline. It wakes the
 * replica only to ask for a snapshot or a truncation.
 */
final class Upkeep
{
    /** The node's time may be corrected, so a distant deadline is computed again after this many check intervals. */
    private static final long MAX_REST = 600;
    private static final long FIRST_RETRY = 5;

    private final Cleaner cleaner;
    private final CleanerLimits limits;
    private final ReplicaHost host;
    private final Supplier<LogOptions> options;
    private final Supplier<CompactedLog> current;
    private volatile boolean isWoken;
    private volatile boolean isClosed;
    private volatile String failure;
    /** Guarded by this. */
    private Future<?> timer;
    private Cleaning cleaning;
    private long retryDelayNs;
    private long retryNs;
    private long erasedThrough;

    Upkeep(
        final Cleaner cleaner, final ReplicaHost host, final Supplier<LogOptions> options,
        final Supplier<CompactedLog> current)
    {
        this.cleaner = cleaner;
        limits = cleaner.limits;
        this.host = host;
        this.options = options;
        this.current = current;
    }

    /** Call this after anything that may change the agenda. Any thread may call this. */
    void wake()
    {
        if (!isWoken)
        {
            synchronized (this)
            {
                schedule(limits.checkNs());
                isWoken = true;
            }
        }
    }

    private synchronized void schedule(final long delayNs)
    {
        if (!isWoken && !isClosed)
        {
            cancel();
            timer = cleaner.executor.schedule(this::check, delayNs, TimeUnit.NANOSECONDS);
        }
    }

    private synchronized void cancel()
    {
        if (timer != null)
        {
            timer.cancel(false);
        }
    }

    private void check()
    {
        synchronized (this)
        {
            isWoken = false;
        }
        if (isClosed)
        {
            return;
        }
        try
        {
            final long restNs = examine(current.get());
            if (restNs != Long.MAX_VALUE)
            {
                schedule(Math.max(limits.checkNs(), Math.min(restNs, MAX_REST * limits.checkNs())));
            }
        }
        catch (final RuntimeException | Error ex)
        {
            onFailure(ex);
            schedule(retryDelayNs);
        }
        host.alarm(problem().orElse(null));
        if (current.get().isDamaged())
        {
            host.onDamagedState();
        }
    }

    /** Does what is due and quick, and returns the time until the next check. */
    private long examine(final CompactedLog log)
    {
        final CleanerSettings settings = CleanerSettings.of(options.get());
        log.rest(settings.rawLength(limits));
        if (settings.maxLagNs() != CleanerSettings.NEVER && log.supersededThrough() > erasedThrough)
        {
            erasedThrough = log.supersededThrough();
            host.eraseThrough(erasedThrough);
        }
        final long nowNs = host.timeNs();
        if (nowNs == 0)
        {
            return 0;
        }
        final Agenda agenda = new Agenda(settings, limits, nowNs);
        if (agenda.isSealDue(log.view()))
        {
            log.seal();
        }
        long restNs = log.hasUnwritten() ? 0 : Long.MAX_VALUE;
        if (cleaning == null)
        {
            final List<Segment> expired = agenda.expired(log.view());
            if (!expired.isEmpty())
            {
                log.deleteFirst(expired);
                publish(log);
                restNs = 0;
            }
            final long backoffNs = failure == null ? 0 : retryNs - cleaner.clock.nanoTime();
            if (backoffNs > 0)
            {
                restNs = Math.min(restNs, backoffNs);
            }
            else if (agenda.plan(log.view(), false) != null)
            {
                cleaner.add(this);
            }
            else
            {
                failure = null;
            }
        }
        return Math.min(restNs, agenda.restNs());
    }

    /** Takes the next step of a cleaning, or starts one. Returns false when the partition's turn has ended. */
    boolean step()
    {
        try
        {
            cleaning = cleaning == null && !isClosed ? begin(current.get()) : cleaning;
            if (cleaning != null && isWanted())
            {
                if (cleaning.step())
                {
                    return true;
                }
                final long nowNs = host.timeNs();
                if (nowNs == 0)
                {
                    throw new IllegalStateException("the members do not agree on the time");
                }
                cleaning.finish(nowNs);
                failure = null;
                publish(cleaning.log);
            }
        }
        catch (final IOException | RuntimeException | Error ex)
        {
            if (cleaning == null || isWanted())
            {
                onFailure(ex);
            }
            if (cleaning != null && isWanted() && cleaning.hasReplaced())
            {
                // On a full disk, this frees the replaced files, so that the next attempt gets further.
                publish(cleaning.log);
            }
        }
        CloseHelper.close(cleaning);
        cleaning = null;
        wake();
        return false;
    }

    private Cleaning begin(final CompactedLog log)
    {
        final CleanerSettings settings = CleanerSettings.of(options.get());
        final long nowNs = host.timeNs();
        final Agenda.Plan plan = nowNs == 0 ? null : new Agenda(settings, limits, nowNs).plan(log.view(), false);
        return plan == null ? null : new Cleaning(log, plan, settings, limits);
    }

    /** False after a close or a restore, which may have deleted the cleaning's files. */
    private boolean isWanted()
    {
        return !isClosed && cleaning.log.equals(current.get());
    }

    /** Makes a change visible to readers of the journal, and frees the files that only snapshots still hold. */
    private void publish(final CompactedLog log)
    {
        host.renewSnapshot();
        host.truncateThrough(log.supersededThrough());
    }

    private void onFailure(final Throwable thrown)
    {
        retryDelayNs = failure == null ?
            FIRST_RETRY * limits.checkNs() : Math.min(2 * retryDelayNs, MAX_REST * limits.checkNs());
        retryNs = cleaner.clock.nanoTime() + retryDelayNs;
        failure = thrown instanceof DamagedSegmentException || thrown instanceof Verify.Violation ?
            thrown.getMessage() :
            "compaction has failed, and will be retried (" + thrown + "): check the free disk space and the heap";
        host.report(new IllegalStateException(failure, thrown));
        if (thrown instanceof DamagedSegmentException)
        {
            host.onDamagedState();
        }
    }

    /** What is wrong with the partition's files or its cleaning. Any thread may call this. */
    Optional<String> problem()
    {
        return current.get().problem().or(() -> Optional.ofNullable(failure));
    }

    /** A running cleaning ends at its next step. Any thread may call this. */
    void close()
    {
        isClosed = true;
        cancel();
    }
}
