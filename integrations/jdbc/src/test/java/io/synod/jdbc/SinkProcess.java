// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

import io.synod.Codec;
import io.synod.Start;
import io.synod.node.SynodClient;
import io.synod.testkit.JavaProcess;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Topics;

/** A sink in a process of its own. The batch with the text "stall" waits before its commit until it is released. */
final class SinkProcess extends JavaProcess implements AutoCloseable
{
    static final String STALL = "stall";
    static final ConsumerOptions GROUP = ConsumerOptions.group("ledger").withLease(Duration.ofSeconds(2));

    private static final CountDownLatch RELEASED = new CountDownLatch(1);

    /** The source is a topic's name, or else the first sequence of the log. */
    SinkProcess(final Path directory, final String members, final String url, final Object source)
    {
        super("the sink", directory.resolve("sink-" + System.nanoTime() + ".log"));
        start(small(List.of(), SinkProcess.class, members, url, source.toString()));
    }

    void awaitStalled() throws Exception
    {
        Ledger.await(this, () -> output().contains("has stalled"));
    }

    void release() throws IOException
    {
        process().getOutputStream().write('\n');
        process().getOutputStream().flush();
    }

    @Override
    public void close()
    {
        kill();
        awaitEnd(60);
    }

    public static void main(final String[] args) throws Exception
    {
        final SynodClient client = SynodClient.builder(args[0]).connect();
        final DataSource database = Ledger.dataSource(args[1]);
        if (args[2].matches("\\d+"))
        {
            JdbcSink.ofLog("ledger", client, Codec.utf8()).from(Start.sequence(Long.parseLong(args[2])))
                .start(database, (connection, messages) ->
                {
                    Ledger.writeMessages(connection, messages);
                    stallIf(messages.stream().anyMatch(message -> message.value().equals(STALL)));
                });
        }
        else
        {
            JdbcSink.ofTopic(GROUP, Topics.on(client.logs()).open(args[2]).get(), Codec.utf8())
                .start(database, (connection, records) ->
                {
                    Ledger.writeRecords(connection, records);
                    stallIf(records.stream().anyMatch(record -> record.value().equals(STALL)));
                });
        }
        while (System.in.read() >= 0)
        {
            RELEASED.countDown();
        }
        Runtime.getRuntime().halt(0);
    }

    private static void stallIf(final boolean isDue) throws InterruptedException
    {
        if (isDue)
        {
            System.out.println("has stalled");
            RELEASED.await();
        }
    }
}
