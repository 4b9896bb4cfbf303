// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Checks that transactions appear to have run one at a time, and names the anomalies if they do not.
 * <pre>{@code
 * Workload workload = Workload.listAppend(seed).withRangeReads();
 * TransactionHistory history = new TransactionHistory();
 *
 * List<Access> plan = workload.next();                                  // by any thread, for each transaction
 * TransactionHistory.Attempt attempt = history.begin(client, plan);
 * List<Access> results = Access.runAll(plan, transaction);              // your adapter, a KeyValues
 * attempt.committed(results);                                           // after the commit; or aborted(); or nothing
 *
 * Report report = Serializability.checkStrict(history.transactions());
 * assertTrue(report.isValid(), report::description);
 * }</pre>
 * The checker infers from the reads which transactions must precede which, and searches these dependencies for cycles
 * (Kingsbury and Alvaro, "Elle: Inferring Isolation Anomalies from Experimental Observations", 2020). All keys must be
 * absent at the start, and none may be deleted. A transaction with an unknown outcome counts as committed if a
 * committed one has read any of its writes.
 * <p>
 * A reported anomaly is always real. With lists, a history without one is serializable. With registers, an anomaly can
 * go unnoticed if it depends on the order of concurrent blind writes. A history of 100,000 transactions from a
 * {@link Workload} takes a few seconds.
 */
public final class Serializability
{
    private Serializability()
    {
    }

    /**
     * Checks for serializability. Timestamps do not matter, so stale reads are allowed.
     *
     * @param transactions the history, in any order.
     * @return the anomalies.
     * @throws IllegalArgumentException if a number is written to a key twice, or a key is both list and register.
     * @throws java.util.concurrent.CancellationException if this thread is interrupted, for example by a test timeout.
     */
    public static Report check(final Collection<RecordedTransaction> transactions)
    {
        final Findings findings = new Findings(byStart(transactions));
        new CycleSearch(new Inference(findings).graph(), findings, 0).run();
        return findings.toReport("Serializable");
    }

    /**
     * Checks for strict serializability: a transaction must also follow all that committed before it started.
     *
     * @param transactions the history, in any order.
     * @return the anomalies.
     * @throws IllegalArgumentException if a number is written to a key twice, or a key is both list and register.
     * @throws java.util.concurrent.CancellationException if this thread is interrupted, for example by a test timeout.
     */
    public static Report checkStrict(final Collection<RecordedTransaction> transactions)
    {
        final Findings findings = new Findings(byStart(transactions));
        final Inference inference = new Inference(findings);
        new CycleSearch(inference.graph(), findings, 0).run();
        inference.addRealTime();
        new CycleSearch(inference.graph(), findings, DependencyGraph.REAL_TIME).run();
        return findings.toReport("Strictly serializable");
    }

    private static List<RecordedTransaction> byStart(final Collection<RecordedTransaction> transactions)
    {
        return transactions.stream().sorted(Comparator.comparingLong(RecordedTransaction::startedAt)).toList();
    }
}
