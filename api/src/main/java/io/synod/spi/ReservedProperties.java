// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

import io.synod.LogOptions;

/**
 * The properties of a named log that the log itself reads, and that the modules above it set. Stored catalogs contain
 * these keys. They cannot come from a machine kind: a log may have none, and members and clients must treat a log alike
 * whatever is on their class paths.
 */
public final class ReservedProperties
{
    /**
     * The prefix of the properties of a log that is one part of a set, named {@code SET/PART}. Only clients read them,
     * so they may change even if the log has a state machine.
     */
    public static final String OF_SET = "topic.";
    /** Marks the numbered logs of a set, which can have {@link PartitionMarks}. */
    public static final String PARTITIONS = OF_SET + "partitions";
    /** Marks a log whose state machine sends numbered messages to other logs. Its value is {@code true}. */
    public static final String OUTBOX = "outbox";
    /** Marks a log that has the outcomes of transactions in other logs, and so is not dropped or recovered alone. */
    public static final String DECISIONS = OF_SET + "decisions";

    /** The machine kind whose logs cannot be read without its {@link io.synod.MachineKind#reader}. */
    public static final String TARGET_KIND = "atomic-target";

    /** The prefix of the {@link PartitionMarks}. */
    static final String MARKS = OF_SET + "partition.";

    private ReservedProperties()
    {
    }

    public static boolean hasDecisions(final LogOptions options)
    {
        return options.property(DECISIONS).isPresent();
    }
}
