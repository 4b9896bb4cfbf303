// SPDX-License-Identifier: Apache-2.0
package io.synod.micrometer;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import io.synod.node.SynodNode;
import io.synod.support.Daemon;

/**
 * Publishes a node's metrics to Micrometer:
 * <pre>{@code
 * new SynodMetrics(node).bindTo(registry);
 * }</pre>
 * The registry gets everything that the node serves at {@code /metrics}. In a Prometheus registry the names are the
 * same, so Synod's alerts and dashboard also work with the application's endpoint. Latencies are {@link
 * io.micrometer.core.instrument.Timer}s with the node's histogram buckets. They count only what happens after {@link
 * #bindTo}.
 * <p>
 * A daemon thread reads the node's metrics once a second, and removes the meters when the node is closed. The node and
 * the registries may be closed in any order.
 */
public final class SynodMetrics implements MeterBinder, AutoCloseable
{
    private static final long PERIOD_MS = 1_000;

    private final SynodNode node;
    private final Tags tags;
    private final List<RegistryMeters> bound = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private boolean isStarted;
    private boolean hasWarned;

    /**
     * Creates the metrics for the only node in this process.
     *
     * @param node a running node.
     */
    public SynodMetrics(final SynodNode node)
    {
        this(node, Tags.empty());
    }

    /**
     * Creates the metrics for one of several nodes in this process.
     *
     * @param node a running node.
     * @param tags added to all meters. Use different tags for each node, as in {@code Tags.of("log", "orders")}.
     */
    public SynodMetrics(final SynodNode node, final Iterable<Tag> tags)
    {
        this.node = Objects.requireNonNull(node, "node");
        this.tags = Tags.of(Objects.requireNonNull(tags, "tags"));
    }

    /**
     * Adds the metrics to a registry. May be called for several registries.
     *
     * @throws IllegalStateException if the node or this object is closed.
     */
    @Override
    public void bindTo(final MeterRegistry registry)
    {
        final RegistryMeters meters = new RegistryMeters(Objects.requireNonNull(registry, "registry"), tags);
        try
        {
            meters.show(Sample.of(node));
            register(meters);
        }
        catch (final Throwable ex)
        {
            meters.remove();
            throw ex;
        }
    }

    private synchronized void register(final RegistryMeters meters)
    {
        if (closed.getCount() == 0)
        {
            throw new IllegalStateException("the metrics of member " + node.setup().memberId() + " were closed");
        }
        bound.add(meters);
        if (!isStarted)
        {
            isStarted = true;
            Daemon.start("synod-metrics-" + node.setup().memberId(), this::refreshUntilClosed);
        }
    }

    private void refreshUntilClosed()
    {
        try
        {
            boolean isOpen = true;
            while (isOpen && !closed.await(PERIOD_MS, TimeUnit.MILLISECONDS))
            {
                isOpen = refresh();
            }
        }
        catch (final InterruptedException ex)
        {
            // This thread is interrupted only when the process exits.
            Thread.currentThread().interrupt();
        }
        finally
        {
            close();
        }
    }

    /** Updates all registries with the node's current metrics. Returns false if the node is closed. */
    boolean refresh()
    {
        final List<Sample> samples;
        try
        {
            samples = Sample.of(node);
        }
        catch (final IllegalStateException ex)
        {
            return false;
        }
        bound.removeIf(meters -> !meters.isOpen());
        for (final RegistryMeters meters : bound)
        {
            try
            {
                meters.show(samples);
            }
            catch (final RuntimeException ex)
            {
                // An application's meter filter may throw. That must not affect the other registries.
                if (!hasWarned)
                {
                    hasWarned = true;
                    System.getLogger("io.synod").log(Level.WARNING, "member " + node.setup().memberId() +
                        ": a registry of metrics refuses some; this is said once", ex);
                }
            }
        }
        return true;
    }

    /** Removes the metrics from all registries. The node and the registries stay open. */
    @Override
    public void close()
    {
        synchronized (this)
        {
            closed.countDown();
        }
        bound.forEach(RegistryMeters::remove);
        bound.clear();
    }
}
