// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.serializability.Anomaly.Kind;
import io.synod.serializability.RecordedTransaction.Outcome;
import io.synod.testkit.Postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests the checker against a database whose isolation levels are well known. One thread interleaves the connections,
 * and a statement that would wait for a lock aborts, so every run produces the same histories.
 */
@Tag("slow")
@Tag("once")
class PostgresHistoriesTest
{
    private static final int TRANSACTIONS = 600;

    private static Postgres postgres;

    @BeforeAll
    static void start() throws SQLException
    {
        assumeTrue(Postgres.isInstalled(), Postgres.NEEDS);
        postgres = Postgres.launch("autovacuum=off");
        postgres.execute("create table lists (id bigint primary key, list bigint[] not null)");
    }

    @AfterAll
    static void stop()
    {
        if (postgres != null)
        {
            postgres.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lists", "registers"})
    void serializableHasNoAnomaly(final String workload) throws SQLException
    {
        final Report report = run(workload, Connection.TRANSACTION_SERIALIZABLE);
        assertTrue(report.isValid(), report::description);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lists", "registers"})
    void repeatableReadHasWriteSkewAndNothingElse(final String workload) throws SQLException
    {
        final Report report = run(workload, Connection.TRANSACTION_REPEATABLE_READ);
        assertEquals(Set.of(Kind.G2), report.kinds(), report::description);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lists", "registers"})
    void readCommittedAlsoHasReadSkewAndLostUpdates(final String workload) throws SQLException
    {
        final Report report = run(workload, Connection.TRANSACTION_READ_COMMITTED);
        assertEquals(Set.of(Kind.G_SINGLE, Kind.G2, Kind.LOST_UPDATE), report.kinds(), report::description);
    }

    private static Report run(final String name, final int isolation) throws SQLException
    {
        postgres.execute("truncate lists");
        final Workload workload = name.equals("lists") ? Workload.listAppend(1) : Workload.registers(1);
        final List<Session> sessions = new ArrayList<>();
        try
        {
            while (sessions.size() < 4)
            {
                final Connection connection = postgres.connect();
                sessions.add(new Session(connection));
                connection.createStatement().execute("set lock_timeout = '1ms'");
                connection.setTransactionIsolation(isolation);
                connection.setAutoCommit(false);
            }
            final List<RecordedTransaction> history =
                Interleaving.run(1, workload.withRangeReads().withKeys(5).withMaxAccesses(5), sessions, TRANSACTIONS);
            assertTrue(history.stream().filter(each -> each.outcome() == Outcome.COMMITTED).count() > TRANSACTIONS / 4);
            return Serializability.checkStrict(history);
        }
        finally
        {
            for (final Session session : sessions)
            {
                session.connection().close();
            }
        }
    }

    private record Session(Connection connection) implements Interleaving.Session
    {
        @Override
        public List<Long> get(final long key) throws SQLException
        {
            return range(key, key + 1).getOrDefault(key, List.of());
        }

        @Override
        public void put(final long key, final List<Long> list) throws SQLException
        {
            upsert(key, list, "excluded.list");
        }

        @Override
        public void append(final long key, final long element) throws SQLException
        {
            upsert(key, List.of(element), "lists.list || excluded.list");
        }

        private void upsert(final long key, final List<Long> list, final String updated) throws SQLException
        {
            try (PreparedStatement upsert = connection.prepareStatement(
                "insert into lists values (?, ?) on conflict (id) do update set list = " + updated))
            {
                upsert.setLong(1, key);
                upsert.setArray(2, connection.createArrayOf("bigint", list.toArray()));
                upsert.executeUpdate();
            }
        }

        @Override
        public Map<Long, List<Long>> range(final long from, final long limit) throws SQLException
        {
            try (PreparedStatement select = connection.prepareStatement("select * from lists where id >= ? and id < ?"))
            {
                select.setLong(1, from);
                select.setLong(2, limit);
                final Map<Long, List<Long>> found = new TreeMap<>();
                final ResultSet rows = select.executeQuery();
                while (rows.next())
                {
                    found.put(rows.getLong(1), List.of((Long[])rows.getArray(2).getArray()));
                }
                return found;
            }
        }

        @Override
        public void commit() throws SQLException
        {
            connection.commit();
        }

        @Override
        public void rollback() throws SQLException
        {
            connection.rollback();
        }
    }
}
