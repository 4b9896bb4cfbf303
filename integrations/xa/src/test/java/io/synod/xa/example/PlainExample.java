// SPDX-License-Identifier: Apache-2.0
package io.synod.xa.example;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

import javax.sql.DataSource;

import jakarta.transaction.TransactionManager;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.xa.PGXADataSource;

import io.synod.node.SynodClient;
import io.synod.store.Store;
import io.synod.xa.SynodXa;

/** Moves money between two databases in one transaction. Both have a table {@code accounts (id, balance)}. */
public final class PlainExample
{
    private PlainExample()
    {
    }

    /** The arguments are the members, the URLs of PostgreSQL and MariaDB, and an account. */
    public static void main(final String[] args) throws Exception
    {
        final PGXADataSource postgres = new PGXADataSource();
        postgres.setUrl(args[1]);
        final int account = Integer.parseInt(args[3]);

        try (SynodClient client = SynodClient.builder(args[0]).connect();
            Store store = Store.on(client);
            SynodXa xa = SynodXa.builder(store, "bank")
                .database("checking", postgres)
                .database("savings", new MariaDbDataSource(args[2]))
                .start())
        {
            final TransactionManager manager = xa.transactionManager();
            manager.begin();
            try
            {
                add(xa.dataSource("checking"), account, -10);
                add(xa.dataSource("savings"), account, 10);
            }
            catch (final SQLException | RuntimeException ex)
            {
                manager.rollback();
                throw ex;
            }
            manager.commit();
        }
    }

    private static void add(final DataSource database, final int account, final long amount) throws SQLException
    {
        try (Connection connection = database.getConnection();
            PreparedStatement update =
                connection.prepareStatement("UPDATE accounts SET balance = balance + ? WHERE id = ?"))
        {
            update.setLong(1, amount);
            update.setInt(2, account);
            update.executeUpdate();
        }
    }
}
