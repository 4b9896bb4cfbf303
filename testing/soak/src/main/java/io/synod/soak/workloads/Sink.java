// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import org.postgresql.ds.PGSimpleDataSource;

import io.synod.Codec;
import io.synod.NamedLogs;
import io.synod.jdbc.JdbcSink;
import io.synod.node.SynodClient;
import io.synod.soak.ledger.Guarantee;
import io.synod.topics.Topic;
import io.synod.topics.TopicRecord;

/** Writes the orders into PostgreSQL exactly once. */
final class Sink implements Workload
{
    static final String GROUP = "archive";

    private static final Table ARCHIVE = new Table("postgres", "archive");

    @Override
    public List<Grant> grants()
    {
        return List.of(Orders.CONSUMER);
    }

    @Override
    public void create(final Application application, final NamedLogs logs) throws SQLException
    {
        ARCHIVE.create();
    }

    @Override
    public List<String> logs()
    {
        return List.of(Orders.TOPIC + "/");
    }

    @Override
    public void start(final Application application)
    {
        final PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(Application.setting("postgres"));
        Event.EXPECT.report(ARCHIVE.consumer(), Orders.TOPIC, Guarantee.EXACTLY_ONCE);
        application.run("sink", () ->
        {
            final Topic orders = Orders.open(application.client(Orders.CONSUMER), Orders.TOPIC);
            try (JdbcSink sink = JdbcSink.ofTopic(GROUP, orders, Codec.utf8()).start(database, (connection, all) ->
            {
                for (final TopicRecord<String> record : all)
                {
                    ARCHIVE.insert(connection, record.value());
                }
            }))
            {
                sink.completion().get();
            }
        });
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws SQLException
    {
        return Map.of(ARCHIVE.consumer(), ARCHIVE.ids());
    }
}
