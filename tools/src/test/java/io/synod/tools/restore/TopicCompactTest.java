// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.Start;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.tools.TopicFixture;
import io.synod.tools.cli.LogsTool;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Producer;
import io.synod.topics.Topic;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.TransactionKeys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Converts topics into compacted ones, and backs those up. */
@Tag("slow")
@Tag("once")
@Timeout(300)
final class TopicCompactTest
{
    @TempDir
    private static Path shared;
    private static TopicFixture member;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start()
    {
        member = new TopicFixture(shared);
    }

    @AfterAll
    static void stop()
    {
        member.close();
    }

    private String compact(final String topic)
    {
        return "topic compact " + topic + " --backup " + directory;
    }

    private static List<String> contents(final String topic, final int count) throws Exception
    {
        return TopicFixture.read(member.topics.open(topic).get(),
            ConsumerOptions.noGroup().withStart(Start.oldest()), count).stream()
            .map(record -> record.partition() + ":" + record.sequence() + " " + record.key() + "=" + record.value() +
                " " + record.logPosition().timeNs()).sorted().toList();
    }

    private static LogOptions optionsOf(final String log)
    {
        return member.logs.find(log).join().orElseThrow().options();
    }

    @Test
    void aTruncatedTopicKeepsItsRecordsOffsetsAndConfigsAlsoInLaterBackups() throws Exception
    {
        final Topic plain = member.topics.create(
            "config", 2, TopicLogs.withConfigs(LogOptions.defaults().withRetentionAge(Duration.ofDays(1)),
            Map.of("cleanup.policy", "compact,delete", "segment.ms", "3600000"))).get();
        IntStream.rangeClosed(1, 6)
            .forEach(number -> member.append("config/0", TopicFixture.record("k" + number, "v")));
        member.append("config/1", TopicFixture.record("other", "v"));
        plain.group("g").reset(Start.now());
        member.topics.deleteBefore("config", 0, 3).get();
        TopicFixture.await("the truncation", () ->
            member.logs.describe("config/0").join().leader().filter(leader -> leader.firstSequence() == 3).isPresent());
        member.append("config/0", TopicFixture.record("k7", "after the snapshot"));
        final List<String> before = contents("config", 6);

        member.issue("converter", "administer,append,read=config/");
        member.as("converter", 0, compact("config"), "is now compacted");
        assertTrue(Compaction.isOn(optionsOf("config/1")));
        assertEquals(Map.of("cleanup.policy", "compact,delete", "segment.ms", "3600000", "retention.ms", "86400000"),
            TopicLogs.configsOf(optionsOf("config/0")));
        assertEquals(before, contents("config", 6));
        assertEquals("after the snapshot",
            TopicFixture.read(member.topics.open("config").get(), ConsumerOptions.group("g"), 1).get(0).value());
        member.expect(0, compact("config"), "is already compacted");

        final Path backup = directory.resolve("later");
        member.expect(0, "backup --log config " + backup);
        member.expect(2, "log restore " + backup + " config/0 --as plain", "is a compacted partition");
        member.expect(0, "topic restore " + backup + " config --as copy --retain-all");
        assertEquals(before, contents("copy", 6));
        assertEquals("-1", TopicLogs.configsOf(optionsOf("copy/0")).get("retention.ms"));
        assertEquals(OptionalLong.empty(), optionsOf("copy/0").retentionBytes());
    }

    @Test
    void aTopicInUseIsLeftAsItIs() throws Exception
    {
        final Topic topic = member.topics.create("busy", 1).get();
        member.expect(1, compact("absent"), "does not exist");
        member.issue("reader", "administer,read=busy/");
        member.as("reader", 2, compact("busy"), "append");
        try (Store groups = Store.on(member.logs.log("busy/groups")))
        {
            groups.put(new GroupKeys("billing").kafkaMembers(), new byte[0]).get();
            member.expect(1, compact("busy"), "the group 'billing' has consumers");
            groups.delete(KeyRange.all()).get();
        }
        member.open("shop", new TransactionTag(7, (short)0, 1), StoredTransaction.State.ONGOING, "busy");
        member.expect(1, compact("busy"), "the Kafka transaction of 'shop' is open");
        member.logs.drop(TransactionKeys.LOG_NAME).get();
        assertEquals(topic.info().id(), member.topics.open("busy").get().info().id());
    }

    /** Does what the command does before the first drop. */
    private final class Run extends LogsTool
    {
        private final ConversionFiles files;
        private final OriginalTopic original;

        Run(final String topic, final NamedLogs logs) throws Exception
        {
            files = new ConversionFiles(directory, new TopicLogs(topic));
            original = new OriginalTopic(this, logs, files.names(), member.logs.list(topic + "/").get());
            original.requireIdle();
            original.seal();
            member.expect(0, "backup --log " + topic + " " + files.nextBackup(true));
            original.requireSaved(files.convert());
        }

        @Override
        public int run(final NamedLogs logs)
        {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void aSealedTopicAcknowledgesNothingUntilTheConversionIsCancelled() throws Exception
    {
        final Topic topic = member.topics.create("raced", 1).get();
        final Producer<String> producer = topic.producer(Codec.utf8());
        producer.send("a", "1").get();
        new Run("raced", member.logs);

        final CompletableFuture<?> sent = producer.send("b", "2");
        assertThrows(TimeoutException.class, () -> sent.get(1, TimeUnit.SECONDS));
        assertEquals(2, topic.partitionLog(0).endSequence().get());
        member.expect(1, "doctor", "'synod topic compact' has sealed it");

        member.expect(0, compact("raced") + " --cancel", "accepts records");
        sent.get();
        assertTrue(contents("raced", 2).get(1).startsWith("0:2 b=2"));
    }

    @Test
    void aRepeatedRunFinishesAfterTheFirstDropAndTheResultAcceptsRecords() throws Exception
    {
        member.topics.create("halved", 2).get();
        member.append("halved/0", TopicFixture.record("a", "1"));
        member.append("halved/1", TopicFixture.record("b", "2"));
        final List<String> before = contents("halved", 2);
        new Run("halved", member.logs).files.begin(0);
        member.logs.drop("halved/0").get();

        member.expect(1, compact("halved") + " --cancel", "can only be finished");
        member.expect(0, compact("halved"), "is now compacted");
        assertEquals(before, contents("halved", 2));
        member.append("halved/1", TopicFixture.record("b", "3"));
    }

    @Test
    void aTopicThatIsCreatedMeanwhileIsNoResultAndLateRecordsAreReported() throws Exception
    {
        member.topics.create("late", 1).get();
        member.append("late/0", TopicFixture.record("a", "early"));
        final Run run = new Run("late", member.logs);
        run.files.begin(0);
        run.original.drop();
        Files.writeString(directory.resolve("late-records"), "late/0  2  too late\n");

        member.topics.create("late", 1, Compaction.on(LogOptions.defaults())).get();
        member.expect(1, compact("late"), "is not the one to convert", "may have the only copy");
        member.topics.drop("late").get();
        member.expect(5, compact("late"), "is now compacted", "late-records has them");
        assertTrue(contents("late", 1).get(0).startsWith("0:1 a=early"));
    }
}
