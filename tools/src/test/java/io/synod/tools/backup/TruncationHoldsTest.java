// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.backup.BackupWriter;
import io.synod.node.SynodClient;
import io.synod.store.Store;
import io.synod.tools.TopicFixture;
import io.synod.topics.compaction.Compaction;
import io.synod.transactions.PartitionedStore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A log that must end at the cut moves on while the backup copies the logs before it. */
@Tag("slow")
@Tag("once")
@Timeout(300)
final class TruncationHoldsTest
{
    private static final String PARTITION = "latest/0";

    @TempDir
    private Path directory;

    private static void appendAndSnapshot(final TopicFixture member)
    {
        member.append(PARTITION, TopicFixture.record("k", "value"));
        member.expect(0, "snapshot take --log " + PARTITION, "written");
    }

    private static Path onlySnapshot(final TopicFixture member, final int logId) throws IOException
    {
        try (Stream<Path> files = Files.list(member.cluster.directory(0).resolve("logs/" + logId + "/snapshots")))
        {
            return files.filter(file -> file.toString().endsWith(".snapshot")).findAny().orElseThrow();
        }
    }

    private static ClusterBackup newBackup(final TopicFixture member, final List<String> messages)
    {
        return new ClusterBackup(member.cluster.newClient().admin().config(),
            new ClusterBackup.Settings(true, List.of(), null, 1L << 30, TimeUnit.SECONDS.toNanos(100)),
            messages::add, () -> false);
    }

    @Test
    void theMainLogAndAStoreEndAtTheCutAlthoughTheirFirstSnapshotsHavePassedIt() throws Exception
    {
        try (TopicFixture member = new TopicFixture(directory))
        {
            PartitionedStore.create(member.logs, "bank", LogOptions.defaults(), "m").join();
            member.logs.create("settings", LogOptions.defaults().withMachine("store")).join();
            final SynodClient main = member.cluster.newClient();
            final int id = member.logs.log("settings").logId();
            final List<String> messages = new ArrayList<>();

            try (Store store = Store.on(member.logs.log("settings"));
                ClusterBackup backup = newBackup(member, messages))
            {
                store.put("before", new byte[1]).join();
                final Map<Integer, Long> cut = Map.of(
                    0, main.appendAsync(new byte[1]).join(), id, member.logs.log("settings").endSequence().get() - 1);
                final BackupSet set = backup.copyTo(logId ->
                {
                    if (logId == 0)
                    {
                        main.appendAsync(new byte[1]).join();
                        store.put("after", new byte[1]).join();
                        member.expect(0, "snapshot take", "written");
                        member.expect(0, "snapshot take --log settings", "written");
                    }
                    return BackupWriter.create(directory.resolve("log-" + logId), false);
                });

                assertTrue(set.isComplete(), messages::toString);
                assertEquals(cut, set.logs().stream().filter(log -> cut.containsKey(log.id()))
                    .collect(Collectors.toMap(BackupSet.Log::id, BackupSet.Log::through)));
            }
        }
    }

    @Test
    void aPartitionEndsAtTheCutAlthoughItsSnapshotsHavePassedIt() throws Exception
    {
        try (TopicFixture member = new TopicFixture(directory))
        {
            member.topics.create("latest", 1, Compaction.on(LogOptions.defaults())).get();
            member.mark(PARTITION);
            appendAndSnapshot(member);
            final long cut = member.logs.log(PARTITION).endSequence().get() - 1;
            final int id = member.logs.log(PARTITION).logId();
            final Path held = onlySnapshot(member, id);
            final List<String> messages = new ArrayList<>();

            try (ClusterBackup backup = newBackup(member, messages))
            {
                final BackupSet set = backup.copyTo(logId ->
                {
                    if (logId == id)
                    {
                        // A member keeps only two snapshots.
                        appendAndSnapshot(member);
                        appendAndSnapshot(member);
                    }
                    return BackupWriter.create(directory.resolve("log-" + logId), false);
                });

                assertTrue(set.isComplete(), messages::toString);
                assertEquals(List.of(cut),
                    set.logs().stream().filter(log -> log.id() == id).map(BackupSet.Log::through).toList());
            }
            TopicFixture.await("the end of the hold", () ->
            {
                appendAndSnapshot(member);
                return Files.notExists(held);
            });
        }
    }
}
