// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;

import io.synod.serializability.RecordedTransaction.Outcome;

/** Records the transactions of clients. This class is thread-safe. */
public final class TransactionHistory
{
    private final List<Attempt> attempts = new ArrayList<>();
    private final LongSupplier clock;

    /** Takes timestamps from {@link System#nanoTime}. */
    public TransactionHistory()
    {
        this(System::nanoTime);
    }

    /** Takes timestamps from another clock that never goes back, such as a simulation's. */
    public TransactionHistory(final LongSupplier clock)
    {
        this.clock = Objects.requireNonNull(clock, "clock");
    }

    /**
     * Records the start of a transaction. It counts as having an unknown outcome until a commit or abort is recorded.
     * If the system retries transactions, record all tries as one, with the results of the last.
     *
     * @param client any number; used only in messages.
     * @param plan   the accesses that the transaction will make.
     * @return a handle with which to record the outcome.
     */
    public Attempt begin(final long client, final List<Access> plan)
    {
        final long now = clock.getAsLong();
        final Attempt attempt = new Attempt(new RecordedTransaction(client, now, now, Outcome.UNKNOWN, plan), clock);
        synchronized (attempts)
        {
            attempts.add(attempt);
        }
        return attempt;
    }

    /** Returns a copy of the recorded transactions. Stop the clients first. */
    public List<RecordedTransaction> transactions()
    {
        synchronized (attempts)
        {
            return attempts.stream().map(attempt -> attempt.recorded).toList();
        }
    }

    /** A transaction that has started. Only the first outcome recorded for it is kept. */
    public static final class Attempt
    {
        private final LongSupplier clock;
        private volatile RecordedTransaction recorded;

        private Attempt(final RecordedTransaction started, final LongSupplier clock)
        {
            this.recorded = started;
            this.clock = clock;
        }

        /** Records that the transaction committed, with the accesses and their results. */
        public void committed(final List<Access> results)
        {
            end(Outcome.COMMITTED, results);
        }

        /** Records that the transaction certainly did not take effect, and never will. */
        public void aborted()
        {
            end(Outcome.ABORTED, recorded.accesses());
        }

        private synchronized void end(final Outcome outcome, final List<Access> accesses)
        {
            if (recorded.outcome() == Outcome.UNKNOWN)
            {
                recorded = new RecordedTransaction(
                    recorded.client(), recorded.startedAt(), clock.getAsLong(), outcome, accesses);
            }
        }
    }
}
