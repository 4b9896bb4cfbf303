// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.messaging.RecoveredAppenderSeeds;
import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.Finding.Kind;
import io.synod.simulation.Seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Recovers simulated logs from random cuts. */
@Tag("once")
@Tag("slow")
final class ResolutionTest
{
    private static final Seeds SEEDS = Seeds.first(Integer.getInteger("synod.seeds", 12));

    private final Map<Kind, Integer> seen = new EnumMap<>(Kind.class);

    private void count(final Finding finding)
    {
        seen.merge(finding.kind(), 1, Integer::sum);
    }

    @Test
    void aStoreWorksAgainAndItsReportNamesEachTransactionThatIsNotAtomic()
    {
        RecoveredStoreSeeds.simulation(this::count).run(SEEDS);

        assertEquals(Set.of(Kind.COMMITTED, Kind.ABORTED, Kind.PARTIAL, Kind.SPLIT, Kind.GAP), seen.keySet());
    }

    @Test
    void anAppenderWorksAgainAndItsReportAccountsForEachCommand()
    {
        RecoveredAppenderSeeds.simulation(this::count).run(SEEDS);

        assertEquals(Set.of(Kind.RESENT, Kind.GAP, Kind.OFFSET, Kind.UNCHECKED), seen.keySet());
    }
}
