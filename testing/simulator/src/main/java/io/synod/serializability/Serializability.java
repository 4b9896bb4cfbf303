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
 * committed transaction has read any of its writes.
 * <p>
 * A reported anomaly is always real. If all keys are lists, a history with no reported anomaly is serializable. With
 * registers, reads leave the order of some writes open, so the checker also searches for a serial order. If there are
 * too many orders to try, the report is not {@linkplain Report#isDecided decided}. A history of 100,000 transactions
 * from a {@link Workload} takes a few seconds to check.
 */
public final class Serializability
{
    /** The base limit on the search for a serial order, which allows less than a second. Longer histories get more. */
    private static final long SEARCH_STEPS = 250_000;
    private static final long SEARCH_STEPS_PER_TRANSACTION = 50;
    private static final int WITHOUT_REAL_TIME =
        DependencyGraph.WRITE_WRITE | DependencyGraph.WRITE_READ | DependencyGraph.READ_WRITE;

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
        final Inference inference = new Inference(findings);
        new CycleSearch(inference.graph(), findings, 0).run();
        return findings.toReport("Serializable", decide(inference, findings, false));
    }

    /**
     * Checks for strict serializability: a transaction must also follow every transaction that committed before it
     * started.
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
        return findings.toReport("Strictly serializable", decide(inference, findings, true));
    }

    /** Searches for a serial order if one is needed for a verdict. Returns false if the search gives up. */
    private static boolean decide(final Inference inference, final Findings findings, final boolean isStrict)
    {
        if (!findings.isEmpty() || inference.registers().isEmpty())
        {
            return true;
        }
        final long maxSteps = SEARCH_STEPS + SEARCH_STEPS_PER_TRANSACTION * findings.history().size();
        final OrderSearch search = searchOf(inference, findings, isStrict);
        final OrderSearch.Result result = search.run(maxSteps);
        if (result == OrderSearch.Result.NONE)
        {
            findings.add(Anomaly.Kind.NO_SERIAL_ORDER,
                isStrict && searchOf(inference, findings, false).run(maxSteps) != OrderSearch.Result.NONE,
                "no order of the writes explains all reads. The longest order ends where each of these " +
                "transactions would overwrite a value that another has yet to read", search.blocked());
        }
        return result != OrderSearch.Result.GAVE_UP;
    }

    private static OrderSearch searchOf(final Inference inference, final Findings findings, final boolean isStrict)
    {
        return new OrderSearch(findings.history(), inference.graph(), inference.registers(),
            WITHOUT_REAL_TIME | (isStrict ? DependencyGraph.REAL_TIME : 0));
    }

    private static List<RecordedTransaction> byStart(final Collection<RecordedTransaction> transactions)
    {
        return transactions.stream().sorted(Comparator.comparingLong(RecordedTransaction::startedAt)).toList();
    }
}
