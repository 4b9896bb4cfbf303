// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.node.SynodClient;
import io.synod.soak.ledger.Guarantee;
import io.synod.soak.ledger.RecoveryReport;
import io.synod.topics.EncodedRecord;
import io.synod.topics.Producer;
import io.synod.topics.Topics;

/** Copies each order into another topic exactly once, with an atomic appender. */
final class Processor implements Workload
{
    static final String GROUP = "processor";

    private static final String APPENDER = "invoicing/appender";
    private static final String INVOICES = "invoicing/invoices";
    private static final Grant GRANT = new Grant("processor",
        "--grant append,read=" + APPENDER + " --grant produce=" + INVOICES + " --grant consume=" + INVOICES);

    @Override
    public List<Grant> grants()
    {
        return List.of(Orders.CONSUMER, GRANT);
    }

    @Override
    public void create(final Application application, final NamedLogs logs) throws Exception
    {
        final AtomicAppender appender = AtomicAppender.open(logs, APPENDER).get(2, TimeUnit.MINUTES);
        Topics.on(logs).create(INVOICES, 2, appender.targetOptions(LogOptions.defaults())).get(2, TimeUnit.MINUTES);
    }

    @Override
    public List<String> logs()
    {
        return List.of(Orders.TOPIC + "/", APPENDER, INVOICES + "/");
    }

    @Override
    public void start(final Application application)
    {
        Event.EXPECT.report(INVOICES, Orders.TOPIC, Guarantee.EXACTLY_ONCE);
        application.run(GROUP, () ->
        {
            final SynodClient client = application.client(GRANT);
            final AtomicAppender appender = Application.await(AtomicAppender.open(client.logs(), APPENDER));
            final Producer<String> invoices = Orders.open(client, INVOICES).producer(Codec.utf8());
            new OrderHandler(appender::position, (ids, log, expected, next) ->
                Application.await(appender.append(batchOf(ids, invoices).moveOffset(log, expected, next))))
                .consume(application, GROUP);
        });
    }

    @Override
    public void correct(final SynodClient auditor, final RecoveryReport report) throws Exception
    {
        announceRepeats(auditor, INVOICES, report);
    }

    /** Tells the ledger which records of an appender's target are in the batches that the report lists as a gap. */
    static void announceRepeats(final SynodClient auditor, final String target, final RecoveryReport report)
        throws Exception
    {
        final Map<String, Long> firstSequences = report.repeatableFrom();
        Orders.read(auditor, target, record ->
        {
            if (record.sequence() >= firstSequences.getOrDefault(target + "/" + record.partition(), Long.MAX_VALUE))
            {
                Event.REPEATABLE.report(target, record.value());
            }
        });
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        return Map.of(INVOICES, Orders.readAll(auditor, INVOICES));
    }

    private static AtomicBatch batchOf(final List<String> ids, final Producer<String> invoices)
    {
        final AtomicBatch batch = new AtomicBatch();
        for (final String id : ids)
        {
            final EncodedRecord invoice = invoices.encode(id, id, Map.of());
            batch.add(invoice.log(), invoice.command());
        }
        return batch;
    }
}
