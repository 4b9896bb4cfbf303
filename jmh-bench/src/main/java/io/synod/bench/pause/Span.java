// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

/** A time in which nothing went on, by {@link System#nanoTime()}, which all processes of a machine share. */
public record Span(long fromNs, long toNs)
{
    public long lengthNs()
    {
        return toNs - fromNs;
    }

    /** How much of this time is in the other too; 0 for none. */
    public long overlapNs(final Span other)
    {
        return Math.max(0, Math.min(toNs, other.toNs) - Math.max(fromNs, other.fromNs));
    }
}
