// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.status;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.spi.PartitionMarks;
import io.synod.store.KeyRange;
import io.synod.store.Op;
import io.synod.tools.TopicFixture;
import io.synod.topics.compaction.CompactedStatus;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction.State;
import io.synod.topics.transactional.TransactionKeys;
import io.synod.transport.client.LogSize;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.NamedLogsStatus;
import io.synod.transport.client.PlacementStatus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What {@code doctor} finds in transactions and compacted partitions. */
@Tag("slow")
@Tag("once")
@Timeout(300)
final class TopicChecksTest
{
    private static final long GIB = 1L << 30;

    private static String find(final TopicFixture member) throws Exception
    {
        return new HeldReaders(member.logs, TimeUnit.SECONDS.toNanos(100), Duration.ofMillis(200))
            .find(member.logs.list("").get()).stream()
            .map(symptom -> symptom.found() + " => " + symptom.remedy()).collect(Collectors.joining("\n"));
    }

    private static void assertFinds(final TopicFixture member, final String pattern) throws Exception
    {
        final String found = find(member);
        assertTrue(found.matches(pattern), found);
    }

    private static TransactionTag begunAgo(final Duration age)
    {
        return new TransactionTag(7, (short)0, System.currentTimeMillis() - age.toMillis());
    }

    @Test
    void findsWhatHoldsReadersBack(@TempDir final Path directory) throws Exception
    {
        try (TopicFixture member = new TopicFixture(directory))
        {
            final int logId = member.topics.create("orders", 2).get().partitionLog(0).logId();
            assertFinds(member, "");
            member.mark("orders/0");
            assertFinds(member, "no Kafka gateway runs to check orders/0 for .*--kafka.*");
            member.commit(Op.put(
                TransactionKeys.CHECKED + logId, TransactionKeys.checkOf(0, 0).getBytes(StandardCharsets.UTF_8)));
            assertFinds(member, "");

            member.commit(Op.put(TransactionKeys.REPEAT + logId, new byte[]{'1'}));
            assertFinds(member, "no Kafka gateway runs to check orders/0 for .*");
            member.commit(Op.delete(TransactionKeys.REPEAT + logId));

            // It begins in the future, so that no delay makes it old.
            member.open("a\u001bb", begunAgo(Duration.ofHours(-1)), State.ONGOING, "orders");
            assertFinds(member,
                "the Kafka transaction of 'a\\?b' .* is still open in orders/0, orders/1 => no Kafka gateway runs.*");
            member.commit(Op.put("brokers/0", new byte[0]));
            assertFinds(member, "");
            member.open("a\u001bb", begunAgo(Duration.ofSeconds(30)), State.COMMITTING, "orders");
            assertFinds(member, ".* has not finished its commit in .* => the gateway cannot write.*");
            member.open("a\u001bb", begunAgo(Duration.ofMinutes(5)), State.ONGOING, "orders");
            member.expect(1, "doctor --pause 1ms", "is still open in orders/0, orders/1", "forceTerminateTransaction");

            member.issue("watcher", "read=orders/", "read=@default");
            assertFalse(member.runAs("watcher", "doctor --pause 1ms", "Kafka transactions were not checked")
                .contains("is still open"));

            member.commit(Op.delete(KeyRange.prefix(TransactionKeys.OPEN)), Op.delete("brokers/0"));
            member.logs.alter("orders/0", options -> new PartitionMarks("orders/0", options).withCut(0)).get();
            assertFinds(member, "no Kafka gateway runs to check orders/0 .*");
            member.commit(Op.put("brokers/0", new byte[0]));
            assertFinds(member, "the Kafka gateway has yet to check orders/0 .*");

            member.topics.create("latest", 1, Compaction.on(LogOptions.defaults())).get();
            final MemberStatus large = new MemberStatus();
            large.namedLogs = new NamedLogsStatus(0, 0, 0, 0, 0, 0, 0, 2 * GIB, List.of());
            assertEquals(List.of(), CleanerBacklog.find(
                member.logs, member.logs.list("").get(), List.of(large), TimeUnit.SECONDS.toNanos(100)));
        }
    }

    private static LogInfo partition(final String name, final String... config)
    {
        final LogOptions options =
            Compaction.on(TopicLogs.withTopicId(TopicLogs.firstOptions(LogOptions.defaults(), 1), 2));
        return new LogInfo(name, 2, config.length == 0 ? options : TopicLogs.withConfig(options, config[0], config[1]),
            List.of(0), LogInfo.State.LIVE);
    }

    private static boolean isBehind(final LogInfo log, final long dirtyBytes, final long diskBytes)
    {
        return CleanerBacklog.symptomOf(
            log, new CompactedStatus(0, 0, 1, 1, diskBytes, dirtyBytes, Optional.empty(), Map.of())).isPresent();
    }

    @Test
    void aCleanerIsBehindOnlyWellBeyondItsRatio()
    {
        assertTrue(isBehind(partition("a/0"), 8 * GIB, 10 * GIB));
        assertFalse(isBehind(partition("a/0"), 7 * GIB, 10 * GIB));
        assertFalse(isBehind(partition("a/0"), GIB / 2, GIB / 2));
        assertFalse(isBehind(partition("a/0", "min.cleanable.dirty.ratio", "0.9"), 8 * GIB, 10 * GIB));
    }

    @Test
    void onlyAFewPartitionsAreAskedAndNoneOfASmallCluster()
    {
        final List<LogInfo> listed = Stream.concat(IntStream.range(0, 1000).mapToObj(each -> partition("idle/" + each)),
            Stream.of(partition("large/1", "min.compaction.lag.ms", "1000"), partition("large/0"))).toList();
        final MemberStatus member = new MemberStatus();
        member.placement = new PlacementStatus(Map.of(), List.of(), List.of(new LogSize("large", true, 2 * GIB)), 0);
        member.namedLogs = new NamedLogsStatus(0, 0, 0, 0, 0, 0, 0, GIB - 1, List.of());
        assertEquals(List.of(), CleanerBacklog.choose(listed, List.of(member)));

        member.namedLogs = new NamedLogsStatus(0, 0, 0, 0, 0, 0, 0, 2 * GIB, List.of());
        final List<String> asked = CleanerBacklog.choose(listed, List.of(member)).stream().map(LogInfo::name).toList();
        assertEquals(List.of("large/0", "idle/0"), asked.subList(0, 2));
        assertEquals(CleanerBacklog.MAX_ASKED, asked.size());
    }
}
