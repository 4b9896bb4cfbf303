// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.synod.serializability.Access.Append;
import io.synod.serializability.Access.Read;
import io.synod.serializability.Access.ReadRange;
import io.synod.serializability.Access.Write;
import io.synod.serializability.Anomaly.Kind;
import io.synod.serializability.RecordedTransaction.Outcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The smallest history of each anomaly. Transactions are concurrent unless a test gives times. */
class SerializabilityTest
{
    private final List<RecordedTransaction> history = new ArrayList<>();

    @Test
    void writeCycle()
    {
        commit(new Append(1, 1), new Append(2, 1));
        commit(new Append(1, 2), new Append(2, 2));
        commit(read(1, 1L, 2L), read(2, 2L, 1L));
        assertFinds(Kind.G0);
    }

    @Test
    void abortedRead()
    {
        add(0, 9, Outcome.ABORTED, new Append(1, 1));
        commit(new Append(1, 2));
        commit(read(1, 1L, 2L));
        assertFinds(Kind.G1A);
    }

    @Test
    void intermediateRead()
    {
        commit(new Write(1, 1), new Write(1, 2));
        commit(read(1, 1L));
        assertFinds(Kind.G1B);
    }

    @Test
    void circularInformationFlow()
    {
        commit(new Append(1, 1), read(2, 1L));
        commit(new Append(2, 1), read(1, 1L));
        assertFinds(Kind.G1C);
    }

    @Test
    void readSkewIsPrintedAsACycle()
    {
        commit(read(1), read(2, 7L));
        commit(new Append(1, 7), new Append(2, 7));
        assertEquals("""
            Not serializable: 2 transactions committed, 0 aborted, 0 unknown
            G-single (read skew): each of these transactions must precede the next
              T0 -> T1: T0 read key 1 in a state before the write of T1
              T1 -> T0: T0 read what T1 wrote to key 2
              T0 = client 0, committed, from 0 to 9: [read(1) = [], read(2) = [7]]
              T1 = client 1, committed, from 0 to 9: [append(1, 7), append(2, 7)]""",
            Serializability.check(history).description());
    }

    @Test
    void writeSkewThroughPhantoms()
    {
        commit(new ReadRange(0, 10, Map.of()), new Write(1, 1));
        commit(new ReadRange(0, 10, Map.of()), new Write(9, 1));
        assertFinds(Kind.G2);
    }

    @Test
    void aRangeDoesNotIncludeItsLimit()
    {
        commit(new ReadRange(0, 9, Map.of()), new Write(1, 1));
        commit(new ReadRange(0, 9, Map.of()), new Write(9, 1));
        assertFinds();
        commit(new ReadRange(2, 9, Map.of(9L, List.of(1L))));
        assertFinds(Kind.GARBAGE);
    }

    @Test
    void lostUpdate()
    {
        commit(read(1), new Append(1, 1));
        commit(read(1), new Append(1, 2));
        commit(read(1, 1L, 2L));
        assertFinds(Kind.LOST_UPDATE, Kind.G_SINGLE);
    }

    @Test
    void listsThatCannotBe()
    {
        commit(new Append(1, 1), new Append(2, 1), new Append(3, 1), read(3));
        commit(new Append(1, 2));
        commit(read(1, 1L), read(2, 1L, 1L));
        commit(read(1, 2L), read(4, 5L));
        assertFinds(Kind.INTERNAL, Kind.DUPLICATE, Kind.INCOMPATIBLE_ORDER, Kind.GARBAGE);
    }

    @Test
    void aStaleReadViolatesOnlyStrictSerializability()
    {
        add(0, 1, Outcome.COMMITTED, new Write(1, 1));
        add(2, 3, Outcome.COMMITTED, new Write(1, 2));
        add(4, 5, Outcome.COMMITTED, read(2));
        add(6, 7, Outcome.COMMITTED, read(1, 1L));
        assertTrue(Serializability.check(history).isValid());
        assertFinds(Kind.G_SINGLE);
        final Anomaly anomaly = Serializability.checkStrict(history).anomalies().get(0);
        assertTrue(anomaly.needsRealTime());
        assertEquals(List.of(history.get(3), history.get(1)), anomaly.transactions());
        assertTrue(anomaly.description().contains("T1 -> T3: T1 committed before T3 started"), anomaly::description);
    }

    @Test
    void anUnknownOutcomeMayComeLateButOnlyAsAWhole()
    {
        add(0, 0, Outcome.UNKNOWN, new Read(3, null), new Append(1, 1), new Append(2, 1));
        add(1, 2, Outcome.COMMITTED, read(1), read(2));
        add(3, 4, Outcome.COMMITTED, read(1, 1L));
        assertFinds();
        add(5, 6, Outcome.COMMITTED, read(2));
        assertFinds(Kind.G_SINGLE);
    }

    @Test
    void finalReadsRevealALostWrite()
    {
        final Workload workload = Workload.listAppend(1).withFirstValue(100);
        final TransactionHistory recorder = new TransactionHistory(() -> 0);
        final List<Access> appends = workload.next().stream().filter(Append.class::isInstance).toList();
        assertFalse(appends.isEmpty());
        final TransactionHistory.Attempt attempt = recorder.begin(0, appends);
        attempt.committed(appends);
        attempt.aborted();
        history.addAll(recorder.transactions());
        workload.finalReads().forEach(plan -> add(1, 2, Outcome.COMMITTED, read(((Read)plan.get(0)).key())));
        assertFinds(Kind.G_SINGLE);
    }

    @Test
    void rejectsHistoriesThatItCannotJudge()
    {
        assertRejected("no result", () -> commit(new Read(1, null)));
        assertRejected("one clock", () -> add(2, 1, Outcome.COMMITTED));
        commit(new Append(1, 1), new Append(1, 1));
        assertRejected("twice", () -> Serializability.check(history));
        history.clear();
        assertFinds();
        commit(new Append(1, 1), new Write(1, 2));
        assertRejected("separate keys", () -> Serializability.check(history));
    }

    private static void assertRejected(final String why, final Runnable action)
    {
        final String message = assertThrows(IllegalArgumentException.class, action::run).getMessage();
        assertTrue(message.contains(why), message);
    }

    private void assertFinds(final Kind... kinds)
    {
        final Report report = Serializability.checkStrict(history);
        assertEquals(Set.of(kinds), report.kinds(), report::description);
    }

    private void commit(final Access... accesses)
    {
        add(0, 9, Outcome.COMMITTED, accesses);
    }

    private void add(final long start, final long end, final Outcome outcome, final Access... accesses)
    {
        history.add(new RecordedTransaction(history.size(), start, end, outcome, List.of(accesses)));
    }

    private static Read read(final long key, final Long... result)
    {
        return new Read(key, Stream.of(result).toList());
    }
}
