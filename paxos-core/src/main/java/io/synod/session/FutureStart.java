// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

import io.synod.annotation.Internal;

/**
 * Encodes the start of a new named subscription that the log has not reached yet. A client sends the code in place of a
 * position to save. No log gets that long.
 */
@Internal
public final class FutureStart
{
    /** The feature level from which every leader knows these codes. */
    public static final int FEATURE_LEVEL = 7;

    private static final long SEQUENCE = 1L << 60;
    private static final long TIME = 1L << 61;
    private static final long NANOS_PER_MICRO = 1000;

    private FutureStart()
    {
    }

    public static long ofSequence(final long sequence)
    {
        return SEQUENCE + Math.min(sequence, SEQUENCE - 1);
    }

    /** The time is in nanoseconds since 1970, and is rounded down to a microsecond. */
    public static long ofTime(final long timeNs)
    {
        return TIME + timeNs / NANOS_PER_MICRO;
    }

    public static boolean isSequence(final long code)
    {
        return code > SEQUENCE && code < TIME;
    }

    public static boolean isTime(final long code)
    {
        return code >= TIME;
    }

    public static long sequence(final long code)
    {
        return code - SEQUENCE;
    }

    public static long timeNs(final long code)
    {
        return Math.min(code - TIME, Long.MAX_VALUE / NANOS_PER_MICRO) * NANOS_PER_MICRO;
    }
}
