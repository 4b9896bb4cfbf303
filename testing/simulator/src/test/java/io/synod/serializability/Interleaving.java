// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Runs concurrent transactions from one thread, an access at a time, so that a seed determines the history. */
final class Interleaving
{
    /** A connection. A transaction starts with the first access. */
    interface Session extends KeyValues<SQLException>
    {
        void commit() throws SQLException;

        void rollback() throws SQLException;
    }

    /** SQL states of a serialization failure, a duplicate key and a lock timeout. */
    private static final List<String> CONFLICTS = List.of("40001", "23505", "55P03");

    private final SplittableRandom random;
    private long now;
    private final TransactionHistory history = new TransactionHistory(() -> ++now);

    private Interleaving(final long seed)
    {
        random = new SplittableRandom(seed);
    }

    /** One outcome in twenty is not recorded, and the last transactions stay open. */
    static List<RecordedTransaction> run(
        final long seed, final Workload workload, final List<? extends Session> sessions, final int count)
        throws SQLException
    {
        final Interleaving run = new Interleaving(seed);
        final List<Client> clients = new ArrayList<>();
        sessions.forEach(session -> clients.add(run.new Client(clients.size(), session)));
        for (int ended = 0; ended < count;)
        {
            ended += clients.get(run.random.nextInt(clients.size())).step(workload) ? 1 : 0;
        }
        return run.history.transactions();
    }

    private final class Client
    {
        private final int id;
        private final Session session;
        private final List<Access> results = new ArrayList<>();
        private List<Access> plan = List.of();
        private TransactionHistory.Attempt attempt;

        Client(final int id, final Session session)
        {
            this.id = id;
            this.session = session;
        }

        /** Returns whether a transaction has ended. */
        boolean step(final Workload workload) throws SQLException
        {
            if (plan.isEmpty())
            {
                plan = workload.next();
                results.clear();
                attempt = history.begin(id, plan);
            }
            final boolean isKnown = random.nextInt(20) != 0;
            try
            {
                if (results.size() < plan.size())
                {
                    results.add(plan.get(results.size()).runOn(session));
                    return false;
                }
                session.commit();
                if (isKnown)
                {
                    attempt.committed(results);
                }
            }
            catch (final SQLException ex)
            {
                if (!CONFLICTS.contains(ex.getSQLState()))
                {
                    throw ex;
                }
                session.rollback();
                if (isKnown)
                {
                    attempt.aborted();
                }
            }
            plan = List.of();
            return true;
        }
    }
}
