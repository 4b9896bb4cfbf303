// SPDX-License-Identifier: Apache-2.0
package examples;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.DecodingException;
import io.synod.Listener;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The examples of {@code docs/programming/start-positions.md}, and one of {@code docs/reference/log.md}. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StartPositionsExampleTest
{
    private final List<Object> seen = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void ordersTravelAsJson() throws Exception
    {
        try (OrderedLog log = SynodNode.builder(0, FreePorts.members(1), directory).start())
        {
            // begin jackson
            record Order(String item, int quantity)
            {
            }

            final ObjectMapper mapper = new ObjectMapper();
            final Codec<Order> codec = Codec.of(mapper::writeValueAsBytes, json -> mapper.readValue(json, Order.class));

            log.append(new Order("tea", 2), codec).get();
            final Listener orders = log.listen(Start.beginning(), codec, this::process);
            // end jackson
            log.append("not JSON", Codec.utf8()).get();
            log.append(new Order("milk", 1), codec).get();

            final Throwable failure = assertThrows(ExecutionException.class, orders.completion()::get).getCause();
            assertEquals(2, assertInstanceOf(DecodingException.class, failure).sequence());
            assertEquals(List.of(new Order("tea", 2)), seen);

            seen.clear();
            // begin failures
            final CommandHandler handler = codec.handler(this::process, ex -> setAside(ex.sequence(), ex.command()));
            // end failures
            readAll(log.subscribe(Start.time(Instant.now().minus(Duration.ofHours(1))), handler));
            assertEquals(List.of(new Order("tea", 2), "2: 8 bytes", new Order("milk", 1)), seen);
        }
    }

    private static void readAll(final Subscription subscription)
    {
        final IdleStrategy idle = new BackoffIdleStrategy();
        try (subscription)
        {
            while (subscription.nextSequence() <= 3)
            {
                idle.idle(subscription.poll(10));
            }
        }
    }

    private void process(final Message<?> message)
    {
        seen.add(message.value());
    }

    private void setAside(final long sequence, final byte[] command)
    {
        seen.add(sequence + ": " + command.length + " bytes");
    }
}
