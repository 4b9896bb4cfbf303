// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.Codec;
import io.synod.Listener;
import io.synod.ListenerStatus;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

/** The health of the listeners of a log and of a topic, while their only member is down. */
@Tag("slow")
@Timeout(120)
class StalledListenersTest
{
    private static void await(final BooleanSupplier condition)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(10);
        while (!condition.getAsBoolean())
        {
            assertFalse(Thread.currentThread().isInterrupted(), "timed out");
            idle.idle();
        }
    }

    @Test
    void listenersAreUnhealthyUntilTheyCanReadAgain() throws Exception
    {
        final BlockingQueue<String> handled = new LinkedBlockingQueue<>();
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(1)::option).namedLogs().start())
        {
            final SynodClient client = cluster.newClient();
            final Topic topic = Topics.on(client.logs()).create("orders", 1).get();
            topic.producer(Codec.utf8()).send("key", "order").get();
            client.append("order", Codec.utf8()).get();
            try (Listener plain = client.listen(Start.beginning(), Codec.utf8(), each -> handled.add(each.value()));
                Listener named =
                    client.listen("name", Start.beginning(), Codec.utf8(), each -> handled.add(each.value()));
                TopicListener ofTopic = topic.listen(
                    ConsumerOptions.noGroup(), Codec.utf8(), each -> handled.add(each.value())))
            {
                final List<Supplier<ListenerStatus>> all = List.of(plain::status, named::status, ofTopic::status);
                await(() -> handled.size() == all.size());

                cluster.stop(0);
                await(() -> all.stream().allMatch(each -> each.get().isStalled()));
                for (final Supplier<ListenerStatus> each : all)
                {
                    assertFalse(each.get().isHealthy());
                    assertEquals(ListenerStatus.State.RUNNING, each.get().state());
                    assertInstanceOf(SynodException.class, each.get().cause().orElseThrow());
                }

                cluster.restart(0);
                await(() -> all.stream().allMatch(each -> each.get().isHealthy()));
            }
        }
    }
}
