// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.TransactionManager;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.xa.PGXADataSource;

import io.synod.NamedLogs;
import io.synod.node.SynodClient;
import io.synod.soak.ledger.Guarantee;
import io.synod.store.Store;
import io.synod.xa.SynodXa;

/**
 * Writes rows to PostgreSQL and MariaDB in XA transactions. One task writes generated transfers. Another writes each
 * order together with its consumer offset. Only one transaction is open at a time, so {@link #isCommittedElsewhere} can
 * tell from the row counts whether a branch in doubt must commit.
 */
public final class XaTransfers implements Workload
{
    static final String SHIPMENTS = "shipments";

    private static final String STREAM = "transfers";
    private static final List<String> DATABASES = List.of("postgres", "mariadb");
    private static final Grant GRANT = new Grant("teller", "--may append,read --prefix xa/soak/");

    private SynodXa xa;

    /** Whether the other of the two databases has committed rows that {@code database} lacks. */
    public static boolean isCommittedElsewhere(final String database, final Rows rows) throws SQLException
    {
        final String other = DATABASES.get(1 - DATABASES.indexOf(database));
        for (final String table : List.of(STREAM, SHIPMENTS))
        {
            if (rows.count(other, table) > rows.count(database, table))
            {
                return true;
            }
        }
        return false;
    }

    public interface Rows
    {
        /** The number of committed rows in a table. */
        long count(String database, String table) throws SQLException;
    }

    private static List<Table> tables(final String name)
    {
        return DATABASES.stream().map(database -> new Table(database, name)).toList();
    }

    private static List<Table> allTables()
    {
        return Stream.of(STREAM, SHIPMENTS).flatMap(name -> tables(name).stream()).toList();
    }

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT, Orders.CONSUMER);
    }

    @Override
    public void create(final Application application, final NamedLogs logs) throws SQLException
    {
        for (final Table table : allTables())
        {
            table.create();
        }
    }

    @Override
    public List<String> logs()
    {
        return List.of(Orders.TOPIC + "/");
    }

    @Override
    public void start(final Application application) throws Exception
    {
        final PGXADataSource postgres = new PGXADataSource();
        postgres.setUrl(Application.setting("postgres"));
        xa = SynodXa.builder(Store.on(application.client(GRANT)), "soak").database("postgres", postgres)
            .database("mariadb", new MariaDbDataSource(Application.setting("mariadb")))
            .startTimeout(Duration.ofMinutes(2)).start();
        tables(STREAM).forEach(table -> Event.EXPECT.report(table.consumer(), STREAM, Guarantee.EXACTLY_ONCE));
        tables(SHIPMENTS).forEach(
            table -> Event.EXPECT.report(table.consumer(), Orders.TOPIC, Guarantee.EXACTLY_ONCE_UNTIL_RESTORED));
        application.run(STREAM, () ->
        {
            while (true)
            {
                final String id = application.newId();
                Application.write(STREAM, id, "databases", () -> insert(STREAM, List.of(id), () -> {}));
            }
        });
        application.run(SHIPMENTS, () -> newHandler().consume(application, SHIPMENTS));
    }

    private OrderHandler newHandler()
    {
        // The ledger accounts for the repeats after a restore, so the answer of mayRepeat does not matter.
        return new OrderHandler(log -> xa.mayRepeat(log).thenCompose(ignored -> xa.position(log)),
            (ids, log, expected, next) -> ship(ids, () -> xa.storeBranch().advance(log, expected, next)));
    }

    /** Inserts ids into both databases, and runs more work in the same transaction. */
    private synchronized void insert(final String name, final List<String> ids, final Task.Body more) throws Exception
    {
        final TransactionManager manager = xa.transactionManager();
        manager.begin();
        try
        {
            for (final Table table : tables(name))
            {
                try (Connection connection = xa.dataSource(table.database()).getConnection())
                {
                    for (final String id : ids)
                    {
                        table.insert(connection, id);
                    }
                }
            }
            more.run();
        }
        catch (final Exception ex)
        {
            manager.rollback();
            throw ex;
        }
        try
        {
            manager.commit();
        }
        catch (final HeuristicMixedException ex)
        {
            // A transfer is not repeated, and the consumer reads its stored position before it continues.
            throw new Task.Retry("the outcome is unknown", ex);
        }
    }

    private boolean ship(final List<String> ids, final Task.Body advance) throws Exception
    {
        // Report the delivery both before and after the commit. After a restore, the ledger uses the reports to tell
        // whether the backup may lack this commit, in which case the orders may be written again.
        tables(SHIPMENTS).forEach(table -> Event.HANDLING.report(table.consumer(), String.join(",", ids)));
        insert(SHIPMENTS, ids, advance);
        tables(SHIPMENTS).forEach(table -> Event.DELIVERED.report(table.consumer(), String.join(",", ids)));
        return true;
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws SQLException
    {
        final Map<String, List<String>> found = new TreeMap<>();
        for (final Table table : allTables())
        {
            found.put(table.consumer(), table.ids());
        }
        return found;
    }
}
