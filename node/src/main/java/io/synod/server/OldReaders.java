// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.concurrent.TimeUnit;

/** Tracks the readers of all logs that run old releases. Only the replica thread changes it. */
public final class OldReaders
{
    private static final long REFUSAL_NS = TimeUnit.MINUTES.toNanos(1);

    private record Refusal(String text, long atNs)
    {
    }

    private int undeclared;
    private volatile Refusal last;

    /** The number of connections that read named logs, and are below {@link ReaderLevel#DECLARED}. */
    int undeclared()
    {
        return undeclared;
    }

    void addUndeclared(final int count)
    {
        undeclared += count;
    }

    void onRefused(final String text, final long nowNs)
    {
        last = new Refusal(text, nowNs);
    }

    /** Describes the latest refusal, or returns null if there was none in the last minute. Any thread may call this. */
    public String recentRefusal(final long nowNs)
    {
        final Refusal refusal = last;
        return refusal == null || nowNs - refusal.atNs >= REFUSAL_NS ? null : refusal.text;
    }
}
