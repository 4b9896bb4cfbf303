// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.synod.diagnosis.ClusterLook;
import io.synod.diagnosis.Probes;
import io.synod.node.ClusterAdmin.Answer;
import io.synod.transport.aeron.Daemon;
import io.synod.transport.keys.KeyFile;

/**
 * Asks all members how they are, once a second, as long as somebody wants to know. It does so as any client, on a
 * thread and with a media driver of its own: this node may be the one that stands still.
 */
final class ClusterWatch implements Supplier<ClusterLook>, AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration TIMEOUT = Duration.ofMillis(700);
    /** Somebody who has not asked for so long has gone. */
    private static final long INTEREST_NS = TimeUnit.SECONDS.toNanos(15);

    private final Supplier<ClientConfig> configs;
    private volatile ClusterLook look;
    private volatile long askedNs;
    /** Null while nobody asks. */
    private Thread thread;
    private boolean isClosed;

    /** Takes how to reach the cluster; that may depend on names that cannot be looked up yet. */
    ClusterWatch(final Supplier<ClientConfig> configs)
    {
        this.configs = configs;
    }

    /** The last look, without waiting for another one; null until there is one. */
    @Override
    public synchronized ClusterLook get()
    {
        askedNs = System.nanoTime();
        if (thread == null && !isClosed)
        {
            thread = new Daemon("synod-watch").newThread(this::run);
            thread.start();
        }
        return look;
    }

    private void run()
    {
        while (goOnIfWanted())
        {
            try (ClusterAdmin admin = ClusterAdmin.connect(configs.get()))
            {
                watch(admin);
            }
            catch (final InterruptedException ex)
            {
                // Somebody closes this.
                return;
            }
            catch (final RuntimeException ex)
            {
                // For instance this process was suspended, and its driver has given up the client: connect again.
                LockSupport.parkNanos(INTERVAL_NS);
            }
        }
    }

    private synchronized boolean goOnIfWanted()
    {
        final boolean isWanted = !isClosed && System.nanoTime() - askedNs < INTEREST_NS;
        if (!isWanted)
        {
            thread = null;
            look = null;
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
            // Others are asked from then on if the members have changed.
            if (before != null && before.size() == now.size())
            {
                final ClientConfig config = admin.config();
                look = ClusterLook.of((nowNs - beforeNs) / (double)INTERVAL_NS, before, now, Probes.ask(
                    config.clusterName(), KeyFile.readIfNamed(config.transport().keys()), now, TIMEOUT.toNanos()));
            }
            before = now;
            beforeNs = nowNs;
            TimeUnit.NANOSECONDS.sleep(Math.max(0, INTERVAL_NS - (System.nanoTime() - nowNs)));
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
