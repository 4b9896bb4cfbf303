// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.bank;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("once")
@Tag("slow")
class TransactionSeedsTest
{
    /** A split's target disappears, or a read-only transaction is forgotten by its coordinator or meets a restore. */
    @Test
    void seedsThatOnceFailedDoNotFailAgain()
    {
        assertNull(TransactionSeeds.run(1_798_300_221_047_494L).failure());
        assertNull(TransactionSeeds.run(1_798_299_583_444_446L).failure());
        assertNull(TransactionSeeds.run(1_798_299_109_983_211L).failure());
        assertNull(TransactionSeeds.run(1_798_298_589_848_400L).failure());
        assertNull(TransactionSeeds.run(1_798_306_023_171_885L).failure());
    }

    @Test
    void transactionsStayStrictlySerializableUnderFaultsSplitsAndRestores()
    {
        final Map<String, Integer> faults = new TreeMap<>();
        final Set<String> wanted =
            Set.of("QUORUM_LOSS", "PROGRAM_CRASH", "RESTORE", "NETWORK_PARTITION", "MEMBERSHIP_CHANGE");
        // Few seeds simulate consensus, and each leaves out some faults, so continue until all have occurred.
        final int seeds = Integer.getInteger("synod.seeds", 14);
        for (long seed = 1; seed <= seeds || seed <= 100 && !faults.keySet().containsAll(wanted); seed++)
        {
            final TransactionSeeds.Result result = TransactionSeeds.run(seed);
            assertNull(result.failure(), "seed " + seed + ", " + result.invariant());
            result.faults().forEach((kind, count) -> faults.merge(kind, count, Integer::sum));
        }
        assertTrue(faults.keySet().containsAll(wanted), faults.toString());
    }

    @Test
    void snapshotReadsSeeWholeTransactionsUnderFaultsAndSplits()
    {
        for (long seed = 1; seed <= Integer.getInteger("synod.seeds", 4); seed++)
        {
            assertNull(SnapshotSeeds.run(seed).failure(), "seed " + seed);
        }
    }

    @Test
    void aSeedDecidesTheWholeRun()
    {
        final List<String> first = new ArrayList<>();
        final List<String> second = new ArrayList<>();
        TransactionSeeds.run(3, first::add);
        TransactionSeeds.run(3, second::add);
        assertEquals(first, second);
    }
}
