// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;

@Tag("slow")
@Tag("once")
class LeaderlessCloseTest
{
    @Test
    void theConsumersOfAClosingClientShareOneTimeoutForTheirLastCommits() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(1)::option).namedLogs().start())
        {
            final SynodClient client = cluster.newClient();
            final Topic topic =
                Topics.on(client.logs()).create("orders", 1, LogOptions.defaults().withReplicas(1)).get();
            topic.producer(Codec.utf8()).send("key", "value").get();
            for (int group = 0; group < 5; group++)
            {
                final ConsumerOptions options = ConsumerOptions.group("g" + group)
                    .withLease(Duration.ofMinutes(5)).withCommitInterval(Duration.ofHours(1));
                assertEquals(1, topic.consumer(options, Codec.utf8(), record -> {}).poll(1, Duration.ofMinutes(1)));
            }
            cluster.stop(0);

            assertTimeout(Duration.ofSeconds(15), client::close);
        }
    }
}
