// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;
import io.synod.topics.transactional.TransactionKeys;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Transactions and compaction, when a member of three is lost. */
@Tag("long-tools")
@Tag("slow")
@Tag("once")
@Timeout(600)
@EnabledIfSystemProperty(named = "synod.long", matches = "true")
final class LostMemberTopicsTest
{
    @Test
    void aBackupHasNoCutWithoutTheStoresLeaderAndACompactedPartitionIsRecovered(
        @TempDir final Path directory) throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(3)::option).namedLogs().start())
        {
            final NamedLogs logs = cluster.newClient().logs();
            final String members = " --members " + cluster.members();
            final Topics topics = Topics.on(logs);
            topics.create("orders", 1).get();
            topics.create("latest", 1).get().producer(Codec.utf8()).send("k", "old").get();
            TopicFixture.run(0, "snapshot take --log latest/0 --timeout 100s" + members);
            TopicFixture.run(
                0, "topic compact latest --timeout 100s --backup " + directory.resolve("latest") + members);
            topics.open("latest").get().producer(Codec.utf8()).send("other", "new").get();
            logs.alter("latest/0", options -> options.withReplicas(2)).get();
            Processes.await("two replicas", () -> logs.find("latest/0").join()
                .filter(log -> log.replicas().size() == 2 && log.state() == LogInfo.State.LIVE).isPresent());
            final List<Integer> replicas = logs.find("latest/0").get().orElseThrow().replicas();
            final int lost = replicas.get(0);
            logs.create(TransactionKeys.LOG_NAME,
                LogOptions.defaults().withMachine("store").withReplicas(1).withLeader(lost)).get();
            cluster.stop(lost);

            Processes.await("the loss", () -> !logs.findSurvivors("latest/0").join().hasMajority());
            TopicFixture.run(0, "backup --log orders " + directory.resolve("plain") + members);
            logs.alter("orders/0", TransactionKeys::withTransactions).get();
            TopicFixture.run(5, "backup --log orders " + directory.resolve("marked") + members,
                "which has their outcomes, has no leader");

            logs.recover("latest/0", replicas.get(1)).get();
            assertEquals(List.of("old", "new"), TopicFixture.read(
                topics.open("latest").get(), ConsumerOptions.noGroup(), 2).stream().map(TopicRecord::value).toList());

            assertDecisionsAreProtected(logs, members);
        }
    }

    private static void assertDecisionsAreProtected(final NamedLogs logs, final String members) throws Exception
    {
        logs.alter(TransactionKeys.LOG_NAME, TransactionKeys::withDecisions).get();
        TopicFixture.run(1, "log recover kafka-gateway --yes" + members, "cannot be recovered alone");
        TopicFixture.run(1, "log drop kafka-gateway" + members, "cannot be dropped alone");
        TopicFixture.run(0, "log alter kafka-gateway --allow-torn-transactions" + members, "can now be dropped");
        TopicFixture.run(0, "log drop kafka-gateway" + members);
    }
}
