// SPDX-License-Identifier: Apache-2.0
package examples;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.Subscription;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The examples of {@code docs/programming/log.md}. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogExamplesTest
{
    private final List<String> processed = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void aClientAppendsAndSubscribes() throws Exception
    {
        final int id = 0;
        final String members = FreePorts.members(1);
        // begin member
        final SynodNode node = SynodNode.builder(id, members, directory).retainAge(Duration.ofDays(7)).start();
        // end member
        try (node)
        {
            // begin client
            final OrderedLog log = SynodClient.connect(ClientConfig.defaults(members));
            // end client
            try (log)
            {
                // begin append
                final long sequence = log.append("order 17".getBytes(UTF_8)).orTimeout(30, TimeUnit.SECONDS).get();
                // end append
                assertEquals(1, sequence);
                subscribe(log);
                assertEquals(List.of("1: order 17"), processed);

                assertEquals(List.of(1L), resume(log));
                log.append("order 18".getBytes(UTF_8)).get();
                assertEquals(List.of(2L), resume(log));
            }
        }
    }

    private void subscribe(final OrderedLog log)
    {
        // begin subscribe
        final CommandHandler handler = (sequence, timeNs, sessionId, buffer, offset, length) ->
            process(sequence, buffer.getStringWithoutLengthUtf8(offset, length));
        final IdleStrategy idle = new BackoffIdleStrategy();
        try (Subscription subscription = log.subscribe(1, handler))
        {
            while (isRunning())
            {
                idle.idle(subscription.poll(100));
            }
        }
        // end subscribe
    }

    /** Reads the next command of the named subscription, and saves the position after it. */
    private static List<Long> resume(final OrderedLog log) throws InterruptedException
    {
        final List<Long> sequences = new ArrayList<>();
        final CommandHandler handler = (sequence, timeNs, sessionId, buffer, offset, length) -> sequences.add(sequence);
        // begin named
        final Subscription billing = log.subscribe("billing", handler);
        // end named
        try (billing)
        {
            final IdleStrategy idle = new BackoffIdleStrategy();
            while (sequences.isEmpty())
            {
                idle.idle(billing.poll(1));
            }
            assertTrue(billing.savePosition(Duration.ofSeconds(30)));
        }
        return sequences;
    }

    private boolean isRunning()
    {
        return processed.isEmpty();
    }

    private void process(final long sequence, final String text)
    {
        processed.add(sequence + ": " + text);
    }
}
