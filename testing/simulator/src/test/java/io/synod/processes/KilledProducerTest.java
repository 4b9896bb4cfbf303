// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogProducer;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.node.SynodClient;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class KilledProducerTest
{
    private static final String NAME = "importer";
    private static final int RESENT = 1000;

    @TempDir
    private Path directory;

    /** Appends 1, 2, 3 and so on until it is killed, or its producer fails. */
    public static void main(final String[] args) throws Exception
    {
        final LogProducer producer = SynodClient.builder(args[0]).connect().openProducer(NAME).get(1, TimeUnit.MINUTES);
        for (long number = 1; number < 10_000_000; number++)
        {
            final CompletableFuture<Long> appended = producer.append(number, record(number));
            if (number % RESENT == 0)
            {
                appended.get(1, TimeUnit.MINUTES);
            }
        }
    }

    private static byte[] record(final long number)
    {
        final UnsafeBuffer record = new UnsafeBuffer(new byte[Long.BYTES]);
        record.putLong(0, number);
        return record.byteArray();
    }

    @Test
    void aKilledProducerResendsItsLastRecordsDuringAFailoverAndEachIsInTheLogOnce() throws Exception
    {
        final JavaProcess child = new JavaProcess("the producer", directory.resolve("producer.log"));
        final MutableLong read = new MutableLong();
        try (ProcessCluster cluster = ProcessCluster.of(() -> (command, reply) -> {}).start();
            SynodClient client = cluster.newClient();
            Subscription subscription =
                client.subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) ->
                    assertEquals(read.incrementAndGet(), buffer.getLong(offset))))
        {
            child.start(JavaProcess.small(List.of(), KilledProducerTest.class, cluster.members()));
            while (read.get() < 5 * RESENT)
            {
                assertFalse(child.hasDied(), child::toString);
                subscription.poll(RESENT, Duration.ofMillis(100));
            }
            final int leader = cluster.awaitLeader();
            child.kill();
            cluster.kill(leader);

            final long last;
            try (LogProducer producer = client.openProducer(NAME).get())
            {
                assertTrue(producer.lastNumber() >= read.get());
                last = producer.lastNumber() + 5 * RESENT;
                cluster.start(leader);
                cluster.awaitMembers();
                final int nextLeader = cluster.awaitLeader();
                CompletableFuture<Long> appended = null;
                for (long number = producer.lastNumber() - RESENT + 1; number <= last; number++)
                {
                    appended = producer.append(number, record(number));
                    if (number == last - 9 * RESENT / 2)
                    {
                        cluster.kill(nextLeader);
                    }
                }
                assertEquals(last, appended.get());
            }
            assertEquals(last + 1, client.endSequence().get());
            while (read.get() < last)
            {
                subscription.poll(RESENT, Duration.ofSeconds(1));
            }
        }
        finally
        {
            child.kill();
        }
    }
}
