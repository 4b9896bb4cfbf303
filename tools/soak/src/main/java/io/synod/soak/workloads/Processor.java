// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.NamedLogs;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.node.SynodClient;
import io.synod.soak.ledger.Guarantee;
import io.synod.topics.Assignment;
import io.synod.topics.EncodedRecord;
import io.synod.topics.Producer;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;

/** Copies each order into another topic exactly once, with an atomic appender. */
final class Processor implements Workload
{
    static final String GROUP = "processor";

    private static final String APPENDER = "invoicing/appender";
    private static final String INVOICES = "invoicing/invoices";
    private static final Grant GRANT = new Grant("processor", "--may append,read --logs invoicing/",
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
    public void start(final Application application)
    {
        Event.EXPECT.report(INVOICES, Orders.TOPIC, Guarantee.EXACTLY_ONCE);
        application.run(GROUP, () ->
        {
            final SynodClient client = application.client(GRANT);
            final AtomicAppender appender = Application.await(AtomicAppender.open(client.logs(), APPENDER));
            final Producer<String> invoices = Orders.open(client, INVOICES).producer(Codec.utf8());
            (Application.isReleased() ? new BySequence(appender, invoices) : new ByPosition(appender, invoices))
                .consume(application, GROUP);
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

    /** Stores a {@link LogPosition}, as the manual describes. */
    private static final class ByPosition implements OrderHandler
    {
        private final AtomicAppender appender;
        private final Producer<String> invoices;
        private final Map<Integer, LogPosition> stored = new HashMap<>();

        ByPosition(final AtomicAppender appender, final Producer<String> invoices)
        {
            this.appender = appender;
            this.invoices = invoices;
        }

        @Override
        public void seek(final Assignment assignment) throws Exception
        {
            final LogPosition position = Application.await(appender.position(Orders.logOf(assignment.partition())));
            stored.put(assignment.partition(), position);
            assignment.seek(position);
        }

        @Override
        public boolean handle(final List<String> ids, final TopicRecord<String> last) throws Exception
        {
            final LogPosition expected = stored.put(last.partition(), last.logPosition());
            return Application.await(appender.append(
                batchOf(ids, invoices).moveOffset(Orders.logOf(last.partition()), expected, last.logPosition())));
        }
    }

    /** Stores a sequence, as the manual of the last release describes. */
    private static final class BySequence implements OrderHandler
    {
        private final AtomicAppender appender;
        private final Producer<String> invoices;
        private final long[] stored = new long[Orders.PARTITIONS];

        BySequence(final AtomicAppender appender, final Producer<String> invoices)
        {
            this.appender = appender;
            this.invoices = invoices;
        }

        @Override
        public void seek(final Assignment assignment) throws Exception
        {
            final int partition = assignment.partition();
            stored[partition] = Application.await(appender.offset(Orders.logOf(partition)));
            assignment.seek(Math.max(1, stored[partition]));
        }

        @Override
        public boolean handle(final List<String> ids, final TopicRecord<String> last) throws Exception
        {
            final long expected = stored[last.partition()];
            stored[last.partition()] = last.sequence() + 1;
            return Application.await(appender.append(
                batchOf(ids, invoices).moveOffset(Orders.logOf(last.partition()), expected, last.sequence() + 1)));
        }
    }
}
