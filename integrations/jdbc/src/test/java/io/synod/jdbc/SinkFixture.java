// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

import io.synod.Codec;
import io.synod.Message;
import io.synod.Start;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;
import io.synod.testkit.TestDatabase;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A database and a cluster for all tests of a class. Each test has empty tables, and its own stretch of the log. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SinkFixture
{
    TestDatabase database;
    DataSource dataSource;
    LocalCluster cluster;
    SynodClient client;
    /** What this test has appended. */
    final List<String> texts = new ArrayList<>();
    long first;
    long last;

    abstract TestDatabase launch();

    @BeforeAll
    final void startServers() throws SQLException
    {
        database = launch();
        dataSource = Ledger.dataSource(database.url());
        cluster = LocalCluster.builder(1).option("namedLogs", "true").start();
        client = cluster.newClient();
    }

    @AfterAll
    @SuppressWarnings("try")
    final void stopServers()
    {
        try (TestDatabase closedLast = database)
        {
            if (cluster != null)
            {
                cluster.close();
            }
        }
    }

    @BeforeEach
    final void createTables() throws Exception
    {
        Ledger.create(database);
        texts.clear();
        last = client.append("earlier", Codec.utf8()).get();
        first = last + 1;
    }

    final SinkBuilder<Message<String>> builder()
    {
        return JdbcSink.ofLog("ledger", client, Codec.utf8()).from(Start.sequence(first));
    }

    /** Writes the entry "skipped" for each record that fails once. */
    final SinkBuilder<Message<String>> skipping()
    {
        return builder().attempts(1)
            .skipFailedRecords((connection, record, failure) -> Ledger.write(connection, List.of("skipped")));
    }

    final void append(final int count) throws Exception
    {
        CompletableFuture<Long> appended = null;
        for (int i = 0; i < count; i++)
        {
            texts.add("t" + texts.size());
            appended = client.append(texts.get(texts.size() - 1), Codec.utf8());
        }
        last = appended.get();
    }

    final long append(final String text) throws Exception
    {
        texts.add(text);
        last = client.append(text, Codec.utf8()).get();
        return last;
    }

    final void assertWritesAll(final JdbcSink sink) throws Exception
    {
        assertTrue(sink.awaitWritten(last, Ledger.LONG), () -> "held up by " + sink.obstacle());
        Ledger.assertHolds(database, texts);
    }

    /** Runs the statement that a failure suggests. */
    final void follow(final Throwable failure) throws SQLException
    {
        database.execute(failure.getMessage().replaceFirst("(?s).*run: ", ""));
    }

    static Throwable failureOf(final JdbcSink sink)
    {
        return assertThrows(ExecutionException.class, () -> sink.completion().get(60, TimeUnit.SECONDS)).getCause();
    }
}
