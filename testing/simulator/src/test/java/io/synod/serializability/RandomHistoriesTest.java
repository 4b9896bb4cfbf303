// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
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
import static org.junit.jupiter.api.Assertions.assertFalse;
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
            final Report report = Serializability.checkStrict(history);
            assertFinds(strict, report);
            assertTrue(report.isDecided(), report::description);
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
                assertEquals(hasOrder, report.isValid(), () -> history + "\n" + report);
                assertTrue(report.isDecided(), report::description);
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

    /** Blind writes and repeated reads of arbitrary committed values, where cycles alone miss anomalies. */
    @Test
    void agreesWithASearchOfAllOrdersOnArbitraryReadsOfRegisters()
    {
        final Map<Boolean, Integer> verdicts = new TreeMap<>();
        final Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        for (int seed = 0; seed < Integer.getInteger("synod.histories", 4000); seed++)
        {
            final List<RecordedTransaction> history = arbitraryReads(new SplittableRandom(seed));
            for (final boolean isStrict : List.of(false, true))
            {
                final Report report = isStrict ? Serializability.checkStrict(history) : Serializability.check(history);
                assertEquals(
                    hasOrder(history, new TreeMap<>(), isStrict), report.isValid(), () -> history + "\n" + report);
                assertTrue(report.isDecided(), report::description);
                verdicts.merge(report.isValid(), 1, Integer::sum);
                kinds.addAll(report.kinds());
            }
        }
        assertTrue(verdicts.get(true) > 500 && verdicts.get(false) > 500, verdicts::toString);
        assertTrue(kinds.contains(Kind.NO_SERIAL_ORDER), kinds::toString);
    }

    private static List<RecordedTransaction> arbitraryReads(final SplittableRandom random)
    {
        final int writers = 2 + random.nextInt(2);
        final List<RecordedTransaction> history = new ArrayList<>();
        for (int i = 0; i < writers + 2; i++)
        {
            final List<Access> accesses = new ArrayList<>();
            for (int reads = i < writers ? random.nextInt(5) / 4 : 2 + random.nextInt(2); reads > 0; reads--)
            {
                accesses.add(new Access.Read(random.nextInt(2),
                    random.nextInt(12) == 0 ? List.of() : List.of(random.nextLong(writers))));
            }
            for (int key = 0; i < writers && key < 2; key++)
            {
                accesses.add(new Access.Write(key, i));
            }
            final int start = random.nextInt(4);
            history.add(new RecordedTransaction(i, start, start + random.nextInt(8),
                random.nextInt(8) == 0 ? Outcome.UNKNOWN : Outcome.COMMITTED, accesses));
        }
        return history;
    }

    @Test
    void aRegisterThatChangesWithinATransactionIsReadSkew()
    {
        assertEquals(Set.of(Kind.G_SINGLE), Serializability.checkStrict(List.of(
            concurrent(new Access.Write(5, 70)), concurrent(new Access.Write(5, 80)),
            concurrent(new Access.Read(5, List.of(70L)), new Access.Read(5, List.of(80L))))).kinds());
    }

    /** The anomaly needs three transactions, but the search first tries the orders of the unrelated ones. */
    @Test
    void aReportSaysWhenTheSearchGivesUp()
    {
        final List<RecordedTransaction> history = new ArrayList<>(List.of(
            concurrent(new Access.Write(0, 1), new Access.Write(1, 1)),
            concurrent(new Access.Write(0, 2), new Access.Write(1, 2)),
            concurrent(new Access.Read(0, List.of(1L)), new Access.Read(1, List.of(2L)))));
        assertEquals(Set.of(Kind.NO_SERIAL_ORDER), Serializability.check(history).kinds());
        for (int key = 2; key < 40; key++)
        {
            history.add(concurrent(new Access.Write(key, 1)));
            history.add(concurrent(new Access.Read(key, List.of(1L))));
        }
        final Report report = Serializability.check(history);
        assertFalse(report.isDecided());
        assertTrue(report.description().startsWith("Could not decide whether serializable"), report::description);
    }

    private static RecordedTransaction concurrent(final Access... accesses)
    {
        return new RecordedTransaction(0, 0, 10, Outcome.COMMITTED, List.of(accesses));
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
