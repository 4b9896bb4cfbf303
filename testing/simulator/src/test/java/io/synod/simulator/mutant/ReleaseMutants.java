// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

/** Mistakes in what the log keeps for the applications of the members. */
final class ReleaseMutants
{
    static final List<Mutant> ALL = List.of(
        Mutant.of("The log is truncated up to one application's release", "I16",
            "retention/ReleasedCommands.java",
            "least = Math.min(least, releasedBy[id]);",
            "least = least == Long.MAX_VALUE ? releasedBy[id] : Math.max(least, releasedBy[id]);"),
        Mutant.of("The slot after the released ones is truncated", "I16", "retention/ReleasedCommands.java",
            "return search.last(log.firstSlotKept(), slot);",
            "return search.last(log.firstSlotKept(), slot) + 1;"),
        Mutant.of("The log is truncated as if all were released", "I16", "retention/Truncation.java",
            "released.throughSlot(slot)",
            "slot"));

    private ReleaseMutants()
    {
    }
}
