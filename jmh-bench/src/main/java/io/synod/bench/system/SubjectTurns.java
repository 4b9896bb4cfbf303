// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The subjects of a load of conditional appends. Commands take them in turn, and each expects the sequence that was
 * acknowledged last for its subject. With more subjects than commands in flight, none conflicts. Thread-safe.
 */
public final class SubjectTurns
{
    /** The name of the option that sets the number of subjects. */
    public static final String OPTION = "bench.subjects";

    private static final int DEFAULT_COUNT = 100_000;

    private final String[] subjects;
    private final AtomicLongArray lastSequences;

    public SubjectTurns(final ClusterSetup setup, final String prefix)
    {
        subjects = new String[Integer.parseInt(setup.options().getOrDefault(OPTION, "" + DEFAULT_COUNT))];
        lastSequences = new AtomicLongArray(subjects.length);
        final String client = Integer.toString(ThreadLocalRandom.current().nextInt(1 << 20), Character.MAX_RADIX);
        Arrays.setAll(subjects, index -> prefix + client + "." + index);
    }

    public String subjectOf(final long number)
    {
        return subjects[indexOf(number)];
    }

    /** 0 for a subject's first command. */
    public long expectedOf(final long number)
    {
        return lastSequences.getAcquire(indexOf(number));
    }

    public void onAck(final long number, final long sequence)
    {
        lastSequences.setRelease(indexOf(number), sequence);
    }

    private int indexOf(final long number)
    {
        return (int)(number % subjects.length);
    }
}
