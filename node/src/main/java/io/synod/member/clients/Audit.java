// SPDX-License-Identifier: Apache-2.0
package io.synod.member.clients;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Queues audit lines for administrative requests and denials. The thread that serves clients must not block on a
 * logger, so it adds lines here, and the logging thread reads them.
 */
public final class Audit
{
    static final int MAX_LINES = 64;
    /** Equal lines are suppressed for this long, because clients retry requests. */
    private static final long SAME_NS = TimeUnit.MINUTES.toNanos(1);

    /** The lines for administrative requests, queued separately so that a flood of denials cannot displace them. */
    final Lines orders = new Lines();
    public final Lines refusals = new Lines();
    private final AtomicLong dropped = new AtomicLong();

    public final class Lines
    {
        private final BlockingQueue<String> waiting = new ArrayBlockingQueue<>(MAX_LINES);
        private final Map<String, Long> written = new LinkedHashMap<>()
        {
            @Override
            protected boolean removeEldestEntry(final Map.Entry<String, Long> eldest)
            {
                return size() > MAX_LINES;
            }
        };

        /** Adds a line, unless the same one was added in the last minute. */
        public void write(final String line, final long nowNs)
        {
            final Long lastNs = written.get(line);
            if (lastNs != null && nowNs - lastNs < SAME_NS)
            {
                return;
            }
            if (waiting.offer(line))
            {
                written.put(line, nowNs);
            }
            else
            {
                dropped.incrementAndGet();
            }
        }
    }

    /** Returns the next line to log; null if there is none. */
    public String next()
    {
        final String line = orders.waiting.isEmpty() ? refusals.waiting.poll() : orders.waiting.poll();
        return line != null || dropped.get() == 0 ? line :
            dropped.getAndSet(0) + " lines were dropped: they arrived faster than they could be logged";
    }
}
