// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.Arrays;
import java.util.List;

import io.synod.annotation.Internal;
import io.synod.member.Histogram;
import io.synod.transport.client.MemberStatus;

/**
 * How a cluster is now, and what has happened since the look before.
 *
 * @param timeMs   when that was, since 1970.
 * @param seconds  since the look before.
 * @param before   what the members answered then.
 * @param now      what they answer now: the same members, in the order of their ids.
 * @param symptoms what {@code synod doctor} says of it.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record ClusterLook(
    long timeMs,
    double seconds,
    List<MemberAnswer> before,
    List<MemberAnswer> now,
    List<Symptom> symptoms)
{
    private static final double MILLIS = 1000;

    /** Finds out what is wrong. */
    public static ClusterLook of(
        final double seconds,
        final List<? extends MemberAnswer> before,
        final List<? extends MemberAnswer> now,
        final Probes probes)
    {
        return new ClusterLook(System.currentTimeMillis(), seconds, List.copyOf(before), List.copyOf(now),
            Diagnosis.of(before, now, probes));
    }

    /**
     * Times in milliseconds; negative if there were none, or the member does not tell.
     *
     * @hidden
     */
    public record Times(double p50, double p99)
    {
        static Times between(final long[] then, final long[] now)
        {
            final long[] counts = new long[now.length];
            // Each count begins again behind 2^32.
            Arrays.setAll(counts, i -> now[i] - then[i] & 0xFFFF_FFFFL);
            return new Times(
                Histogram.quantile(counts, 0.5) * MILLIS, Histogram.quantile(counts, 0.99) * MILLIS);
        }
    }

    /**
     * What happened at one member between the two looks.
     *
     * @param commandsPerSecond negative if that is not known.
     * @param commands          from their arrival until their clients are told.
     * @param forces            of the disk.
     * @hidden
     */
    public record Pace(double commandsPerSecond, Times commands, Times forces)
    {
        private static final Pace UNKNOWN = new Pace(-1, new Times(-1, -1), new Times(-1, -1));
    }

    /**
     * Compares the two answers of a member.
     *
     * @param index of its answers.
     */
    public Pace pace(final int index)
    {
        final MemberStatus then = before.get(index).status();
        final MemberStatus today = now.get(index).status();
        // Less than before: it was started again.
        return then == null || today == null || today.commands < then.commands || today.forces < then.forces ||
            today.tailPosition < then.tailPosition ? Pace.UNKNOWN :
            new Pace((today.commands - then.commands) / seconds, Times.between(then.commandTimes, today.commandTimes),
                Times.between(then.forceTimes, today.forceTimes));
    }
}
