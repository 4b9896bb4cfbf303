// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

/** The time span of a pause, in {@link System#nanoTime()}, which all processes of a machine share. */
public record Span(long fromNs, long toNs)
{
    public long lengthNs()
    {
        return toNs - fromNs;
    }

    /** The length of the overlap with another span; 0 if there is none. */
    public long overlapNs(final Span other)
    {
        return Math.max(0, Math.min(toNs, other.toNs) - Math.max(fromNs, other.fromNs));
    }
}
