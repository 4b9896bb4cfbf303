// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import io.synod.protocol.ConfigException;

/**
 * Schedules commands at a constant rate. Due times do not depend on how long earlier commands take, so a latency
 * measured from the due time includes any back pressure. Times are monotonic nanoseconds. Not thread-safe.
 */
public final class Pacer
{
    private static final double SECOND_NS = 1e9;

    private final double perSecond;
    private long startNs;
    private long taken;

    /** Paces this many commands a second; 0 means no limit. */
    public Pacer(final double perSecond)
    {
        this.perSecond = perSecond;
    }

    /** Reads a rate, as in 1000, 1000/s or 2k/s. */
    public static double rateOf(final String text)
    {
        final String number = text.strip().replaceFirst("/s$", "");
        final boolean isThousands = number.endsWith("k");
        try
        {
            final double rate =
                Double.parseDouble(isThousands ? number.substring(0, number.length() - 1) : number) *
                    (isThousands ? 1000 : 1);
            if (rate > 0 && rate <= SECOND_NS)
            {
                return rate;
            }
        }
        catch (final NumberFormatException ex)
        {
            // Reported below, like a number that is out of range.
        }
        throw new ConfigException("--rate " + text + " must be a positive rate per second, for example 1000/s");
    }

    /** Starts the schedule. The first command is due now. */
    public void start(final long nowNs)
    {
        startNs = nowNs;
        taken = 0;
    }

    /** The time at which the next command is due; now if there is no limit. */
    public long dueNs(final long nowNs)
    {
        return perSecond == 0 ? nowNs : startNs + (long)(taken * (SECOND_NS / perSecond));
    }

    /** Makes the next command due now, and brings the later ones forward by the same amount. */
    public void hurry(final long nowNs)
    {
        startNs -= Math.max(0, dueNs(nowNs) - nowNs);
    }

    public void take()
    {
        taken++;
    }
}
