// SPDX-License-Identifier: Apache-2.0
package examples;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.Listener;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.node.AtExit;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The examples of {@code docs/programming/log.md} and {@code docs/reference/log.md}. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogExamplesTest
{
    private final List<String> processed = new CopyOnWriteArrayList<>();
    private volatile OrderedLog consumer;
    private volatile String lastOrder;

    @TempDir
    private Path directory;

    @Test
    void aClientAppendsAndSubscribes() throws Exception
    {
        final int id = 0;
        final String members = FreePorts.members(1);
        // begin member
        final SynodNode node = SynodNode.builder(id, members, directory).start();
        // end member
        try (node)
        {
            // begin client
            final OrderedLog log = SynodClient.builder(members).connect();
            // end client
            try (log)
            {
                // begin append
                final long sequence = log.append("order 17", Codec.utf8()).orTimeout(30, TimeUnit.SECONDS).get();
                // end append
                assertEquals(1, sequence);
                subscribe(log);
                listen(log);
                assertEquals(List.of("order 17", "order 17"), processed);
            }
            processed.clear();
            runConsumer(SynodClient.builder(members).connect(), "order 17");
            node.append("order 18", Codec.utf8()).get();
            runConsumer(SynodClient.builder(members).connect(), "order 18");
            // Closing gives up on saving the position after a second, so a busy machine may repeat a command.
            assertEquals(List.of("order 17", "order 18"), processed.stream().distinct().toList());
        }
    }

    private void listen(final OrderedLog log) throws InterruptedException
    {
        // begin listen
        final Listener listener = log.listen(Start.beginning(), Codec.utf8(), message -> process(message.value()));
        // end listen
        assertTrue(listener.awaitHandled(1, Duration.ofSeconds(30)));
    }

    private void subscribe(final OrderedLog log) throws InterruptedException
    {
        // begin subscribe
        final CommandHandler handler = (sequence, timeNs, sessionId, buffer, offset, length) ->
            process(buffer.getStringWithoutLengthUtf8(offset, length));
        try (Subscription subscription = log.subscribe(Start.beginning(), handler))
        {
            while (isRunning())
            {
                subscription.poll(100, Duration.ofSeconds(1));
            }
        }
        // end subscribe
    }

    /** Runs until it has billed the given order. */
    private void runConsumer(final OrderedLog log, final String order)
    {
        consumer = log;
        lastOrder = order;
        // begin named
        final Listener billing = log.listen("billing", Start.beginning(), Codec.utf8(), this::bill);
        AtExit.close(log);
        billing.completion().join();
        // end named
    }

    private void bill(final Message<String> order)
    {
        process(order.value());
        if (order.value().equals(lastOrder))
        {
            consumer.close();
        }
    }

    private boolean isRunning()
    {
        return processed.isEmpty();
    }

    private void process(final String text)
    {
        processed.add(text);
    }
}
