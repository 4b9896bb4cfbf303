// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.Codec;
import io.synod.store.HeldLease;
import io.synod.store.KeyValue;
import io.synod.store.Store;
import io.synod.testing.LocalCluster;
import io.synod.topics.format.GroupKeys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Tag("once")
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SpreadTest
{
    private static final GroupKeys KEYS = new GroupKeys("g");

    @Test
    void eachInstanceRanksFirstInItsShareOfTheTopics() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().start())
        {
            final Topic topic = Topics.on(cluster.newClient().logs()).create("small", 1).get();
            try (Store store = Store.on(topic.groupsLog()))
            {
                final List<Long> byAge = new ArrayList<>();
                for (int instance = 0; instance < 3; instance++)
                {
                    final HeldLease lease = store.newLease(Duration.ofMinutes(5)).get();
                    store.put(KEYS.consumer(lease.id()), new byte[0], lease).get();
                    byAge.add(lease.id());
                }
                final List<List<Long>> orders = ordersOfManyTopics(store);
                for (final Long instance : byAge)
                {
                    final long firsts = orders.stream().filter(order -> order.get(0).equals(instance)).count();
                    assertTrue(firsts > 80 && firsts < 120, firsts + " of 300");
                }

                store.delete(KEYS.consumer(byAge.get(1))).get();
                assertEquals(orders.stream().map(order -> order.stream().filter(each -> !each.equals(byAge.get(1)))
                    .toList()).toList(), ordersOfManyTopics(store), "the others keep their order");
            }
            aYoungerConsumerTakesTheOnlyPartitionOver(topic);
        }
    }

    private static List<List<Long>> ordersOfManyTopics(final Store store) throws Exception
    {
        final List<KeyValue> live = store.list(KEYS.live()).get();
        return IntStream.range(0, 300).mapToObj(each -> Shares.ranked("topic" + each, KEYS, live)).toList();
    }

    /** It does so in about every second group. */
    private static void aYoungerConsumerTakesTheOnlyPartitionOver(final Topic topic) throws InterruptedException
    {
        for (int group = 0; true; group++)
        {
            final ConsumerOptions options = ConsumerOptions.group("group" + group);
            try (TopicConsumer older = topic.consumer(options, Codec.utf8(), record -> {});
                TopicConsumer younger = topic.consumer(options, Codec.utf8(), record -> {}))
            {
                while (older.assignments().isEmpty())
                {
                    older.poll(1, Duration.ofMillis(5));
                }
                for (int round = 0; round < 20 * (group + 1); round++)
                {
                    older.poll(1, Duration.ofMillis(5));
                    younger.poll(1, Duration.ofMillis(5));
                    if (!younger.assignments().isEmpty())
                    {
                        assertEquals(List.of(), older.assignments());
                        return;
                    }
                }
            }
        }
    }
}
