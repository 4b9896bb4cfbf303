// SPDX-License-Identifier: Apache-2.0
package io.synod.xa.example;

import java.sql.SQLException;

import javax.sql.DataSource;

import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.xa.PGXADataSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.jta.JtaTransactionManager;

import io.synod.node.SynodClient;
import io.synod.store.Store;
import io.synod.xa.SynodXa;

/** The same transfer with Spring's {@code @Transactional}. The second one overdraws the account, and rolls back. */
@Configuration
@EnableTransactionManagement
public class SpringExample
{
    /** Addresses, which an application would take from its properties. */
    public record Settings(String members, String postgresUrl, String mariaDbUrl)
    {
    }

    /** A service that knows nothing of Synod. */
    public static class Transfers
    {
        private static final String UPDATE = "UPDATE accounts SET balance = balance + ? WHERE id = ?";

        private final JdbcTemplate checking;
        private final JdbcTemplate savings;

        Transfers(final DataSource checking, final DataSource savings)
        {
            this.checking = new JdbcTemplate(checking);
            this.savings = new JdbcTemplate(savings);
        }

        @Transactional
        public void save(final int account, final long amount)
        {
            savings.update(UPDATE, amount, account);
            checking.update(UPDATE, -amount, account);
            if (checking.queryForObject("SELECT balance FROM accounts WHERE id = ?", Long.class, account) < 0)
            {
                throw new IllegalStateException("account " + account + " has less than " + amount);
            }
        }
    }

    @Bean
    SynodClient client(final Settings settings)
    {
        return SynodClient.builder(settings.members()).connect();
    }

    @Bean
    Store store(final SynodClient client)
    {
        return Store.on(client);
    }

    @Bean
    SynodXa xa(final Store store, final Settings settings) throws SQLException, InterruptedException
    {
        final PGXADataSource postgres = new PGXADataSource();
        postgres.setUrl(settings.postgresUrl());
        return SynodXa.builder(store, "bank")
            .database("checking", postgres)
            .database("savings", new MariaDbDataSource(settings.mariaDbUrl()))
            .start();
    }

    @Bean
    JtaTransactionManager transactionManager(final SynodXa xa)
    {
        final JtaTransactionManager manager = new JtaTransactionManager(xa.userTransaction(), xa.transactionManager());
        manager.setTransactionSynchronizationRegistry(xa.synchronizationRegistry());
        return manager;
    }

    @Bean
    Transfers transfers(final SynodXa xa)
    {
        return new Transfers(xa.dataSource("checking"), xa.dataSource("savings"));
    }

    /** The arguments are the members, the URLs of PostgreSQL and MariaDB, and an account. */
    public static void main(final String[] args)
    {
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext())
        {
            context.registerBean(Settings.class, () -> new Settings(args[0], args[1], args[2]));
            context.register(SpringExample.class);
            context.refresh();

            final Transfers transfers = context.getBean(Transfers.class);
            final int account = Integer.parseInt(args[3]);
            transfers.save(account, 10);
            try
            {
                transfers.save(account, 1_000_000);
            }
            catch (final IllegalStateException ex)
            {
                System.out.println("rolled back: " + ex.getMessage());
            }
        }
    }
}
