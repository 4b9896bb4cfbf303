// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in the lookup of start positions. For {@link SeekingSeeds}. */
final class StartMutants
{
    private static final String LOOKUPS = "server/StartLookups.java";

    static final List<Mutant> ALL = List.of(
        Mutant.of("The search for a time skips commands that have exactly that time", "I21", "feed/TimeSearch.java",
            "probe.timeNs() < timeNs",
            "probe.timeNs() <= timeNs"),
        Mutant.of("A truncated log answers with its own first command", "I21", "feed/TimeSearch.java",
            "long sequence = 1;",
            "long sequence = reader.read(reader.firstSlotKept(), probe) ? probe.firstSequence() : 1;"),
        Mutant.of("A new leader reports the log's end before it knows what is decided", "I21", LOOKUPS,
            "lookup.read != 0 && replica.reads().isReady(lookup.read, lookup.slot)",
            "replica.reads().isReady(lookup.read, lookup.slot)"),
        Mutant.of("A leader reports the log's end without asking a quorum", "I21", LOOKUPS,
            "lookup.read != 0 && replica.reads().isReady(lookup.read, lookup.slot)",
            "lookup.read != 0"),
        Mutant.of("A name that has a position is reported as new", "I21", LOOKUPS,
            "positions.nextSequence(lookup.name)",
            "0"));

    private StartMutants()
    {
    }
}
