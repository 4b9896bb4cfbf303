// SPDX-License-Identifier: Apache-2.0
package io.synod.diagnosis;

import java.util.Arrays;
import java.util.List;

import io.synod.annotation.Internal;
import io.synod.transport.client.Histogram;
import io.synod.transport.client.MemberStatus;

/**
 * A cluster's current status, and what has changed since the previous poll.
 *
 * @param timeMs the time of the poll, in milliseconds since 1970.
 * @param seconds  the time since the previous poll.
 * @param before   the members' previous answers.
 * @param now      their current answers: the same members, in the order of their ids.
 * @param symptoms the findings of {@code synod doctor}.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record ClusterSample(
    long timeMs,
    double seconds,
    List<MemberAnswer> before,
    List<MemberAnswer> now,
    List<Symptom> symptoms)
{
    private static final double MILLIS = 1000;

    /** Creates a sample from the answers to two polls, and diagnoses the cluster. */
    public static ClusterSample of(
        final double seconds,
        final List<? extends MemberAnswer> before,
        final List<? extends MemberAnswer> now,
        final Probes probes)
    {
        return new ClusterSample(System.currentTimeMillis(), seconds, List.copyOf(before), List.copyOf(now),
            Diagnosis.of(before, now, probes));
    }

    /**
     * Latencies in milliseconds; negative if there were no samples, or the member does not report them.
     *
     * @hidden
     */
    public record Times(double p50, double p99)
    {
        static Times between(final long[] earlier, final long[] now)
        {
            final long[] counts = new long[now.length];
            // The counts wrap around at 2^32.
            Arrays.setAll(counts, i -> now[i] - earlier[i] & 0xFFFF_FFFFL);
            return new Times(
                Histogram.quantile(counts, 0.5) * MILLIS, Histogram.quantile(counts, 0.99) * MILLIS);
        }
    }

    /**
     * One member's activity between the two polls.
     *
     * @param commandsPerSecond negative if unknown.
     * @param commands          the latency from a command's arrival until it is acknowledged.
     * @param forces            the fsync latency.
     * @hidden
     */
    public record Pace(double commandsPerSecond, Times commands, Times forces)
    {
        private static final Pace UNKNOWN = new Pace(-1, new Times(-1, -1), new Times(-1, -1));
    }

    /** Compares the two answers of the member at this index. */
    public Pace pace(final int index)
    {
        final MemberStatus earlier = before.get(index).status();
        final MemberStatus current = now.get(index).status();
        // Lower counters mean that the member has restarted.
        if (earlier == null || current == null || current.commands < earlier.commands ||
            current.forces < earlier.forces || current.tailPosition < earlier.tailPosition)
        {
            return Pace.UNKNOWN;
        }
        return new Pace((current.commands - earlier.commands) / seconds,
            Times.between(earlier.commandTimes, current.commandTimes),
            Times.between(earlier.forceTimes, current.forceTimes));
    }
}
