// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.serializability.Anomaly.Kind;
import io.synod.serializability.OptimisticStore.Flaw;
import io.synod.serializability.RecordedTransaction.Outcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RandomHistoriesTest
{
    @ParameterizedTest
    @CsvSource({
        "NONE,,", "STALE_SNAPSHOTS,, G_SINGLE", "ABSENT_KEYS_OF_RANGES_UNCHECKED, G2, G2", "READS_UNCHECKED, G2, G2",
        "NOTHING_CHECKED, LOST_UPDATE, LOST_UPDATE", "ABORT_KEEPS_WRITES, G1A, G1A",
        "COMMIT_DROPS_A_WRITE, G_SINGLE, G_SINGLE"})
    void bothWorkloadsRevealAFlaw(final Flaw flaw, final Kind plain, final Kind strict) throws SQLException
    {
        for (final Workload workload : List.of(Workload.listAppend(1), Workload.registers(1)))
        {
            final List<RecordedTransaction> history = Interleaving.run(1,
                workload.withRangeReads().withKeys(4).withWritesPerKey(4), OptimisticStore.sessions(flaw, 5), 1500);
            assertFinds(plain, Serializability.check(history));
            assertFinds(strict, Serializability.checkStrict(history));
        }
    }

    private static void assertFinds(final Kind kind, final Report report)
    {
        assertTrue(kind == null ? report.isValid() : report.kinds().contains(kind), report::description);
    }

    /** Snapshot isolation is the hard case: there are many cycles, and the search for G-single must try them all. */
    @Test
    @Tag("slow")
    @Tag("once")
    void checksAHundredThousandTransactions() throws SQLException
    {
        final Report report = Serializability.checkStrict(Interleaving.run(1, Workload.listAppend(1).withRangeReads(),
            OptimisticStore.sessions(Flaw.READS_UNCHECKED, 10), 100_000));
        assertEquals(Set.of(Kind.G2), report.kinds(), report::description);
    }

    @Test
    void agreesWithASearchOfAllOrders()
    {
        int validCount = 0;
        for (int seed = 0; seed < Integer.getInteger("synod.histories", 4000); seed++)
        {
            final boolean isOfLists = seed % 2 == 0;
            final List<RecordedTransaction> history = damagedHistory(seed, isOfLists);
            for (final boolean isStrict : List.of(false, true))
            {
                final Report report = isStrict ? Serializability.checkStrict(history) : Serializability.check(history);
                final boolean hasOrder = hasOrder(history, new TreeMap<>(), isStrict);
                validCount += hasOrder ? 1 : 0;
                if (hasOrder || isOfLists)
                {
                    assertEquals(hasOrder, report.isValid(), () -> history + "\n" + report);
                }
            }
        }
        assertTrue(validCount > 1000, validCount + " valid histories");
    }

    /** Each transaction runs on the state after a random earlier one, and has random times and a random outcome. */
    private static List<RecordedTransaction> damagedHistory(final long seed, final boolean isOfLists)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        final Workload workload = (isOfLists ? Workload.listAppend(seed) : Workload.registers(seed))
            .withKeys(2).withMaxAccesses(3).withRangeReads();
        final List<RecordedTransaction> history = new ArrayList<>();
        final List<NavigableMap<Long, List<Long>>> states = new ArrayList<>(List.of(new TreeMap<>()));
        for (int i = 0; i < 5; i++)
        {
            final int seen = random.nextInt(4) == 0 ? random.nextInt(i + 1) : i;
            final State state = new State(new TreeMap<>(states.get(seen)));
            final List<Access> results = Access.runAll(workload.next(), state);
            final Outcome outcome = Outcome.values()[Math.max(0, random.nextInt(10) - 7)];
            states.add(outcome != Outcome.COMMITTED && random.nextBoolean() ? states.get(i) : state.lists());
            final int start = i + random.nextInt(4);
            history.add(new RecordedTransaction(i, start, start + random.nextInt(3), outcome, results));
        }
        return history;
    }

    private static boolean hasOrder(
        final List<RecordedTransaction> left, final NavigableMap<Long, List<Long>> lists, final boolean isStrict)
    {
        final long firstEnd = left.stream().filter(each -> each.outcome() == Outcome.COMMITTED)
            .mapToLong(RecordedTransaction::endedAt).min().orElse(-1);
        return firstEnd < 0 || left.stream().anyMatch(next ->
        {
            final State state = new State(new TreeMap<>(lists));
            final boolean hasSameResults = Access.runAll(next.accesses(), state).equals(next.accesses());
            return (next.outcome() == Outcome.UNKNOWN || next.outcome() == Outcome.COMMITTED && hasSameResults) &&
                (!isStrict || next.startedAt() <= firstEnd) &&
                hasOrder(left.stream().filter(each -> !each.equals(next)).toList(), state.lists(), isStrict);
        });
    }

    private record State(NavigableMap<Long, List<Long>> lists) implements KeyValues<RuntimeException>
    {
        @Override
        public List<Long> get(final long key)
        {
            return lists.getOrDefault(key, List.of());
        }

        @Override
        public void put(final long key, final List<Long> list)
        {
            lists.put(key, list);
        }

        @Override
        public Map<Long, List<Long>> range(final long from, final long limit)
        {
            return lists.subMap(from, limit);
        }
    }
}
