// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.synod.diagnosis.ClusterSample;
import io.synod.diagnosis.Probes;
import io.synod.diagnosis.StatusFormat;
import io.synod.http.ClusterView;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.support.Daemon;
import io.synod.transport.aeron.Credentials;

/**
 * Polls the status of all members once a second for the status page, while that page is being requested. It acts as an
 * ordinary client, with a dedicated thread and media driver, because this node may be the one that is stalled.
 */
final class ClusterWatch implements Supplier<ClusterView>, AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration TIMEOUT = Duration.ofMillis(700);
    /** Polling stops when no caller has asked for this long. */
    private static final long INTEREST_NS = TimeUnit.SECONDS.toNanos(15);

    private final Supplier<ClientConfig> configs;
    private volatile ClusterView view = ClusterView.EMPTY;
    private volatile long askedNs;
    /** Null while not polling. */
    private Thread thread;
    private boolean isClosed;

    /** The configuration is supplied lazily, because it may depend on host names that cannot be resolved yet. */
    ClusterWatch(final Supplier<ClientConfig> configs)
    {
        this.configs = configs;
    }

    /** Returns the latest view without blocking, and starts polling if needed. */
    @Override
    public synchronized ClusterView get()
    {
        askedNs = System.nanoTime();
        if (thread == null && !isClosed)
        {
            thread = Daemon.start("synod-watch", this::run);
        }
        return view;
    }

    private void run()
    {
        while (continueIfWanted())
        {
            try (ClusterAdmin admin = configs.get().connectAdmin())
            {
                watch(admin);
            }
            catch (final InterruptedException ex)
            {
                // Interrupted by close().
                return;
            }
            catch (final RuntimeException ex)
            {
                // For example, this process was suspended and its driver dropped the client. Connect again.
                view = new ClusterView(view.sample(), view.subscriptions(), String.valueOf(ex.getMessage()));
                LockSupport.parkNanos(INTERVAL_NS);
            }
        }
    }

    private synchronized boolean continueIfWanted()
    {
        final boolean isWanted = !isClosed && System.nanoTime() - askedNs < INTEREST_NS;
        if (!isWanted)
        {
            thread = null;
            view = ClusterView.EMPTY;
        }
        return isWanted;
    }

    private void watch(final ClusterAdmin admin) throws InterruptedException
    {
        List<Answer> before = null;
        long beforeNs = 0;
        while (!Thread.interrupted() && System.nanoTime() - askedNs < INTEREST_NS)
        {
            final long nowNs = System.nanoTime();
            final List<Answer> now = admin.status(TIMEOUT);
            // Two rounds cannot be compared if the membership has changed in between.
            if (before != null && before.size() == now.size())
            {
                final ClientConfig config = admin.config();
                final Probes probes = Probes.ask(
                    config.clusterName(), Credentials.read(config.transport()), now, TIMEOUT.toNanos());
                view = new ClusterView(ClusterSample.of((nowNs - beforeNs) / (double)INTERVAL_NS, before, now, probes),
                    StatusFormat.leader(now) == null ? null : subscriptions(admin), null);
            }
            before = now;
            beforeNs = nowNs;
            TimeUnit.NANOSECONDS.sleep(Math.max(0, INTERVAL_NS - (System.nanoTime() - nowNs)));
        }
    }

    private static List<ClusterView.Lag> subscriptions(final ClusterAdmin admin) throws InterruptedException
    {
        try
        {
            return admin.subscriptions(TIMEOUT).map(all -> all.stream().map(saved -> new ClusterView.Lag(
                saved.name(), saved.nextSequence(), saved.behind(), saved.savedAgo())).toList()).orElse(null);
        }
        catch (final IllegalStateException ex)
        {
            // The leader may be unable to list the subscriptions. The rest of the page is still useful.
            return null;
        }
    }

    @Override
    public void close()
    {
        final Thread running;
        synchronized (this)
        {
            isClosed = true;
            running = thread;
        }
        if (running != null)
        {
            running.interrupt();
        }
    }
}
