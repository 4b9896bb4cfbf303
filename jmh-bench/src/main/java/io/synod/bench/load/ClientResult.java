// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.util.List;
import java.util.Scanner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.HdrHistogram.Histogram;

/**
 * What one client, or the sum of several, has measured under one load.
 *
 * @param acks       acknowledgements during the measurement.
 * @param neverAcked commands that were due, and were never acknowledged.
 * @param rateSpread the rate in the fastest quarter of the measurement minus that in the slowest, as a share of the
 *                   mean rate.
 * @param allocated bytes allocated in the client's heap.
 * @param latencies  in nanoseconds.
 * @param gapsNs     the start and end time of each pause in acknowledgements that lasted at least {@link #MIN_GAP_NS}.
 */
public record ClientResult(
    long acks, long neverAcked, long longestGapNs, double rateSpread, long cpuNs, long allocated, Histogram latencies,
    List<Long> gapsNs)
{
    /** Shorter gaps are normal, and are not recorded. */
    public static final long MIN_GAP_NS = 5_000_000L;

    public ClientResult plus(final ClientResult other)
    {
        final Histogram both = latencies.copy();
        both.add(other.latencies);
        return new ClientResult(
            acks + other.acks, neverAcked + other.neverAcked, Math.max(longestGapNs, other.longestGapNs),
            Math.max(rateSpread, other.rateSpread), cpuNs + other.cpuNs, allocated + other.allocated, both,
            Stream.concat(gapsNs.stream(), other.gapsNs.stream()).toList());
    }

    String toLine()
    {
        final String histogram = Histograms.toWord(latencies);
        return Stream.concat(
            Stream.of(acks, neverAcked, longestGapNs, rateSpread, cpuNs, allocated, histogram), gapsNs.stream())
            .map(Object::toString).collect(Collectors.joining(" "));
    }

    /** Parses the rest of a client's {@link ClientMain#DONE} line. */
    public static ClientResult parse(final String line)
    {
        final Scanner words = new Scanner(line);
        return new ClientResult(
            words.nextLong(), words.nextLong(), words.nextLong(), Double.parseDouble(words.next()), words.nextLong(),
            words.nextLong(), Histograms.parse(words.next()), words.tokens().map(Long::valueOf).toList());
    }
}
