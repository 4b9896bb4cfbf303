// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.upgrade;

/** 1.1.0 has no SaveStart. It sends a SavePosition with a code from 2^60 on, which no log reaches. */
public final class PreviousStarts
{
    private static final long SEQUENCE = 1L << 60;
    private static final long TIME = 1L << 61;
    private static final long NANOS_PER_MICRO = 1000;

    private PreviousStarts()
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

    public static boolean isStart(final long code)
    {
        return code > SEQUENCE;
    }

    /** 0 for a time. */
    public static long sequence(final long code)
    {
        return code < TIME ? code - SEQUENCE : 0;
    }

    /** 0 for a sequence. */
    public static long timeNs(final long code)
    {
        return code < TIME ? 0 : Math.min(code - TIME, Long.MAX_VALUE / NANOS_PER_MICRO) * NANOS_PER_MICRO;
    }
}
